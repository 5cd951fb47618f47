package framed

import (
	"slices"

	"okienko/internal/ui/page"
	"okienko/internal/window/page/surface"
)

// This file handles the window's keyboard shortcuts, and decides which control gets the focus.

// The keys that identify targets; they are not keys of the keyboard. A block's control has the block's ID as its
// key, and a part of the control has that ID and a suffix.
const (
	SidebarKey = "(sidebar)"
	AccountKey = "(account)"
	MenuKey    = "(menu)"
	TabsKey    = "(tabs)"
	MoreKey    = "(more tabs)"
	PopupKey   = "(popup)"
)

// ButtonKey returns the key of an item's button.
func ButtonKey(id string) string { return "button " + id }

// RowKey returns the key of a row or an option of a control.
func RowKey(control, row string) string { return control + " row " + row }

func filterKey(table string) string { return table + " filter" }

// onShortcut handles a key that the focused control has not used.
func (w *Window) onShortcut(key string) {
	// A paste into an open drop-down is meant for it, and must not import the text into the page.
	if key == page.PasteKey && w.popup != nil && w.popup.owner != MenuKey {
		return
	}

	if pressed := w.pressKey(key); pressed {
		return
	}

	switch key {
	case surface.Enter:
		w.pressDefault()
	case "Ctrl+F":
		if b, ok := w.filterableTable(); ok && w.search == nil {
			w.closePopup()
			w.Focus(filterKey(b.ID))
		}
	case "Ctrl+C":
		w.copyTable()
	case "Ctrl+" + surface.PageDown:
		w.nextTab(+1)
	case "Ctrl+" + surface.PageUp:
		w.nextTab(-1)
	case "Shift+F10", "Menu":
		w.openMenu()
	}
}

// openMenu opens the page's menu. If the menu's only item is drawn as a button instead, it focuses
// that button.
func (w *Window) openMenu() {
	isDrawn := slices.ContainsFunc(w.Elements(), func(m surface.Element) bool { return m.Key == MenuKey })
	if !isDrawn && len(w.page.Menu) == 1 {
		w.closePopup()
		w.Focus(ButtonKey(w.page.Menu[0].ID))
		return
	}
	w.openPopup(MenuKey)
}

// pressKey presses the button whose shortcut is key, and reports whether there is one.
func (w *Window) pressKey(key string) bool {
	it, ok := w.page.ButtonForKey(key)
	if ok {
		w.press(it.ID)
	}
	return ok
}

// pressDefault presses the page's default button, and reports whether there is one.
func (w *Window) pressDefault() bool {
	it, ok := w.page.DefaultButton()
	if ok {
		w.press(it.ID)
	}
	return ok
}

// press sends Pressed for the item with the given ID, if it is enabled, and closes any pop-up.
func (w *Window) press(id string) {
	it, exists := w.page.Item(id)
	isEnabled := exists && !it.Off
	if !isEnabled && !w.isPanel { // a panel's host hears of every press
		return
	}

	w.choosingKey = ""
	w.hasPressed = true
	w.closePopup()
	if id == w.page.Frame.Find.ID {
		w.openSearch()
	}
	w.send(page.Pressed{ID: id})
}

// namedStops returns the keys of the targets that the page's Focus may refer to.
func namedStops(p page.Page) []string { return stopsOf(p, p.Focus) }

// stopsOf returns the keys of the targets that the ID of a block, a button or a tab may refer to.
// The caller focuses the first that exists.
func stopsOf(p page.Page, id string) []string {
	for _, tab := range p.AllTabs() {
		if tab.ID == id {
			return []string{TabsKey}
		}
	}

	stops := []string{id, ButtonKey(id)}
	if b, ok := p.Block(id); ok && id != "" && len(b.Items) > 0 {
		stops = append(stops, ButtonKey(b.Items[0].ID))
	}
	return stops
}

// firstStops returns the keys of the targets that may get the focus on a new page, the best first. The only button
// among them, unless the page names another, is the primary one.
func firstStops(p page.Page) []string {
	stops := namedStops(p)
	blocks := p.Blocks()
	if len(p.Right) > 0 { // a table comes before the form beside it
		stops = append(stops, idsOf(p.Left, page.Table)...)
	}
	for _, kind := range []page.Kind{page.Field, page.Diary, page.Table, page.List, page.Thumbs, page.Choice, page.Select, page.Check} {
		stops = append(stops, idsOf(blocks, kind)...)
	}

	for _, it := range p.Buttons {
		if it.Primary && !it.Off && p.Bar.Empty() {
			stops = append(stops, ButtonKey(it.ID))
		}
	}
	return stops
}

// idsOf returns the IDs of the blocks that are of the given kinds.
func idsOf(blocks []page.Block, kinds ...page.Kind) (ids []string) {
	for _, b := range blocks {
		if slices.Contains(kinds, b.Kind) {
			ids = append(ids, b.ID)
		}
	}
	return ids
}

// stopsAfter returns the keys of the stops that follow the given stop in Tab order.
func (w *Window) stopsAfter(key string) (stops []string) {
	for _, m := range w.Elements() {
		if m.TabStop {
			stops = append(stops, m.Key)
		}
	}
	return stops[slices.Index(stops, key)+1:]
}

// stepByKey returns the row to which a key moves the cursor among n rows, and whether the key moves it at all.
func stepByKey(key string, from, n, rowsPerPage int) (to int, moves bool) {
	by, moves := map[string]int{
		surface.Up:       -1,
		surface.Down:     1,
		surface.PageUp:   -rowsPerPage,
		surface.PageDown: rowsPerPage,
		surface.Home:     -n,
		surface.End:      n,
	}[key]
	return max(0, min(from+by, n-1)), moves && n > 0
}

// sideways lets Left and Right do what Up and Down do. It drops Page Up and Page Down, which are left to scroll the page.
func sideways(key string) string {
	switch key {
	case surface.Left:
		return surface.Up
	case surface.Right:
		return surface.Down
	case surface.PageUp, surface.PageDown:
		return ""
	}
	return key
}
