// SPDX-License-Identifier: MIT
#include "gui/keys/layoutdialog.h"

#include "base/plaintext.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/elidedlabel.h"
#include "layout/claims.h"
#include "ui_layoutdialog.h"

#include <QFile>
#include <QPushButton>
#include <QTimer>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static LayoutDraft::Source sourceAt(const QComboBox &box, int index)
{
    return box.itemData(index).value<LayoutDraft::Source>();
}

LayoutDialog::LayoutDialog(const QList<Keyspace *> &stores, const QString &prefix, QWidget *parent)
    : QDialog(parent)
    , m_ui(std::make_unique<Ui::LayoutDialog>())
    , m_stores(stores)
    , m_rows({{tr("Service"), &Instance::service, ColumnFormat::name(16, 10)},
              {tr("Namespace"), &Instance::nameSpace, ColumnFormat{12, 8}},
              {tr("Address"), &Instance::url,
               ColumnFormat{.width = 20, .minWidth = 14, .isName = true, .isShownIfEmpty = true}},
              {tr("Key"), &Instance::key, {30, 10}}})
{
    m_ui->setupUi(this);
    Measures::fit(*this);
    setAttribute(Qt::WA_DeleteOnClose);
    m_ui->prefix->setText(prefix);
    m_ui->noiseHelp->setHelp(tr("Check the fields that change constantly, such as a time stamp. "
                                "Their changes are not events."));
    m_ui->preview->setTable(m_rows, u"layoutPreview"_s, tr("Preview"));
    m_save = m_ui->buttons->addButton(tr("&Save layout"), QDialogButtonBox::AcceptRole);
    m_save->setObjectName(u"saveLayoutButton"_s);
    m_save->setDefault(true);
    m_save->setProperty("primary", true);
    m_ui->buttons->addButton(tr("&Cancel"), QDialogButtonBox::RejectRole);

    connect(m_ui->prefix, &QLineEdit::textEdited, this, &LayoutDialog::load);
    connect(m_ui->sampleKey, &QComboBox::activated, this, &LayoutDialog::guess);
    connect(m_ui->separators, &QLineEdit::textEdited, this, [this](const QString &characters) {
        if (m_sample.entries.isEmpty())
            return;
        m_draft.splitAt(characters);
        offerSegments();
        offerSources();
        showChoices();
    });
    for (QComboBox *box : {m_ui->serviceSource, m_ui->hostSource, m_ui->portSource}) {
        connect(box, &QComboBox::currentIndexChanged, this, [this, box](int index) {
            if (box == m_ui->serviceSource)
                m_draft.setService(sourceAt(*box, index), m_ui->prefix->text());
            else
                (box == m_ui->hostSource ? m_draft.host : m_draft.port) = sourceAt(*box, index);
            showChoices();
        });
    }
    connect(m_ui->noise, &QListWidget::itemChanged, this, [this](const QListWidgetItem *item) {
        const QString path = item->data(Qt::UserRole).toString();
        m_draft.noise.removeAll(path);
        if (item->checkState() == Qt::Checked)
            m_draft.noise += path;
        showPreview();
    });
    connect(m_ui->layoutName, &QLineEdit::textEdited, this, &LayoutDialog::showPreview);
    connect(m_ui->allowWrites, &QCheckBox::toggled, this, &LayoutDialog::showPreview);
    connect(m_ui->buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_ui->buttons, &QDialogButtonBox::accepted, this, &LayoutDialog::save);
    load();
}

LayoutDialog::~LayoutDialog() = default;

void LayoutDialog::load()
{
    const std::chrono::milliseconds typingPause(m_request ? 400 : 0);
    m_request = std::make_unique<QObject>();
    m_sample = {};
    m_ui->sampleKey->clear();
    m_rows.setRows({});
    m_save->setEnabled(false);
    m_ui->message->say(FieldMessage::Kind::Help, tr("Sampling keys..."));
    const auto show = [this](const Result<KeySample> &sample) {
        if (!sample)
            return m_ui->message->say(FieldMessage::Kind::Error, sample.error().message());
        m_sample = *sample;
        for (const Entry &entry : sample->entries)
            m_ui->sampleKey->addItem(plainLine(entry.key));
        guess();
    };
    QTimer::singleShot(typingPause, m_request.get(), [this, show] {
        sampleKeys(m_stores, m_ui->prefix->text(), m_request.get()) | then(m_request.get(), show);
    });
}

void LayoutDialog::guess()
{
    m_draft = LayoutDraft::guess(m_sample.entries.at(m_ui->sampleKey->currentIndex()), m_sample.api,
                                 m_sample.inferred);
    m_draft.siblings = m_sample.entries;
    m_ui->separators->setText(m_draft.separators);
    offerSegments();
    offerSources();
    offerNoise();
    const QSignalBlocker blocker(m_ui->allowWrites);
    m_ui->allowWrites->setChecked(m_draft.isWritable || m_ui->allowWrites->isChecked());
    showChoices();
}

void LayoutDialog::offerSegments()
{
    constexpr int columns = 5;
    constexpr int maxSegments = 15;
    while (const std::unique_ptr<QLayoutItem> item{m_ui->segments->takeAt(0)})
        delete item->widget();
    m_roles.clear();
    QWidget *previous = m_ui->separators;
    for (int i = 0, cell = 0; i < m_draft.roles.segments.size() && cell < maxSegments; ++i) {
        const KeyRoles::Segment &segment = m_draft.roles.segments.at(i);
        if (segment.text.isEmpty())
            continue;
        auto *label = new ElidedLabel;
        label->setTextFormat(Qt::PlainText);
        label->setFont(Theme::documentFont());
        label->setText(plainLine(segment.separator + segment.text));
        auto *role = new QComboBox;
        role->setObjectName(u"segmentRole"_s);
        role->setAccessibleName(tr("Role of %1").arg(label->text()));
        role->addItems({tr("Fixed text"), tr("Namespace"), tr("Service"), tr("Version"),
                        tr("Instance"), tr("Any text")});
        role->setToolTip(tr("If no segment is the service, you can choose a field of the value."));
        connect(role, &QComboBox::currentIndexChanged, this, [this, i](int index) {
            m_draft.setRole(i, KeyRoles::Role(index));
            showChoices();
        });
        m_roles.insert(i, role);
        m_ui->segments->addWidget(label, cell / columns * 2, cell % columns);
        m_ui->segments->addWidget(role, cell / columns * 2 + 1, cell % columns);
        setTabOrder(std::exchange(previous, role), role);
        ++cell;
    }
}

void LayoutDialog::offerSources()
{
    using Source = LayoutDraft::Source;
    const QList<LayoutDraft::Choice> choices = m_draft.choices();
    // A combo box cuts its text off without an ellipsis.
    const auto fitted = [this](const QString &form, const QString &name, const QString &text) {
        const QFontMetrics metrics = fontMetrics();
        const auto elided = [&metrics](const QString &whole, int width) {
            return metrics.elidedText(plainLine(whole), Qt::ElideMiddle, width);
        };
        const int room = m_ui->hostSource->width() - Measures::characters(7)
                         - metrics.horizontalAdvance(form.arg(QString(), QString()));
        const QString value =
            elided(text, std::max(room / 4, room - metrics.horizontalAdvance(plainLine(name))));
        return form.arg(elided(name, room - metrics.horizontalAdvance(value) + 1), value);
    };
    for (QComboBox *box : {m_ui->serviceSource, m_ui->hostSource, m_ui->portSource}) {
        const QSignalBlocker blocker(box);
        box->clear();
        if (box != m_ui->serviceSource)
            box->addItem(tr("Automatic"), QVariant::fromValue(Source()));
        if (box == m_ui->portSource)
            box->addItem(tr("None"), QVariant::fromValue(Source{.kind = Source::Kind::None}));
        for (const auto &[source, name, text] : choices) {
            if (box == m_ui->serviceSource && source.kind != Source::Kind::Field)
                continue; // a segment is chosen by its role
            const QString form =
                source.kind == Source::Kind::Field ? tr("Field %1: %2") : tr("Segment %1: %2");
            box->addItem(fitted(form, name, text), QVariant::fromValue(source));
            box->setItemData(box->count() - 1, plainTip(form.arg(name, text)), Qt::ToolTipRole);
        }
    }
}

void LayoutDialog::offerNoise()
{
    const QSignalBlocker blocker(m_ui->noise);
    m_ui->noise->clear();
    for (const QStringList paths = m_draft.noiseChoices(); const QString &path : paths) {
        auto *item = new QListWidgetItem(plainLine(path), m_ui->noise);
        item->setData(Qt::UserRole, path);
        item->setSizeHint({0, Measures::rowHeight()});
        item->setCheckState(m_draft.noise.contains(path) ? Qt::Checked : Qt::Unchecked);
    }
    m_ui->noise->setMaximumHeight(std::clamp(m_ui->noise->count(), 2, 6) * Measures::rowHeight()
                                  + 2 * m_ui->noise->frameWidth());
    for (QWidget *widget :
         std::initializer_list<QWidget *>{m_ui->noiseLabel, m_ui->noise, m_ui->noiseHelp})
        widget->setVisible(m_ui->noise->count() > 0);
}

/// One choice can change others, since there is only one service.
void LayoutDialog::showChoices()
{
    const auto select = [](QComboBox *box, int index) {
        const QSignalBlocker blocker(box);
        box->setCurrentIndex(index);
    };
    for (auto each = m_roles.cbegin(); each != m_roles.cend(); ++each)
        select(*each, int(m_draft.roles.segments.at(each.key()).role));
    for (const auto &[box, source] :
         {std::pair(m_ui->serviceSource, m_draft.service()),
          std::pair(m_ui->hostSource, m_draft.host), std::pair(m_ui->portSource, m_draft.port)}) {
        int index = box->count() - 1;
        while (index >= 0 && sourceAt(*box, index) != source)
            --index;
        select(box, index);
    }
    m_ui->form->setRowVisible(m_ui->serviceSource, m_draft.service().segment < 0);
    samplePreview();
}

void LayoutDialog::samplePreview()
{
    if (m_sample.entries.isEmpty())
        return;
    if (!m_ui->layoutName->isModified())
        m_ui->layoutName->setText(m_draft.suggestedName());
    m_previewed = m_sample.entries;
    showPreview();
    m_request = std::make_unique<QObject>();
    const QString root = m_draft.roles.root();
    if (root.size() + 1 >= m_ui->prefix->text().size())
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
    m_draft.name = m_ui->layoutName->text().trimmed();
    m_draft.isWritable = m_ui->allowWrites->isChecked();
    m_rows.setRows(m_draft.preview(m_previewed));
    const Result<QByteArray> file = m_draft.file();
    const bool replaces = file && QFile::exists(m_draft.path());
    m_save->setEnabled(bool(file));
    m_save->setText(replaces ? tr("&Replace layout") : tr("&Save layout"));
    const QString count = tr("Matching keys: %1 of %2 sampled. Saving changes nothing in etcd.")
                              .arg(m_rows.items().size())
                              .arg(m_previewed.size());
    if (!file)
        m_ui->message->say(FieldMessage::Kind::Error, file.error().detail);
    else if (replaces)
        m_ui->message->say(FieldMessage::Kind::Warning,
                           count + u'\n' + tr("This replaces your layout %1.").arg(m_draft.name));
    else
        m_ui->message->say(FieldMessage::Kind::Help, count);
}

void LayoutDialog::save()
{
    const Result<RegistryId> registry = m_draft.save();
    if (!registry)
        return m_ui->message->say(FieldMessage::Kind::Error, registry.error().detail);
    accept();
    Q_EMIT saved(*registry, m_draft.path());
}

} // namespace EtcdRegistry
