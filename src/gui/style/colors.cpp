// SPDX-License-Identifier: MIT
#include "gui/style/colors.h"

#include <QCoreApplication>
#include <QCryptographicHash>

#include <algorithm>
#include <array>

namespace EtcdRegistry::Theme {

namespace {

struct Shade
{
    QRgb light;
    QRgb dark;
};

constexpr Shade shadeOf(Role role)
{
    switch (role) {
    case Role::Window:
        return {0xfff4f5f7, 0xff1b1f24};
    case Role::Base:
        return {0xffffffff, 0xff22272e};
    case Role::Text:
        return {0xff1f2328, 0xffd7dde3};
    case Role::Dim:
        return {0xff59636e, 0xff8b949e};
    case Role::Line:
        return {0xffdfe3e8, 0xff353c45};
    case Role::Accent:
        return {0xff0969da, 0xff539bf5};
    case Role::Selection:
        return {0xffe3effd, 0xff24405f};
    case Role::Error:
        return {0xffcf222e, 0xfff9544c};
    case Role::ErrorBase:
        return {0xfffff0ef, 0xff341a1e};
    case Role::WarningBase:
        return {0xfffff8e1, 0xff332b17};
    case Role::Production:
        return {0xff6639ba, 0xffb083f0};
    case Role::ProductionBase:
        return {0xffebe2fb, 0xff30264a};
    case Role::Link:
    case Role::JsonKey:
        return {0xff0550ae, 0xff6cb6ff};
    case Role::JsonString:
        return {0xff116329, 0xff57ab5a};
    case Role::JsonNumber:
        return {0xff953800, 0xffe0823d};
    case Role::JsonWord:
        return {0xff6639ba, 0xffb083f0};
    case Role::ChangedBase:
        return {0xfffdf0cd, 0xff332b17};
    case Role::EditedBase:
        return {0xffe3effd, 0xff1c2c42};
    case Role::TextSelection:
        return {0xffb6d7fb, 0xff2f5a8a};
    case Role::AddedBase:
        return {0xffdaf3e0, 0xff19301f};
    case Role::RemovedBase:
        return {0xffffdfdc, 0xff452025};
    case Role::MatchBase:
        return {0xffffe680, 0xff332a0e};
    case Role::MatchLine:
        return {0xffe3c44f, 0xffd29922};
    }
    Q_UNREACHABLE();
}

constexpr Shade shadeOf(InstanceState state)
{
    switch (state) {
    case InstanceState::Alive:
        return {0xff1a7f37, 0xff3fb950};
    case InstanceState::Paused:
    case InstanceState::Drained:
    case InstanceState::Unchecked:
    case InstanceState::Question:
        return {0xff59636e, 0xff8b949e};
    case InstanceState::NoTtl:
        return {0xff8250df, 0xffa574f7};
    case InstanceState::Late:
        return {0xff9a6600, 0xffd29922};
    case InstanceState::Expiring:
        return {0xffbc4c00, 0xffe0823d};
    case InstanceState::Broken:
    case InstanceState::Failed:
    case InstanceState::Unreachable:
    case InstanceState::Down:
        return {0xffcf222e, 0xfff9544c};
    }
    Q_UNREACHABLE();
}

bool isDisabled(const QPalette &palette)
{
    return palette.currentColorGroup() == QPalette::Disabled;
}

QColor pick(Shade shade, bool dark)
{
    return QColor::fromRgb(dark ? shade.dark : shade.light);
}

QColor between(const QColor &a, const QColor &b)
{
    return QColor::fromRgbF((a.redF() + b.redF()) / 2, (a.greenF() + b.greenF()) / 2,
                            (a.blueF() + b.blueF()) / 2);
}

} // namespace

QPalette palette(bool dark)
{
    const auto role = [dark](Role r) { return pick(shadeOf(r), dark); };
    const QColor window = role(Role::Window), base = role(Role::Base), text = role(Role::Text);
    const QColor dim = role(Role::Dim), line = role(Role::Line), accent = role(Role::Accent);

    QPalette colors;
    colors.setColor(QPalette::Window, window);
    colors.setColor(QPalette::WindowText, text);
    colors.setColor(QPalette::Base, base);
    colors.setColor(QPalette::AlternateBase, window);
    colors.setColor(QPalette::Text, text);
    colors.setColor(QPalette::PlaceholderText, dim);
    colors.setColor(QPalette::Button, dark ? line : window);
    colors.setColor(QPalette::ButtonText, text);
    colors.setColor(QPalette::BrightText, role(Role::Error));
    colors.setColor(QPalette::Link, accent);
    colors.setColor(QPalette::LinkVisited, accent);
    colors.setColor(QPalette::Highlight, role(Role::Selection));
    colors.setColor(QPalette::HighlightedText, text);
    colors.setColor(QPalette::ToolTipBase, base);
    colors.setColor(QPalette::ToolTipText, text);
    colors.setColor(QPalette::Light, base);
    colors.setColor(QPalette::Midlight, between(base, line));
    colors.setColor(QPalette::Mid, line);
    colors.setColor(QPalette::Dark, between(line, dim));
    colors.setColor(QPalette::Shadow, dim);
    for (auto part :
         {QPalette::WindowText, QPalette::Text, QPalette::ButtonText, QPalette::PlaceholderText})
        colors.setColor(QPalette::Disabled, part, between(dim, window));
    return colors;
}

QPalette pale(QPalette palette, bool isPale)
{
    if (isPale)
        palette.setCurrentColorGroup(QPalette::Disabled);
    return palette;
}

bool isDark(const QPalette &palette)
{
    return palette.color(QPalette::Window).lightness() < 128;
}

QColor color(Role role, const QPalette &palette)
{
    const bool isInk = role == Role::Text || role == Role::Accent;
    return pick(shadeOf(isInk && isDisabled(palette) ? Role::Dim : role), isDark(palette));
}

QColor color(InstanceState state, const QPalette &palette)
{
    return isDisabled(palette) ? color(Role::Dim, palette) : pick(shadeOf(state), isDark(palette));
}

struct Hue
{
    const char *keyword;
    const char *name;
    int degrees;
};

static constexpr std::array hues{Hue{"red", QT_TRANSLATE_NOOP("Colors", "Red"), 0},
                                 Hue{"orange", QT_TRANSLATE_NOOP("Colors", "Orange"), 30},
                                 Hue{"yellow", QT_TRANSLATE_NOOP("Colors", "Yellow"), 52},
                                 Hue{"green", QT_TRANSLATE_NOOP("Colors", "Green"), 120},
                                 Hue{"teal", QT_TRANSLATE_NOOP("Colors", "Teal"), 175},
                                 Hue{"blue", QT_TRANSLATE_NOOP("Colors", "Blue"), 215},
                                 Hue{"purple", QT_TRANSLATE_NOOP("Colors", "Purple"), 275},
                                 Hue{"pink", QT_TRANSLATE_NOOP("Colors", "Pink"), 325}};

QColor identityColor(const QString &text, const QPalette &palette)
{
    const auto chosen = std::ranges::find_if(
        hues, [&](const Hue &hue) { return text == QLatin1StringView(hue.keyword); });
    const quint8 hash =
        quint8(QCryptographicHash::hash(text.toUtf8(), QCryptographicHash::Md5).front());
    // An automatic colour is between green and blue: the others mean trouble or production.
    const float hue =
        chosen == hues.end() ? 0.25F + 0.42F * float(hash) / 256 : float(chosen->degrees) / 360.f;
    return QColor::fromHslF(hue, 0.6f, isDark(palette) ? 0.6f : 0.35f);
}

QList<std::pair<QString, QString>> identityColors()
{
    QList<std::pair<QString, QString>> colors;
    for (const Hue &hue : hues)
        colors.append(
            {QString::fromLatin1(hue.keyword), QCoreApplication::translate("Colors", hue.name)});
    return colors;
}

} // namespace EtcdRegistry::Theme
