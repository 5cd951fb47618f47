package content

import (
	"slices"

	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// The office's rules say which items each screen should show now: those items are "due" on it. Each
// screen also reports what it has received, and is "dead" if it has stopped answering. This file
// answers questions about both, for the list of items and for the playlist.

// monitor works out how items fare on the screens: whether they are shown, outranked or out of
// date. It combines what the rules plan with what the screens report, and caches the costly
// results.
type monitor struct {
	*monitorState

	office      *officeView
	fileChecker *fileChecker
}

type monitorState struct {
	rivals rivals
	due    due
	stale  staleState
	web    webToday
}

// WithReports prepares the model for one call of Page or DeadScreenWarnings, with what the screens
// report.
func (m Model) WithReports(reports computers.Model, w section.Env) Model {
	m.office.displays = make(map[signage.ScreenID]computers.Display, len(m.office.signage.Screens))
	for _, v := range m.office.signage.Screens {
		m.office.displays[v.ID] = reports.Display(v.ID, w)
	}
	return m
}

// due records on which screens the rules show each item now.
type due struct {
	key    cacheKey
	on     map[signage.ItemID][]signage.ScreenID
	hidden map[signage.ItemID]bool // on some screen, by one that is shown alone
}

// findDue updates mo.due, at most once a minute unless the office changes.
func (mo *monitor) findDue() {
	if key := (cacheKey{from: mo.office.minute(), version: mo.office.version}); key != mo.due.key {
		mo.due = mo.office.dueNow()
		mo.due.key = key
	}
}

// dueNow asks the rules which items each screen shows now.
func (ov *officeView) dueNow() due {
	live := ov.signage
	live.Items = slices.DeleteFunc(slices.Clone(live.Items), func(i signage.Item) bool { return !ov.isStillLive(i) })

	screens := ov.screensOf(signage.Audience{Everywhere: true})
	coverage := live.Coverage(ov.queryOn(signage.Screen{}, ov.now), screens)
	return due{on: coverage.Screens, hidden: coverage.Outranked}
}

// hasReported reports whether a screen says that it has an item.
func (mo *monitor) hasReported(id signage.ScreenID, item signage.Item) bool {
	d := mo.office.displays[id]
	isWorking := mo.office.env.IsConnected && d.IsRunning && !d.Status.InSetUp
	if !isWorking {
		return false
	}

	// A screen's Receipt says which of the published changes it has received.
	return d.Status.Receipt.Covers(item)
}

// deadText says that a screen does not answer, and since when if that is known.
func (mo *monitor) deadText(d computers.Display) phrase.Text {
	if d.LastSeen == 0 {
		return phrase.T("editor.dead", "Name", d.Name)
	}
	return phrase.T("editor.dead_since", "Name", d.Name, "When", mo.office.momentInSentence(d.LastSeen, exactTime))
}

// DeadScreenWarnings returns a warning for each screen of the user's units that does not answer. It
// is for people who cannot open the list of computers.
func (m Model) DeadScreenWarnings(w section.Env) (all []section.Warning) {
	ps := m.parts()
	ps.office.env = w
	for _, v := range ps.office.screensOf(signage.Audience{Everywhere: true}) {
		if d := ps.office.displays[v.ID]; d.IsDead && ps.office.worksFor(v.Settings.Unit) {
			c := section.NewWarning("screen/"+string(v.ID), section.Broken, ps.monitor.deadText(d))
			c.Detail = phrase.T("screens.silent_how")
			all = append(all, c)
		}
	}
	return all
}

// verdictAlone says whether a screen would show an item now if there were no others.
func (mo *monitor) verdictAlone(i signage.Item, v signage.Screen) signage.Verdict {
	only := signage.State{Items: []signage.Item{i}, Sources: mo.office.signage.Sources}
	return only.Why(mo.office.queryOn(v, mo.office.now)).Items[0].Verdict
}

// firstScreenOf returns the first screen that shows a published item's content, or false.
func (mo *monitor) firstScreenOf(i signage.Item) (signage.Screen, bool) {
	for _, screen := range mo.office.signage.Screens {
		if screen.Settings.Layout != signage.QueueAlone && i.Live.Audience.Includes(screen) {
			return screen, true
		}
	}
	return signage.Screen{}, false
}

// lacksScreen reports whether a published item is neither on a screen nor on the web.
func (mo *monitor) lacksScreen(i signage.Item) bool {
	_, hasScreen := mo.firstScreenOf(i)
	return !hasScreen && i.WebEdition() == nil
}

// lacksData reports whether a published item has nothing to show, as when its source has failed.
func (mo *monitor) lacksData(i signage.Item) bool {
	if c := &i.Live.Content; c.Kind == signage.Notice || len(c.Media) > 0 { // most items need no data, and asking is slow
		return false
	}
	screen, hasScreen := mo.firstScreenOf(i)
	return hasScreen && mo.verdictAlone(i, screen) == signage.NoData
}
