// SPDX-License-Identifier: MIT
#include "gui/widgets/mnemonic.h"

#include <QAbstractButton>
#include <QAction>
#include <QLabel>
#include <QMenuBar>
#include <QTabBar>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

/// In upper case; empty: it has none.
static QString mnemonicOf(QString label)
{
    const qsizetype mark = label.remove("&&"_L1).indexOf(u'&');
    return mark < 0 ? QString() : label.mid(mark + 1, 1).toUpper();
}

static QString mnemonicsOf(const QWidget &widget)
{
    QString letters;
    if (const auto *button = qobject_cast<const QAbstractButton *>(&widget)) {
        letters = mnemonicOf(button->text());
    } else if (const auto *label = qobject_cast<const QLabel *>(&widget); label && label->buddy()) {
        letters = mnemonicOf(label->text());
    } else if (const auto *tabs = qobject_cast<const QTabBar *>(&widget)) {
        for (int i = 0; i < tabs->count(); ++i)
            letters += mnemonicOf(tabs->tabText(i));
    } else if (qobject_cast<const QMenuBar *>(&widget)) {
        for (const QList<QAction *> menus = widget.actions(); const QAction *menu : menus)
            letters += mnemonicOf(menu->text());
    }
    return letters;
}

QString withFreeMnemonic(const QString &label, const QWidget &control)
{
    const QString own = mnemonicOf(label);
    if (own.isEmpty())
        return label;
    QString all;
    QString visible;
    const QWidget *window = control.window();
    for (const auto widgets = window->findChildren<QWidget *>(); const QWidget *widget : widgets) {
        if (widget == &control || widget->window() != window)
            continue;
        const QString letters = mnemonicsOf(*widget);
        all += letters;
        visible += widget->isVisibleTo(window) ? letters : QString();
    }
    const QString plain = withoutMnemonic(label);
    const bool isAppended = label.contains("(&"_L1);
    const QString candidates =
        own + (isAppended ? u"ABCDEFGHIJKLMNOPQRSTUVWXYZ"_s : plain.toUpper());
    for (const QString &taken : {all, visible}) {
        for (const QChar letter : candidates) {
            if (letter < u'A' || letter > u'Z' || taken.contains(letter))
                continue;
            if (letter == own.front())
                return label;
            if (isAppended)
                return QString(label).replace(label.indexOf("(&"_L1) + 2, 1, letter);
            return QString(plain).insert(plain.indexOf(letter, 0, Qt::CaseInsensitive), u'&');
        }
    }
    return plain;
}

} // namespace EtcdRegistry
