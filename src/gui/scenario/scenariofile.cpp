// SPDX-License-Identifier: MIT
#include "gui/scenario/scenariofile.h"

#include "gui/widgets/filedialog.h"

#include <QCoreApplication>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct ScenarioFileText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ScenarioFile)
};

} // namespace

void chooseScenarioFile(QWidget *parent, QFileDialog::AcceptMode mode, const QString &path,
                        const std::function<void(const QString &path)> &chosen)
{
    const bool saves = mode == QFileDialog::AcceptSave;
    auto *dialog = newFileDialog(parent, saves ? ScenarioFileText::tr("Save the scenario")
                                               : ScenarioFileText::tr("Open a scenario"));
    dialog->setAcceptMode(mode);
    dialog->setFileMode(saves ? QFileDialog::AnyFile : QFileDialog::ExistingFile);
    dialog->setNameFilters(
        {ScenarioFileText::tr("Scenarios (*.json)"), ScenarioFileText::tr("All files (*)")});
    dialog->setDefaultSuffix(u"json"_s);
    if (saves || !path.isEmpty())
        dialog->selectFile(path.isEmpty() ? ScenarioFileText::tr("scenario.json") : path);
    QObject::connect(dialog, &QFileDialog::fileSelected, parent, chosen);
    dialog->open();
}

} // namespace EtcdRegistry
