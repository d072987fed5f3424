// SPDX-License-Identifier: MIT
#include "gui/demo/demoedits.h"

#include "base/continuation.h"
#include "demo/demosession.h"
#include "layout/editrules.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

void performDemoEdits(DemoSession &demo, Session &session, QObject *context)
{
    QObject::connect(
        &demo, &DemoSession::performed, context, [&demo, &session, context](const QString &effect) {
            const bool drains = effect == "drain"_L1;
            if (!drains && effect != "edit"_L1)
                return;
            const QString weight = u"50"_s;
            const auto row = std::ranges::find_if(session.rows(), [&](const Row &each) {
                return each.instance->service == "checkout"_L1 && !each.instance->isDrained
                       && weightOf(*each.instance) != weight;
            });
            if (row == session.rows().end()) {
                demo.noteEffect(
                    DemoSession::tr("No instance of checkout is available. Reset the demo first."));
                return;
            }
            Editor &editor = session.edits().editor();
            editor.plan({.action = drains ? Edit::Action::Drain : Edit::Action::Edit,
                         .instances = {*row->instance},
                         .fields = {{u"metadata.weight"_s, weight}}})
                | then(context, [&demo, &editor, context](const Result<EditPlan> &plan) {
                      if (!plan) {
                          demo.noteEffect(plan.error().message());
                          return;
                      }
                      editor.apply(*plan, Consent::Ordinary)
                          | then(context, [&demo](const EditPlan &result) {
                                if (const EditStep &step = result.steps.constFirst();
                                    step.status != EditStep::Status::Done)
                                    demo.noteEffect(step.message);
                            });
                  });
        });
}

} // namespace EtcdRegistry
