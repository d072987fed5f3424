// SPDX-License-Identifier: MIT
#include "gui/keys/layoutdialog.h"

#include "base/secrets.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/tableview.h"
#include "layout/addresssearch.h"
#include "layout/claims.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFile>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QTimer>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

LayoutDialog::LayoutDialog(const QList<Keyspace *> &stores, const QString &prefix, QWidget *parent)
    : QDialog(parent)
    , m_stores(stores)
    , m_rows({{tr("Namespace"), &Instance::nameSpace, ColumnFormat{12, 8}},
              {tr("Service"), &Instance::service, ColumnFormat::name(16, 10)},
              {tr("Address"), &Instance::url,
               ColumnFormat{.width = 20, .minWidth = 14, .isName = true, .isShownIfEmpty = true}},
              {tr("Key"), &Instance::key, {30, 10}}})
    , m_prefix(new QLineEdit(prefix))
    , m_keys(new QComboBox)
    , m_segments(new QGridLayout)
    , m_address(new QComboBox)
    , m_port(new QComboBox)
    , m_name(new QLineEdit)
    , m_writes(new QCheckBox(tr("Allow &writes: join, edit and leave")))
    , m_message(new FieldMessage(this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Show as services"));
    m_name->setObjectName(u"layoutName"_s);
    for (QComboBox *box : {m_keys, m_address, m_port})
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    auto *form = new QFormLayout;
    form->addRow(tr("Key &prefix"), m_prefix);
    form->addRow(tr("Sample &key"), m_keys);
    form->addRow(tr("Segments"), m_segments);
    form->addRow(tr("&Address"), m_address);
    form->addRow(tr("P&ort"), m_port);
    form->addRow(tr("Layout &name"), m_name);
    form->addRow(QString(), m_writes);
    auto *preview = new TableView;
    preview->setTable(m_rows, u"layoutPreview"_s, tr("Preview"));
    auto *buttons = new QDialogButtonBox;
    m_save = buttons->addButton(tr("&Save layout"), QDialogButtonBox::AcceptRole);
    m_save->setObjectName(u"saveLayoutButton"_s);
    buttons->addButton(tr("&Cancel"), QDialogButtonBox::RejectRole);
    auto *layout = new QVBoxLayout(this);
    Measures::fitDialog(*layout);
    layout->addLayout(form);
    layout->addWidget(preview, 1);
    layout->addWidget(m_message);
    layout->addWidget(buttons);
    m_save->setDefault(true);
    m_save->setProperty("primary", true);

    connect(m_prefix, &QLineEdit::textEdited, this, &LayoutDialog::load);
    connect(m_keys, &QComboBox::activated, this, &LayoutDialog::guess);
    connect(m_address, &QComboBox::activated, this, &LayoutDialog::showPreview);
    connect(m_port, &QComboBox::activated, this, &LayoutDialog::showPreview);
    connect(m_name, &QLineEdit::textEdited, this, &LayoutDialog::showPreview);
    connect(m_writes, &QCheckBox::toggled, this, &LayoutDialog::showPreview);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(buttons, &QDialogButtonBox::accepted, this, &LayoutDialog::save);
    load();
    Measures::resizeOnScreen(*this, {Measures::characters(104), 21 * Measures::rowHeight()});
}

void LayoutDialog::load()
{
    const std::chrono::milliseconds typingPause(m_request ? 400 : 0);
    m_request = std::make_unique<QObject>();
    m_sample = {};
    m_keys->clear();
    m_rows.setRows({});
    m_save->setEnabled(false);
    m_message->say(FieldMessage::Kind::Help, tr("Sampling keys..."));
    const auto show = [this](const Result<KeySample> &sample) {
        if (!sample)
            return m_message->say(FieldMessage::Kind::Error, sample.error().message());
        m_sample = *sample;
        for (const Entry &entry : sample->entries)
            m_keys->addItem(plainLine(entry.key));
        guess();
    };
    QTimer::singleShot(typingPause, m_request.get(), [this, show] {
        sampleKeys(m_stores, m_prefix->text(), m_request.get()) | then(m_request.get(), show);
    });
}

void LayoutDialog::guess()
{
    constexpr int columns = 5;
    constexpr int maxSegments = 15;
    m_draft = LayoutDraft::guess(m_sample.entries.at(m_keys->currentIndex()), m_sample.api,
                                 m_sample.inferred);
    while (const std::unique_ptr<QLayoutItem> item{m_segments->takeAt(0)})
        delete item->widget();
    m_roles.clear();
    QWidget *previous = m_keys;
    for (int i = 0, cell = 0; i < m_draft.roles.segments.size() && cell < maxSegments; ++i) {
        const KeyRoles::Segment &segment = m_draft.roles.segments.at(i);
        if (segment.text.isEmpty())
            continue;
        auto *label = new QLabel;
        label->setTextFormat(Qt::PlainText);
        label->setFont(Theme::documentFont());
        label->setText(label->fontMetrics().elidedText(plainLine(segment.separator + segment.text),
                                                       Qt::ElideMiddle, Measures::characters(20)));
        auto *role = new QComboBox;
        role->setObjectName(u"segmentRole"_s);
        role->setAccessibleName(tr("Role of %1").arg(label->text()));
        role->addItems({tr("Fixed text"), tr("Namespace"), tr("Service"), tr("Version"),
                        tr("Instance"), tr("Any text")});
        role->setCurrentIndex(int(segment.role));
        connect(role, &QComboBox::currentIndexChanged, this,
                [this, i](int index) { setRole(i, KeyRoles::Role(index)); });
        m_roles.insert(i, role);
        m_segments->addWidget(label, cell / columns * 2, cell % columns);
        m_segments->addWidget(role, cell / columns * 2 + 1, cell % columns);
        setTabOrder(std::exchange(previous, role), role);
        ++cell;
    }
    const Json::Fields fields = leafFields(maskValue(m_draft.sample.value, m_draft.sample.key));
    for (QComboBox *box : {m_address, m_port}) {
        box->clear();
        box->addItem(box == m_address ? tr("Automatic: from the key or the value")
                                      : tr("With the address"));
        for (const Json::Field &field : fields)
            box->addItem(
                plainLine(
                    tr("Field %1: %2").arg(field.name.sliced(1), Json::text(field.value).left(60))),
                field.name);
    }
    m_address->setCurrentIndex(std::max(m_address->findData(m_draft.addressField), 0));
    m_port->setCurrentIndex(std::max(m_port->findData(m_draft.portField), 0));
    m_writes->setChecked(m_draft.isWritable || m_writes->isChecked());
    samplePreview();
}

void LayoutDialog::setRole(int segment, KeyRoles::Role role)
{
    m_draft.roles.segments[segment].role = role;
    for (auto each = m_roles.cbegin(); each != m_roles.cend(); ++each) {
        if (role == KeyRoles::Role::Service && each.key() != segment
            && (*each)->currentIndex() == int(role))
            (*each)->setCurrentIndex(
                int(each.key() < segment ? KeyRoles::Role::Namespace : KeyRoles::Role::Version));
    }
    samplePreview();
}

void LayoutDialog::samplePreview()
{
    if (m_sample.entries.isEmpty())
        return;
    if (!m_name->isModified())
        m_name->setText(m_draft.suggestedName());
    m_previewed = m_sample.entries;
    showPreview();
    m_request = std::make_unique<QObject>();
    const QString root = m_draft.roles.root();
    if (root.size() + 1 >= m_prefix->text().size())
        return;
    Keyspace *store = *std::ranges::find(m_stores, m_sample.api, &Keyspace::api);
    sampleKeys({store}, root, m_request.get())
        | then(m_request.get(), [this](const Result<KeySample> &wider) {
              for (const Entry &entry : wider ? wider->entries : m_sample.entries) {
                  const std::optional<Claim> claim = bestClaim(entry, m_sample.api);
                  const bool isFrameworks = claim && (!claim->about || claim->about->isBuiltIn);
                  if (!isFrameworks
                      && std::ranges::count(m_sample.entries, entry.key, &Entry::key) == 0)
                      m_previewed += entry;
              }
              showPreview();
          });
}

void LayoutDialog::showPreview()
{
    if (m_sample.entries.isEmpty())
        return;
    m_draft.name = m_name->text().trimmed();
    m_draft.addressField = m_address->currentData().toString();
    m_draft.portField = m_port->currentData().toString();
    m_draft.isWritable = m_writes->isChecked();
    m_port->setEnabled(!m_draft.addressField.isEmpty());
    m_rows.setRows(m_draft.preview(m_previewed));
    const Result<QByteArray> file = m_draft.file();
    const bool replaces = file && QFile::exists(m_draft.path());
    m_save->setEnabled(bool(file));
    m_save->setText(replaces ? tr("&Replace layout") : tr("&Save layout"));
    const QString count = tr("Matching keys: %1 of %2 sampled. Saving changes nothing in etcd.")
                              .arg(m_rows.items().size())
                              .arg(m_previewed.size());
    if (!file)
        m_message->say(FieldMessage::Kind::Error, file.error().detail);
    else if (replaces)
        m_message->say(FieldMessage::Kind::Warning,
                       count + u'\n' + tr("This replaces your layout %1.").arg(m_draft.name));
    else
        m_message->say(FieldMessage::Kind::Help, count);
}

void LayoutDialog::save()
{
    const Result<RegistryId> registry = m_draft.save();
    if (!registry)
        return m_message->say(FieldMessage::Kind::Error, registry.error().detail);
    accept();
    Q_EMIT saved(*registry, m_draft.path());
}

} // namespace EtcdRegistry
