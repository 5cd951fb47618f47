package framed

import (
	"slices"
	"strconv"

	"okienko/internal/ui/a11y"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/internal/window/page/surface"
	"okienko/widgets"
)

// From top to bottom, the sidebar has the office's name, the search button, an entry for each
// section, the frame's Footer buttons and the account's menu. In a narrow window it shrinks to a
// rail of icons.

const (
	sidebarWidth       = 208
	railWidth          = 48
	minWidthForSidebar = 800 // a narrower window has the sidebar in a menu
	sidePad            = 10  // around the sidebar's content
	footerRows         = 2   // kept free, so that the entries do not move when a footer button appears
)

// sidebar draws the sidebar, and cuts its area off the left of window.
func (w *Window) sidebar(window *rect) {
	width := float32(sidebarWidth)
	draw := w.fullSidebar
	if window.W < minWidthForSidebar {
		width = railWidth
		draw = w.rail
	}
	r := window.CutLeft(width)
	w.Fill(r, w.Sidebar, 0)
	if w.page.Contrast {
		w.Fill(area(r.Right()-1, 0, 1, r.H), w.Border, 0)
	}
	draw(r.Inset(0, sidePad))
}

// fullSidebar draws the sidebar of a window that is wide enough for it.
func (w *Window) fullSidebar(r rect) {
	const gapBelowSearch = 6

	f := w.page.Frame

	const officeHeight = 52
	w.office(r.CutTop(officeHeight).Inset(sidePad, 0))

	if f.Find.ID != "" {
		box := r.CutTop(rowHeight).Inset(sidePad, 0)
		state := w.Target(box, target{Key: ButtonKey(f.Find.ID), Label: w.localize(f.Find.Label), Press: func() { w.press(f.Find.ID) }})
		w.sidebarHighlight(box, state)
		w.Box(box, colour{}, w.Border, radius)
		w.Text(box.Inset(gap, 0), w.localize(f.Find.Label), bodyStyle.WithColour(w.SidebarSecondaryText))
		w.Text(box.Inset(gap, 0), f.Find.Value, tinyStyle.WithColour(w.SidebarSecondaryText).Trailing())
		r.CutTop(gapBelowSearch)
	}

	// The footer has one more row, for the account.
	footer := r.CutBottom(float32(len(f.Footer)+1)*rowHeight).Inset(sidePad, 0)
	r.CutBottom(float32(max(0, footerRows-len(f.Footer))) * rowHeight)
	w.entries(r)

	for _, it := range f.Footer {
		row := footer.CutTop(rowHeight)
		w.sidebarHighlight(row, w.itemTarget(row, it))
		row = row.Inset(gap, 0)
		w.Icon(row.CutRight(surface.IconSide), widgets.Icon(it.Glyph), w.OnSidebar)
		w.Text(row, w.localize(it.Label), strongStyle.WithColour(w.OnSidebar))
	}

	w.sidebarHighlight(footer, w.Target(footer, w.menuTarget(footer, AccountKey, w.localize(f.Account), f.Menu)))
	footer = footer.Inset(gap, 0)
	w.Icon(footer.CutRight(surface.IconSide), widgets.IconChevronUp, w.SidebarSecondaryText)
	w.Text(footer, w.localize(f.Account), smallStyle.WithColour(w.SidebarSecondaryText).Truncatable())
}

// office draws the logo in the sidebar's colours, and the office's name.
func (w *Window) office(r rect) {
	const logoSide = 30
	r.CutLeft(smallGap)
	colours := widgets.Palette{widgets.Foreground: w.OnSidebar, widgets.Background: w.Sidebar, widgets.Call: w.SidebarFocusRing}
	logo := w.Surface.Retain("logo "+strconv.FormatBool(w.page.Contrast), func() *widgets.ThemedArea {
		return widgets.NewThemedArea(colours, widgets.NewLogo(widgets.LogoView{}))
	})
	w.AddObject(r.CutLeft(logoSide).Centre(logoSide, logoSide), logo)
	r.CutLeft(smallGap)

	name := w.localize(w.page.Frame.Office)
	if name == "" {
		name = "Okienko"
	}
	style := strongStyle.WithColour(w.OnSidebar).Truncatable()
	for style.Size > tinyStyle.Size && w.Height(name, style, r.W) > r.H { // the town comes last, and must not be cut
		style.Size--
	}
	if w.Height(name, style, r.W) > r.H {
		w.TwoLines(r, name, style)
	} else {
		w.CentredParagraph(r, name, style)
	}
}

// sidebarHighlight draws the hover colour and the focus ring of a control in the sidebar.
func (w *Window) sidebarHighlight(r rect, s surface.State) {
	const ringOutset = 3
	if s.Hovered {
		w.Fill(r, w.SidebarHover, radius)
	}
	if s.HasFocusRing {
		w.Outline(r.Inset(-ringOutset, -ringOutset), w.SidebarFocusRing, radius+ringOutset)
	}
}

// shownEntries returns the sidebar's entries that are not folded away. The first entry with Folds
// set and all entries after it can be folded. f.Fold is the entry that folds and unfolds them; it
// stands before them, and is On while they are unfolded.
func shownEntries(f *page.Frame) []page.NavItem {
	first := slices.IndexFunc(f.NavItems, func(e page.NavItem) bool { return e.Folds })
	switch {
	case first < 0:
		return f.NavItems
	case f.Fold.On:
		return slices.Concat(f.NavItems[:first], []page.NavItem{f.Fold}, f.NavItems[first:])
	}
	return append(slices.Clip(f.NavItems[:first]), f.Fold)
}

// entries draws the sidebar's entries as one Tab stop. They move closer together before they
// scroll. Their spacing is computed as if all were unfolded, so that unfolding does not change it.
func (w *Window) entries(r rect) {
	const groupLabelHeight = 20

	f := w.page.Frame
	all := shownEntries(f)
	c := w.stateOf[cursor](SidebarKey)
	if len(all) == 0 {
		return
	}

	// Without the focus, the cursor rests on the current section.
	current := max(0, slices.IndexFunc(all, func(e page.NavItem) bool { return e.On && e.ID != f.Fold.ID }))
	hasStrayed := w.Focused() != SidebarKey && c.row != current
	if hasStrayed || c.row >= len(all) {
		c.moveTo(current)
	}

	state := w.Target(r, target{
		Key:     SidebarKey,
		Role:    a11y.List,
		Label:   w.localizeKey("page.sections"),
		TabStop: true,
		Keys: func(key string) bool {
			if key == surface.Enter || key == surface.Space {
				w.press(all[c.row].ID)
				return true
			}
			return c.move(key, len(all))
		},
	})

	// A group's heading takes a line too.
	lines := float32(len(all))
	for _, e := range all {
		if !e.Group.Empty() {
			lines++
		}
	}
	unfolded := lines
	if f.Fold.ID != "" {
		// Add the hidden entries. All entries are the NavItems and the Fold entry.
		unfolded += float32(len(f.NavItems) + 1 - len(all))
	}

	const minPitch = 26
	pitch := max(minPitch, min(rowHeight, float32(int((r.H-smallGap)/unfolded))))

	w.Scroll(SidebarKey, r, lines*pitch+smallGap, func(r rect) {
		r = r.Inset(sidePad, smallGap/2)
		for i, e := range all {
			if !e.Group.Empty() {
				heading := r.CutTop(pitch).Inset(gap, 0)
				w.Text(heading.CutBottom(groupLabelHeight), w.localize(e.Group), tinyStyle.WithColour(w.SidebarSecondaryText))
			}
			row := r.CutTop(pitch)
			w.entry(row, e, i == c.row, state.HasFocusRing && i == c.row)
			if i == c.row && c.needsScroll {
				c.needsScroll = false
				w.Reveal(row)
			}
		}
	})
}

// entry draws one entry of the sidebar, with its badge: the number of things that wait in that
// section.
func (w *Window) entry(r rect, e page.NavItem, hasCursor, hasFocusRing bool) {
	const (
		disabledFade  = 0.35
		chevronGap    = 4
		badgeOverhang = 4 // into the entry's padding
	)

	isFold := e.ID == w.page.Frame.Fold.ID
	states := statesOf(e.Item)
	if isFold {
		states = a11y.Expandable | a11y.Expanded.If(e.On)
	}
	state := w.Target(r, target{
		Key:       ButtonKey(e.ID),
		Label:     w.localize(e.Label),
		Tooltip:   w.tip(e.Item),
		Press:     func() { w.press(e.ID) },
		Role:      a11y.ListItem,
		Parent:    SidebarKey,
		HasCursor: hasCursor,
		States:    states,
	})

	w.sidebarHighlight(r, surface.State{Hovered: state.Hovered && !e.Off, HasFocusRing: hasFocusRing})
	style := bodyStyle.WithColour(w.OnSidebar)
	background := w.Sidebar
	switch {
	case isFold:
		style = smallStyle.WithColour(w.SidebarSecondaryText)
	case e.On:
		style = strongStyle.WithColour(w.Sidebar)
		background = w.OnSidebar
		w.Fill(r, background, radius)
	case e.Off:
		style.Colour = surface.Mix(w.SidebarSecondaryText, w.Sidebar, disabledFade)
	}

	r = r.Inset(gap, 0)
	if isFold {
		icon := widgets.IconChevronRight
		if e.On {
			icon = widgets.IconChevronDown
			e.Badge = 0 // its entries show their own
		}
		w.Icon(area(r.X+w.Width(w.localize(e.Label), style)+chevronGap, r.Y, surface.IconSide, r.H), icon, style.Colour)
	}

	if e.Badge > 0 {
		count := strconv.Itoa(e.Badge)

		// The badge has the entry's colours reversed, unless it counts warnings or alarms.
		small := surface.TextStyle{Size: 12, Bold: true, Colour: background}
		const minBadgeWidth, badgeHeight = 20, 18
		badgeWidth := max(minBadgeWidth, w.Width(count, small)+gap)
		r.W += badgeOverhang
		badge := r.CutRight(badgeWidth).Centre(badgeWidth, badgeHeight)
		fill := style.Colour
		if e.Severity != page.Info && !w.page.Contrast {
			fill, small.Colour = w.severityColours(e.Severity)
		}
		w.Box(badge, fill, style.Colour, badgeHeight/2)
		w.Text(badge, count, small.Centred())
	}
	w.Text(r, w.localize(e.Label), style.Truncatable())
}

// rail draws the sidebar of a narrow or much enlarged window as a column of icons. The sections are
// in a menu.
func (w *Window) rail(r rect) {
	const buttonHeight = rowHeight + 4
	f := w.page.Frame
	r = r.Inset(smallGap, 0)
	menu := func(box rect, key, label string, icon widgets.Icon, items []screen.Item) {
		t := w.menuTarget(box, key, label, items)
		t.Tooltip = label
		w.sidebarHighlight(box, w.Target(box, t))
		w.Icon(box, icon, w.OnSidebar)
	}
	button := func(box rect, it screen.Item, icon widgets.Icon) {
		w.sidebarHighlight(box, w.itemTarget(box, it))
		w.Icon(box, icon, w.OnSidebar)
	}

	var sections []screen.Item
	for _, e := range f.NavItems {
		if e.Badge > 0 {
			e.Label.Literal = w.localize(e.Label) + " (" + strconv.Itoa(e.Badge) + ")"
		}
		sections = append(sections, e.Item)
	}

	if len(sections) > 0 {
		menu(r.CutTop(buttonHeight), SidebarKey, w.localizeKey("page.sections"), widgets.IconMenu, sections)
	}
	if f.Find.ID != "" {
		button(r.CutTop(buttonHeight), f.Find, widgets.IconSearch)
	}

	account := r.CutBottom(buttonHeight)
	for _, it := range f.Footer {
		button(r.CutBottom(buttonHeight), it, widgets.Icon(it.Glyph))
	}
	menu(account, AccountKey, w.localize(f.Account), widgets.IconSliders, f.Menu)
}
