// SPDX-License-Identifier: MIT
#include "layout/titledlayout.h"

#include "base/perthread.h"

#include <QCoreApplication>

namespace EtcdRegistry {

struct TitledLayoutText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::TitledLayout)
};

bool isBelow(const QString &nameSpace, const QString &above)
{
    return nameSpace.startsWith(above)
           && (nameSpace.size() == above.size() || nameSpace[above.size()] == u'/');
}

TitledLayout::TitledLayout(const Layout &layout, const QString &title)
    : Layout(layout.id(Api::V2), layout.id(Api::V3))
    , m_layout(layout)
    , m_title(title)
{}

QString TitledLayout::withoutTitle(const QString &nameSpace, const QString &title)
{
    return isBelow(nameSpace, title) ? nameSpace.mid(title.size() + 1) : nameSpace;
}

QString TitledLayout::prefix(const QString &nameSpace, const QString &serviceName) const
{
    return m_layout.prefix(withoutTitle(nameSpace, m_title), serviceName);
}

Result<Layout::Record> TitledLayout::encode(const Service &service) const
{
    if (!isBelow(service.nameSpace, m_title)) {
        return Error{.code = Error::Code::InvalidArgument,
                     .detail =
                         TitledLayoutText::tr("The namespaces of this registry begin with %1.")
                             .arg(m_title)};
    }
    Service own = service;
    own.nameSpace = withoutTitle(service.nameSpace, m_title);
    return m_layout.encode(own);
}

Instance TitledLayout::decode(const Entry &entry, Api api,
                              Instance::Clock::time_point observed) const
{
    Instance instance = m_layout.decode(entry, api, observed);
    if (instance.nameSpace.isEmpty()) {
        instance.nameSpace = m_title;
        return instance;
    }
    static PerThread<QString> places; // shared by neighbours, as setPlace() does
    places.use([&](QString &last) {
        if (const QString place = m_title + u'/' + instance.nameSpace; place != last)
            last = place;
        instance.nameSpace = last;
    });
    return instance;
}

QByteArray TitledLayout::furtherFields(const Instance &instance) const
{
    Instance own = instance;
    own.nameSpace = withoutTitle(instance.nameSpace, m_title);
    return m_layout.furtherFields(own);
}

} // namespace EtcdRegistry
