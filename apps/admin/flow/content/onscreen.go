package content

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// With prepares the model for one call of Page or DeadScreens, with what the screens report.
func (m Model) With(reports computers.Model, w section.Window) Model {
	m.displays = make(map[signage.ScreenID]computers.Display, len(m.signage.Screens))
	for _, v := range m.screensOf(signage.Audience{Everywhere: true}) {
		m.displays[v.ID] = reports.Display(v.ID, w)
	}
	return m
}

// due is where the rules want each item now.
type due struct {
	key    screenKey
	on     map[signage.ItemID][]signage.ScreenID
	hidden map[signage.ItemID]bool // on some screen, by one that is shown alone
}

func (m *Model) findDue() {
	key := screenKey{from: m.minute(), version: m.version}
	if key == m.due.key {
		return
	}
	m.due = due{key, map[signage.ItemID][]signage.ScreenID{}, map[signage.ItemID]bool{}}
	live := m.signage
	live.Items = slices.DeleteFunc(slices.Clone(live.Items), func(i signage.Item) bool { return !m.isStillLive(i) })
	for _, v := range m.screensOf(signage.Audience{Everywhere: true}) {
		for _, one := range live.Why(m.queryOn(v, m.now)).Items {
			switch one.Verdict {
			case signage.Shown:
				m.due.on[one.Item] = append(m.due.on[one.Item], v.ID)
			case signage.Outranked:
				m.due.hidden[one.Item] = true
			}
		}
	}
}

// hasReported reports whether a screen says that it has an item. Displays of earlier releases say only that they run.
func (m *Model) hasReported(id signage.ScreenID, item signage.Item) bool {
	d := m.displays[id]
	hasIt := d.Status.Receipt.Covers(item) || m.level < signage.UpkeepLevel && d.Status.Receipt == signage.Receipt{} && d.Status.FilesMissing == 0
	return m.win.Current && d.Runs && !d.Status.InSetUp && hasIt
}

// liveStatus says whether people can see an item whose time has come.
func (m *Model) liveStatus(item signage.Item) (phrase.Text, page.Tone) {
	screens, reported, tone := m.due.on[item.ID], 0, page.Plain
	for _, id := range screens {
		if m.hasReported(id, item) {
			reported++
		} else if m.displays[id].IsDead {
			tone = page.Bad
		}
	}
	switch {
	case len(screens) == 0 && m.due.hidden[item.ID]:
		return phrase.T("editor.status.hidden"), page.Strong
	case reported == 0 && tone == page.Bad:
		return phrase.T("editor.status.dead"), tone
	case reported == 0:
		return phrase.T("editor.status.published"), tone
	case reported < len(screens):
		return phrase.T("editor.status.on_some", "Some", strconv.Itoa(reported), "All", strconv.Itoa(len(screens))), tone
	}
	return phrase.T("editor.status.hanging"), tone
}

// deadText says that a screen does not answer, and since when if that is known.
func (m *Model) deadText(d computers.Display) phrase.Text {
	if d.LastSeen == 0 {
		return phrase.T("editor.dead", "Name", d.Name)
	}
	return phrase.T("editor.dead_since", "Name", d.Name, "When", m.momentInSentence(d.LastSeen, exactTime))
}

// DeadScreens tells somebody without the list of computers of their units' screens that do not answer.
func (m Model) DeadScreens(w section.Window) (all []section.Concern) {
	m.win = w
	for _, v := range m.signage.Screens {
		if d := m.displays[v.ID]; d.IsDead && m.worksFor(v.Settings.Unit) {
			c := section.NewConcern("screen/"+string(v.ID), section.Broken, m.deadText(d))
			c.Detail = phrase.T("screens.silent_how")
			all = append(all, c)
		}
	}
	return all
}

// noScreenNote says why a published item has no screen, and leads to the layout of those that show only the queue.
func (pb *pageBuilder) noScreenNote(item signage.Item) {
	const maxButtons = 3
	if pb.obstacle(item) != "no_screen" {
		return
	}
	var ways []screen.Item
	reached := pb.signage.Reached(item.Live.Audience)
	for _, v := range reached {
		if len(ways) < maxButtons && pb.win.Forbids(signage.SetScreen{Screen: v.ID, Settings: v.Settings}) == nil {
			ways = append(ways, pb.Button("layout:"+string(v.ID), phrase.T("editor.change_layout", "Name", pb.screenName(v)), func() {
				pb.request(section.Open{Entry: section.Screens, Item: "screen_settings:" + string(v.ID)})
			}))
		}
	}
	if text := phrase.T("editor.only_queue"); len(ways) > 0 {
		pb.Caution(text, ways...)
	} else if len(reached) > 0 {
		pb.Caution(pb.sentences(text, phrase.T("editor.ask_technician")))
	}
}
