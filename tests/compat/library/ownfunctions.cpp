// SPDX-License-Identifier: MIT
// Operators and free functions that a program may have declared for our types, which lacked them.
// A function that the headers gain must not clash with these. It fails unless its own are called.
#include <EtcdRegistry/live/liveregistry.h>
#include <EtcdRegistry/registry.h>
#include <EtcdRegistry/resolver.h>

#include <QCoreApplication>
#include <QDataStream>
#include <QDebug>
#include <QTextStream>

#include <ostream>

#define OWN_FUNCTIONS(Type)                                                                        \
    QDebug operator<<(QDebug debug, Type)                                                          \
    {                                                                                              \
        return debug << "own";                                                                     \
    }                                                                                              \
    QDataStream &operator<<(QDataStream &stream, Type)                                             \
    {                                                                                              \
        return stream;                                                                             \
    }                                                                                              \
    QTextStream &operator<<(QTextStream &stream, Type)                                             \
    {                                                                                              \
        return stream;                                                                             \
    }                                                                                              \
    std::ostream &operator<<(std::ostream &stream, Type)                                           \
    {                                                                                              \
        return stream;                                                                             \
    }                                                                                              \
    QString toString(Type)                                                                         \
    {                                                                                              \
        return QStringLiteral("own");                                                              \
    }                                                                                              \
    QString describe(Type)                                                                         \
    {                                                                                              \
        return QStringLiteral("own");                                                              \
    }                                                                                              \
    void print(QDebug debug, Type)                                                                 \
    {                                                                                              \
        debug << "own";                                                                            \
    }

#ifdef IN_OUR_NAMESPACE
namespace EtcdRegistry {
#endif
OWN_FUNCTIONS(const EtcdRegistry::Error &)
OWN_FUNCTIONS(EtcdRegistry::Error::Code)
OWN_FUNCTIONS(const EtcdRegistry::Instance &)
OWN_FUNCTIONS(const EtcdRegistry::InstancePtr &)
OWN_FUNCTIONS(const EtcdRegistry::Registration &)
OWN_FUNCTIONS(EtcdRegistry::Registration::State)
OWN_FUNCTIONS(const EtcdRegistry::LiveStatus &)
OWN_FUNCTIONS(EtcdRegistry::LiveStatus::Freshness)
OWN_FUNCTIONS(const EtcdRegistry::Change &)
OWN_FUNCTIONS(EtcdRegistry::Change::Kind)
OWN_FUNCTIONS(const EtcdRegistry::Service &)
OWN_FUNCTIONS(const EtcdRegistry::ConnectionString &)
#ifdef IN_OUR_NAMESPACE
} // namespace EtcdRegistry
#endif

template <typename... Types>
bool usesOwnFunctions()
{
    QString text;
    ((QDebug(&text).nospace() << Types{}), ...);
    (print(QDebug(&text).nospace(), Types{}), ...);
    ((text += toString(Types{}) + describe(Types{})), ...);
    return text == QStringLiteral("own").repeated(4 * sizeof...(Types));
}

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    using namespace EtcdRegistry;
    const Registry registry(QStringLiteral("localhost:1")); // links the library; it sends nothing
    return usesOwnFunctions<Error, Error::Code, Instance, InstancePtr, Registration,
                            Registration::State, LiveStatus, LiveStatus::Freshness, Change,
                            Change::Kind, Service, ConnectionString>()
               ? 0
               : 1;
}
