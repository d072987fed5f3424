// SPDX-License-Identifier: MIT
#include "gui/compare/sourcepicker.h"

#include "base/plaintext.h"
#include "base/ready.h"
#include "base/userfile.h"
#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/filedialog.h"
#include "model/rows/registrytitles.h"
#include "model/session/session.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

SourcePicker::SourcePicker(const QString &letter, QWidget *parent)
    : QWidget(parent)
    , m_source(new QComboBox(this))
    , m_text(new QLineEdit(this))
    , m_browse(new QPushButton(tr("Browse..."), this))
    , m_scope(new QComboBox(this))
    , m_message(new FieldMessage(this))
{
    constexpr int comboCharacters = 14;
    setObjectName(u"side"_s + letter);
    m_source->setObjectName(u"source"_s);
    m_source->setAccessibleName(tr("Source of %1").arg(letter));
    m_text->setObjectName(u"sourceText"_s);
    m_text->setAccessibleName(tr("File or moment of %1").arg(letter));
    m_browse->setAutoDefault(false);
    m_scope->setObjectName(u"scope"_s);
    m_scope->setAccessibleName(tr("Registry or namespace of %1").arg(letter));
    m_message->setObjectName(u"sourceMessage"_s);
    for (QComboBox *each : {m_source, m_scope}) {
        each->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        each->setMinimumContentsLength(comboCharacters);
    }
    auto *place = new QHBoxLayout;
    place->setSpacing(Measures::gap());
    place->addWidget(m_source, 1);
    place->addWidget(m_text, 1);
    place->addWidget(m_browse);
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins({});
    grid->setHorizontalSpacing(Measures::gap());
    grid->setVerticalSpacing(Measures::narrowGap());
    grid->addLayout(place, 0, 0);
    grid->addWidget(m_scope, 0, 1);
    grid->addWidget(m_message, 1, 0, 1, 2);
    grid->setColumnStretch(0, 3);
    grid->setColumnStretch(1, 1);

    connect(m_source, &QComboBox::activated, this, &SourcePicker::chooseSource);
    connect(m_text, &QLineEdit::editingFinished, this, [this] { chooseText(m_text->text()); });
    connect(m_browse, &QPushButton::clicked, this, &SourcePicker::browse);
    connect(m_scope, &QComboBox::activated, this, [this](int index) {
        m_choice.scope = m_scopes.at(index);
        Q_EMIT changed();
    });
    setChoice({});
}

QWidget *SourcePicker::firstField() const
{
    return m_source;
}

bool SourcePicker::setTabs(const QList<CompareTab> &tabs)
{
    m_tabs = tabs;
    const auto chosen = std::ranges::find(tabs, m_choice.tab.session, &CompareTab::session);
    if (m_choice.kind != Kind::File && chosen == tabs.end()) {
        setChoice({});
        return false;
    }
    if (chosen != tabs.end())
        m_choice.tab = *chosen;
    showChoice();
    return true;
}

void SourcePicker::setChoice(const Choice &choice)
{
    m_choice = choice;
    m_scopes.clear();
    m_message->clear();
    m_text->setText(choice.text);
    showChoice();
    showScopes();
}

void SourcePicker::showChoice()
{
    m_source->clear();
    m_sources.clear();
    const auto add = [this](const QString &text, const Choice &item) {
        m_source->addItem(text);
        m_sources.append(item);
        if (item.kind == m_choice.kind && item.tab.session == m_choice.tab.session)
            m_source->setCurrentIndex(m_source->count() - 1);
    };
    for (const CompareTab &tab : std::as_const(m_tabs))
        add(tr("%1, now").arg(plainLine(tab.name)), {.kind = Kind::Live, .tab = tab});
    for (const CompareTab &tab : std::as_const(m_tabs))
        add(tr("%1, earlier").arg(plainLine(tab.name)), {.kind = Kind::Past, .tab = tab});
    add(tr("Snapshot file"), {});
    m_text->setPlaceholderText(m_choice.kind == Kind::Past ? tr("e.g. 90m, 18:02 or rev:1234")
                                                           : tr("Path of the file"));
    m_text->setVisible(m_choice.kind != Kind::Live);
    m_browse->setVisible(m_choice.kind == Kind::File);
}

void SourcePicker::showScopes()
{
    m_scopes.prepend({});
    if (!m_scopes.contains(m_choice.scope))
        m_scopes.append(m_choice.scope);
    m_scope->clear();
    for (const CompareScope &each : std::as_const(m_scopes)) {
        const RegistryId registry(Api::V3, each.layout, each.root.value_or(QString()));
        m_scope->addItem(
            each == CompareScope() ? tr("All services")
            : each.nameSpace.isEmpty()
                ? RegistryTitles().label(registry)
                : tr("Namespace %1")
                      .arg(RegistryTitles({registry}).place({registry, each.nameSpace, {}})));
    }
    m_scope->setCurrentIndex(int(m_scopes.indexOf(m_choice.scope)));
    m_scope->setEnabled(m_scopes.size() > 1);
}

void SourcePicker::chooseSource(int index)
{
    Choice choice = m_sources.at(index);
    if (choice.kind == m_choice.kind && choice.tab.session == m_choice.tab.session)
        return;
    if (choice.tab.session && choice.tab.session == m_choice.tab.session)
        choice.scope = m_choice.scope;
    setChoice(choice);
    if (choice.kind != Kind::Live)
        m_text->setFocus();
    Q_EMIT changed();
}

void SourcePicker::chooseText(const QString &text)
{
    if (text == m_choice.text)
        return;
    m_choice.text = text;
    m_choice.moment = {};
    m_text->setText(text);
    m_message->clear();
    Q_EMIT changed();
}

void SourcePicker::browse()
{
    auto *dialog = newFileDialog(this, tr("Select a snapshot"), m_choice.text);
    dialog->setFileMode(QFileDialog::ExistingFile);
    dialog->setNameFilters({tr("Snapshots (*.jsonl *.json)"), tr("All files (*)")});
    connect(dialog, &QFileDialog::fileSelected, this, &SourcePicker::chooseText);
    dialog->open();
}

static CompareSource failingSource(const QString &why)
{
    return [why](Workers &) {
        return ready(
            Result<CompareSide>(Error{.code = Error::Code::InvalidArgument, .detail = why}));
    };
}

CompareSource SourcePicker::source() const
{
    const QString text = m_choice.text.trimmed();
    if ((m_choice.kind != Kind::Live && text.isEmpty())
        || (m_choice.kind != Kind::File && !m_choice.tab.session))
        return {};
    if (m_choice.kind == Kind::Past) {
        const auto moment = m_choice.moment.isNull() ? Moment::parse(text) : m_choice.moment;
        return moment ? pastSource(*m_choice.tab.session, plainLine(m_choice.tab.name), *moment)
                      : failingSource(moment.error().message());
    }
    if (m_choice.kind == Kind::Live)
        return liveSource(*m_choice.tab.session, plainLine(m_choice.tab.name));
    // Reading a pipe or a device might never end, and the window waits for its workers.
    const QFileInfo file(expandedPath(text));
    if (file.exists() && !file.isFile())
        return failingSource(tr("%1 is not a regular file.").arg(plainLine(text)));
    return fileSource(file.absoluteFilePath());
}

void SourcePicker::showRead(const Result<CompareSide> &side)
{
    if (!side)
        return m_message->say(FieldMessage::Kind::Error, plainLine(side.error().message()));
    m_message->clear();
    m_scopes = scopesOf(*side);
    showScopes();
}

} // namespace EtcdRegistry
