// SPDX-License-Identifier: MIT
#include "cli/options/editoptions.h"

#include "base/json.h"
#include "layout/editrules.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

Result<EditRequest> editRequestOf(const QString &command, const QStringList &arguments,
                                  const QStringList &fields)
{
    EditRequest request{.action = command == "weight"_L1    ? Edit::Action::Weight
                                  : command == "drain"_L1   ? Edit::Action::Drain
                                  : command == "undrain"_L1 ? Edit::Action::Undrain
                                                            : Edit::Action::Edit};
    if (request.action == Edit::Action::Weight) {
        bool isInteger = false;
        request.weight = arguments.value(1).toLongLong(&isInteger);
        if (const Result<void> valid = checkWeight({}, isInteger ? request.weight : -1); !valid)
            return valid.error();
    }
    for (const QString &field : fields) {
        const QString name = field.contains(u'=') ? field.section(u'=', 0, 0) : QString();
        const Result<Json::Field> typed = Json::typedField(name, field.section(u'=', 1));
        if (!typed) {
            return Error{.code = Error::Code::InvalidArgument,
                         .detail = u"--field %1: %2"_s.arg(field, typed.error().message())};
        }
        request.fields.append({typed->name, field.section(u'=', 1), name.endsWith(u':')});
    }
    return request;
}

} // namespace EtcdRegistry::Cli
