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
	key := cacheKey{from: mo.office.minute(), version: mo.office.version}
	if key == mo.due.key {
		return
	}

	mo.due = due{key: key, on: map[signage.ItemID][]signage.ScreenID{}, hidden: map[signage.ItemID]bool{}}
	live := slices.DeleteFunc(slices.Clone(mo.office.signage.Items), func(i signage.Item) bool { return !mo.office.isStillLive(i) })

	// Each screen is asked only about the items that are addressed to it.
	addressed := mo.office.signage
	addressed.Items = nil
	for _, v := range mo.office.screensOf(signage.Audience{Everywhere: true}) {
		addressed.Items = addressed.Items[:0]
		for i := range live {
			if live[i].On(v).Live.Audience.Includes(v) {
				addressed.Items = append(addressed.Items, live[i])
			}
		}

		for _, one := range addressed.Why(mo.office.queryOn(v, mo.office.now)).Items {
			switch one.Verdict {
			case signage.Shown:
				mo.due.on[one.Item] = append(mo.due.on[one.Item], v.ID)
			case signage.Outranked:
				mo.due.hidden[one.Item] = true
			}
		}
	}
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

// liveStatus says whether people can see an item whose time has come.
func (mo *monitor) liveStatus(item signage.Item) (phrase.Text, page.Tone) {
	screens := mo.due.on[item.ID]
	reported := 0
	tone := page.Plain
	for _, id := range screens {
		if mo.hasReported(id, item) {
			reported++
		} else if mo.office.displays[id].IsDead {
			tone = page.Bad
		}
	}

	// screens are those on which the rules show the item now, and reported counts those that have
	// confirmed it. The tone is Bad if one of the others does not answer at all.
	switch {
	case len(screens) == 0 && mo.due.hidden[item.ID]:
		return phrase.T("editor.status.hidden"), page.Strong
	case len(screens) == 0 && mo.web.shown[item.ID]:
		return phrase.T("onweb.status"), tone
	case reported == 0 && tone == page.Bad:
		return phrase.T("editor.status.dead"), tone
	case reported == 0:
		return phrase.T("editor.status.published"), tone
	case reported < len(screens):
		return phrase.T("editor.status.on_some", "Some", strconv.Itoa(reported), "All", strconv.Itoa(len(screens))), tone
	}
	return phrase.T("editor.status.hanging"), tone
}

// someScreensNote says which screens have reported an item if only some have, and leads to the
// playlists of the others.
func (pb *itemPages) someScreensNote(c listItem) {
	const maxButtons = 3
	var reported, missing []string
	var buttons []screen.Item
	for _, id := range pb.monitor.due.on[c.ID] {
		v, _ := pb.office.signage.Screen(id)
		name := pb.office.screenName(v)
		// Every screen gets its button, since Update has no reports and must still know the one
		// that was pressed.
		button := pb.Button("playlist:"+string(id), phrase.T("playlist.of", "Name", name), func() { pb.playlist.openPlaylistAt(c.Item, id) })
		if pb.monitor.hasReported(id, c.Item) {
			reported = append(reported, name)
		} else {
			missing = append(missing, name)
			buttons = append(buttons, button)
		}
	}

	if c.isUnsaved || len(reported) == 0 || len(missing) == 0 {
		return
	}
	text := phrase.T("playlist.on_some", "Some", pb.office.joinFew(reported), "Others", pb.office.joinFew(missing))
	pb.Add(page.Block{Kind: page.Note, ID: "on_some", Glyph: "screen", Text: text, Items: buttons[:min(len(buttons), maxButtons)]})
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

// noScreenNote says why a published item has no screen, and offers to show content beside the
// queue. That takes room from the hall's calls, so it is offered only once there is something to
// show, and a person decides.
func (pb *itemPages) noScreenNote(item signage.Item) {
	const maxButtons = 3
	if item.Live == nil || pb.monitor.isOver(item) || len(pb.office.screensOf(item.Live.Audience)) > 0 {
		return
	}

	var buttons []screen.Item
	// The item has no screen, so any that its audience reaches show only the queue.
	reached := pb.office.signage.Reached(item.Live.Audience)
	for _, v := range reached {
		beside := signage.SetScreen{Screen: v.ID, Settings: v.Settings}
		beside.Settings.Layout = signage.Beside
		if len(buttons) == maxButtons || pb.office.env.Forbids(beside) != nil {
			continue
		}
		name := pb.office.screenName(v)
		send := func() { pb.sender.send(beside, item.Ref(), phrase.T("editor.done.beside", "Name", name)) }
		buttons = append(buttons, pb.Button("beside:"+string(v.ID), phrase.T("editor.show_beside", "Name", name), send))
	}

	text := phrase.T("editor.only_queue")
	if len(buttons) > 0 {
		pb.Warning(pb.office.sentences(text, phrase.T("editor.beside_costs")), buttons...)
	} else if len(reached) > 0 {
		pb.Warning(pb.office.sentences(text, phrase.T("editor.ask_technician")))
	}
}

// groupsOf returns the list's groups that an item is in, the most urgent first. For example, a
// published item with a new draft is in two.
func (mo *monitor) groupsOf(i signage.Item) (on []group) {
	if i.Phase != signage.Submitted && mo.office.remarkAwaitsUser(i) {
		on = append(on, awaitingGroup)
	}
	if s, found := groupOfPhase[i.Phase]; found {
		on = append(on, s)
	}
	if mo.stale.reasons[i.ID] != notStale {
		on = append(on, overdueGroup)
	}

	switch {
	case i.Live == nil && len(on) > 0:
		return on
	case i.Live == nil || mo.isOver(i):
		return append(on, endedGroup)
	case i.Live.Schedule.From > mo.office.now:
		return append(on, scheduledGroup)
	}
	return append(on, liveGroup)
}

// isOver reports whether a published item has reached its end, or has no typed warning left.
func (mo *monitor) isOver(i signage.Item) bool {
	c := &i.Live.Content
	hasNoWarningLeft := c.Kind == signage.Warnings && c.Source == "" && len(c.Data.Warnings) == 0
	return mo.office.hasEnded(i, i.Live) || hasNoWarningLeft
}

// status returns the list's cell that says how far an item has come. It stands out if somebody must
// act.
func (mo *monitor) status(item listItem) page.Cell {
	// name ends a catalogue key. It is that of the item's first group, unless there is something
	// more exact to say.
	name, tone := string(item.groups[0]), page.Plain
	isTakenDown := item.Phase == signage.Withdrawn || item.Phase == signage.Deleted
	switch obstacle := mo.obstacle(item.Item); {
	case mo.fileChecker.lacksFile(item.Edition()) && item.groups[0] != endedGroup:
		name, tone = "no_file", page.Bad
	case item.isUnsaved:
		name, tone = "unsaved", page.Strong
	case isTakenDown && len(mo.lingersOn(item.Item)) > 0: // a screen that has lost contact may still show it
		name, tone = "lingers", page.Bad
	case isTakenDown:
		name, tone = string(item.Phase), page.Dim
	case item.Phase == signage.Published && obstacle != "":
		name, tone = obstacle, page.Bad
	case item.groups[0] == awaitingGroup || item.groups[0] == returnedGroup || item.groups[0] == overdueGroup:
		tone = page.Strong
	case item.groups[0] == endedGroup:
		tone = page.Dim
	}

	text := phrase.T("editor.status." + name)

	// The remaining steps refine the text: how many screens show a current item, whether only an
	// outage's pictures await approval, whether the web has no room for the item, and whether it is
	// cancelled.
	if name == string(liveGroup) {
		text, tone = mo.liveStatus(item.Item)
	}
	if name == string(awaitingGroup) && mo.office.onlyPicturesWait(item.Item) && len(mo.office.picturesAwaitingUser(item.Item)) == 0 {
		text = phrase.T("approval.words_status")
	}
	if name == string(liveGroup) && tone != page.Bad && mo.isLeftOut(item.Item) {
		text, tone = phrase.T("onweb.status_left_out"), page.Bad
	}

	cancelled := phrase.T("calloff.status")
	if item.HasCancelledDay(item.Live) {
		cancelled = mo.office.cancelledDayText("calloff.standing.status", item.Item)
	}
	if (item.IsCancelled(item.Live) || item.HasCancelledDay(item.Live)) && !mo.isOver(item.Item) {
		if item.Phase == signage.Published && tone == page.Plain {
			text, tone = cancelled, page.Strong
		} else { // the other status still needs somebody
			text = joinDetails(mo.office.localize(cancelled), mo.office.localize(text))
		}
	}

	return page.Cell{Text: text, Tone: tone, Order: int64(slices.Index(groups, item.groups[0]))}
}

// obstacle returns the name of the status that keeps a published item off all its screens before
// its time is over, or "".
func (mo *monitor) obstacle(i signage.Item) string {
	if i.Live == nil || mo.isOver(i) {
		return ""
	}

	first := slices.IndexFunc(mo.office.signage.Screens, func(v signage.Screen) bool {
		return v.Settings.Layout != signage.QueueAlone && i.Live.Audience.Includes(v)
	})
	if first < 0 && i.WebEdition() != nil { // it needs no screen
		return ""
	}
	if first < 0 {
		return "no_screen"
	}

	if c := &i.Live.Content; c.Kind == signage.Notice || len(c.Media) > 0 { // most items need no data, and asking is slow
		return ""
	}
	if mo.verdictAlone(i, mo.office.signage.Screens[first]) == signage.NoData {
		return "no_data"
	}
	return ""
}

// verdictAlone says whether a screen would show an item now if there were no others.
func (mo *monitor) verdictAlone(i signage.Item, v signage.Screen) signage.Verdict {
	only := signage.State{Items: []signage.Item{i}, Sources: mo.office.signage.Sources}
	return only.Why(mo.office.queryOn(v, mo.office.now)).Items[0].Verdict
}
