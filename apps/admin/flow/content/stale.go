package content

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// staleState lists the content that needs attention: published items that may be out of date, and
// screens that have nothing left to show. [Model.Warnings] reads it for the status line of every
// page, so it is cached, and recomputed only once a minute or when the office changes.
type staleState struct {
	key     cacheKey
	reasons map[signage.ItemID]staleReason // why each item may be out of date; other items are absent
	runOut  []signage.Screen
}

// findStale recomputes mo.stale, unless it is still valid.
func (mo *monitor) findStale() {
	key := cacheKey{from: mo.office.minute(), version: mo.office.version}
	if key == mo.stale.key {
		return
	}

	mo.stale = staleState{key: key, reasons: map[signage.ItemID]staleReason{}}
	for _, item := range mo.office.signage.Items {
		if reason := mo.office.staleReasonOf(item); reason != notStale && !item.IsCancelled(item.Live) {
			mo.stale.reasons[item.ID] = reason
		}
	}

	screens := mo.office.screensOf(signage.Audience{Everywhere: true})
	mo.stale.runOut = slices.DeleteFunc(screens, func(screen signage.Screen) bool { return !mo.hasRunOut(screen) })
}

// hasRunOut reports whether a screen has had content, and has none left. An item that only waits
// for its hours, its weekday or tomorrow counts as content.
func (mo *monitor) hasRunOut(screen signage.Screen) (hadContent bool) {
	for _, item := range slices.Backward(mo.office.signage.Items) {
		if !item.PublishedOn(screen) {
			// The item was shown here until its last change, such as a withdrawal.
			if item.Before != nil && item.Before.PublishedOn(screen) {
				hadContent = true
			}
			continue
		}
		switch mo.verdictAlone(item, screen) {
		case signage.Expired, signage.ConsentEnded, signage.NoData:
			hadContent = true
		case signage.NotYet:
			if mo.office.daysBetween(mo.office.now, item.On(screen).Live.Schedule.From) <= 1 {
				return false
			}
		default:
			return false
		}
	}
	return hadContent
}

// Warnings returns the warnings about the user's units: items that may be out of date, items for
// which the web has no room, and screens that have run out of content.
func (m Model) Warnings(w section.Env) (all []section.Warning) {
	ps := m.parts()
	ps.office.env = w
	add := func(cause string, s section.Severity, text phrase.Text, hit string) *section.Warning {
		all = append(all, section.NewWarning(cause, s, text, section.Link("attention.do_show", section.Content, hit)))
		return &all[len(all)-1]
	}

	old := 0 // old items without an end share one warning
	for _, item := range ps.office.signage.Items {
		switch reason := ps.monitor.stale.reasons[item.ID]; {
		case reason == notStale || !ps.approval.isResponsibleFor(item):
		case reason == oldWithoutEnd:
			old++
		default:
			add("item/"+string(item.ID), section.Risk, ps.monitor.staleText(item), itemHit+string(item.ID))
		}
	}
	if old > 0 {
		add("overdue_items", section.Notice, phrase.Plural("editor.overdue_items", old), overdueHit).IsLongTerm = true
	}

	for _, u := range ps.office.signage.WebUnits {
		if text := ps.monitor.leftOutText(u); !text.Empty() && ps.office.worksFor(u) {
			add("web_full/"+string(u), section.Risk, text, webHit+string(u)).Detail = limitsText()
		}
	}

	var names []string
	for _, screen := range ps.monitor.stale.runOut {
		if ps.office.worksFor(screen.Settings.Unit) {
			names = append(names, ps.office.screenName(screen))
		}
	}
	if len(names) > 0 {
		c := add("run_out", section.Risk, phrase.Plural("editor.run_out", len(names), "Names", ps.office.joinFew(names)), "")
		c.Detail = phrase.T("editor.run_out_how")
		c.IsLongTerm = true
	}
	return all
}
