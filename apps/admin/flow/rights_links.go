package flow

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// A section does not know which other pages the user may open, so it always draws its links to
// them. The frame removes the links that would lead nowhere.

// deniedKeyPrefix begins the ID that a page's keyboard shortcut sends if the user may not open the
// page.
const deniedKeyPrefix = "frame_denied "

// link identifies a button that only leads to a page of another sidebar entry, or to the set-up's
// pages below the calendar.
type link struct {
	from section.NavItem // empty if several entries have the button
	id   string
}

// links maps each link to the test of whether the user may open its target.
var links = map[link]func(Model) bool{
	{section.Now, "entries"}:         Model.hasCalendar,
	{section.Now, "no_end"}:          Model.hasCalendar,
	{section.Now, "complaint"}:       Model.readsHistory,
	{section.NextWeek, "target"}:     Model.editsServices,
	{section.Hours, "part week"}:     Model.editsHours,
	{section.Hours, "part holidays"}: Model.editsHours,
	{section.Content, "plays"}:       Model.managesScreens,
	{"", "show_computers"}:           Model.needsComputers,
	{"", "show_online"}:              Model.managesComputers,
}

// isKnownByPIN reports whether somebody has signed in with a PIN, so that the person's rights
// decide which pages are offered.
func (m Model) isKnownByPIN() bool { return m.auth.NeedsPIN() && !m.isSignedOut() }

// hidesPages reports whether the user may lack some pages, for want of a right or of an upgrade.
func (m Model) hidesPages() bool {
	return m.isKnownByPIN() || (m.awaitsUpgrade() && !m.isSignedOut())
}

// restrictToUser removes from a page the links to pages that the user may not open. If the user has just
// asked for such a page anyway, for example by its shortcut, the status line says why nothing
// opens.
func (m Model) restrictToUser(p page.Page) page.Page {
	if !m.hidesPages() || m.screens.ShowsEmergencyPages() {
		return p
	}

	p.Header, p.Menu = m.withoutDeadLinks(p.Header), m.withoutDeadLinks(p.Menu)
	for _, column := range []*[]page.Block{&p.Top, &p.Left, &p.Right, &p.Bottom} {
		*column = m.blocksWithoutDeadLinks(*column)
	}

	for _, e := range sidebar {
		if e.key != "" && (!e.isOffered(m) || m.hidesUntilUpgrade(e.id)) {
			p.Keys = append(slices.Clip(p.Keys), frameButton(deniedKeyPrefix+string(e.id), e.label, "", e.key))
		}
	}

	if e, found := entryOf(m.deniedTab); found && !m.offers(e.id) {
		name := i18n.Localize(m.prefs.Lang, phrase.T(e.label))
		why := phrase.T("access.no_page", "Page", name)
		if e.isOffered(m) && m.hidesUntilUpgrade(e.id) {
			why = phrase.T("access.page_after_upgrade", "Page", name)
		}
		p.Line = page.StatusLine{Severity: page.Warning, Text: why}
	}
	return p
}

// blocksWithoutDeadLinks removes the dead links from blocks, and drops a block of actions that has
// no button left.
func (m Model) blocksWithoutDeadLinks(blocks []page.Block) (kept []page.Block) {
	for _, b := range blocks {
		hadButtons := len(b.Items) > 0
		b.Items = m.withoutDeadLinks(b.Items)
		isEmptied := b.Kind == page.Actions && hadButtons && len(b.Items) == 0
		if !isEmptied {
			kept = append(kept, b)
		}
	}
	return kept
}

// withoutDeadLinks returns items without the links whose target the user may not open. It does not
// change the slice that it is given.
func (m Model) withoutDeadLinks(items []screen.Item) []screen.Item {
	isDead := func(it screen.Item) bool {
		hasPage, isLink := links[link{m.tab, it.ID}]
		if !isLink {
			hasPage, isLink = links[link{"", it.ID}]
		}
		return isLink && !hasPage(m)
	}

	if !slices.ContainsFunc(items, isDead) {
		return items
	}
	return slices.DeleteFunc(slices.Clone(items), isDead)
}
