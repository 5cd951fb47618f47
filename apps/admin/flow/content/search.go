package content

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/cancelform"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// Management has one search box for all its sections. Each result is a "hit", whose Item string
// tells the section what to open.

// The prefixes of a hit's Item, as in "new:notice". An Item may also begin with unsavedRow, or be
// the value of pagePlaylist.
const (
	itemHit    = "item:"
	rowHit     = "row:"
	kindHit    = "new:"
	overdueHit = "overdue:"
	webHit     = "web:"
)

// Hits returns everything that the window's search can find in this section.
func (m Model) Hits(w section.Env) (all []section.Hit) {
	ps := m.parts()
	ps.setEnv(w)
	add := func(item string, name phrase.Text, also string) {
		all = append(all, section.Hit{Open: section.Open{NavItem: section.Content, Item: item}, Name: name, Keywords: also})
	}
	addThing := func(item string, name phrase.Text, also string) {
		add(item, name, also)
		all[len(all)-1].IsThing = true
	}

	ps.list.unit = plan.AllUnits // only in this copy of the model; the user's filter stays
	var rows []signage.Announcement
	for _, c := range ps.list.listItems() {
		prefix, e := itemHit, c.Edition()
		if c.isUnsaved {
			prefix = unsavedRow
		}
		addThing(prefix+string(c.ID), titleOf(e), ps.office.findableWords(&e.Content)+" "+rowWords(&e.Content.Data))
		if !c.isUnsaved {
			rows = append(rows, ps.office.announced.Rows(c.Item)...)
		}
	}

	add(string(pagePlaylist), ps.title(pagePlaylist), ps.office.localize(phrase.T("editor.round_words")))
	if ps.office.offersWebPage() {
		add(webHit+string(plan.AnyUnit), ps.title(pageWeb), ps.office.localize(phrase.T("onweb.search_words")))
	}
	if len(ps.office.writableUnits()) > 0 {
		for _, k := range signage.Kinds() {
			add(kindHit+string(k), phrase.T("editor.new_of", "Kind", ps.office.localize(kindName(k))), ps.office.localize(phrase.T("editor.about."+string(k))))
		}
	}

	for _, a := range rows { // last, so that the dates of a series do not crowd out its notice
		addThing(rowHit+cancelform.Key(a), phrase.Literal(ps.office.announced.DatedTitle(a)), a.Row.Place)
	}
	return all
}

// findableWords returns the text by which the search and the list's filter find an item, besides
// its title.
func (ov *officeView) findableWords(c *signage.Content) string {
	return searchWords(c) + " " + ov.typedPeriod(*c)
}

// rowWords returns the words of typed rows, also of past events.
func rowWords(d *signage.Data) string {
	words := slices.Concat(d.Table.Rows...)
	for _, e := range d.Events {
		words = append(words, e.Title)
	}
	for _, c := range d.Contacts {
		words = append(words, c.Name, c.Role)
	}
	return strings.Join(words, " ")
}

// onOpen opens a hit. An item that was being edited stays in the list as an unsaved draft. A
// playlist that was opened from the list of screens closes.
func (ps *parts) onOpen(hit string) {
	if hit == "" && !ps.playlist.showsUnderScreens() {
		return
	}

	ps.editor.goHome()
	switch prefix, id, _ := strings.Cut(hit, ":"); prefix + ":" {
	case itemHit, unsavedRow:
		ps.list.pick(signage.ItemID(id), strings.HasPrefix(hit, unsavedRow))
	case rowHit:
		ps.list.pickRow(id)
	case overdueHit:
		ps.list.unit = plan.AnyUnit
		ps.list.shownGroup = overdueGroup
		ps.list.chosen = ""
	case webHit:
		ps.list.openWeb(plan.UnitID(id))
	case kindHit:
		ps.editor.beginItem(signage.Kind(id))
	case string(pagePlaylist) + ":":
		ps.playlist.openPlaylist()
	}
}

// searchWords returns the text by which an item is found, besides its title.
func searchWords(c *signage.Content) string {
	words := c.Text.Own(c.Main()) + " " + c.Footnote.Own(c.Main()) + " " + c.Place + " " + c.Streets
	for _, m := range c.Media {
		words += " " + m.Description.Own(c.Main())
	}
	return words
}
