// SPDX-License-Identifier: MIT
#pragma once

namespace EtcdRegistry {

class CompareWindow;
class PageTabs;

/// Raises the one Compare window, which offers these tabs. A new one starts with the current tab
/// and the next. If the History view shows a selection, that moment is compared with now.
CompareWindow *showCompareWindow(PageTabs &tabs);

} // namespace EtcdRegistry
