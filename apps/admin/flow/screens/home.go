package screens

import (
	"image"
	"slices"
	"strconv"

	"okienko/apps/admin/flow/builder"
	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/tableform"
	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/office/signage"
)

// addScreen asks for the pages that admit the computer of a new screen.
var addScreen = section.Open{Entry: section.Computers, Item: "add:hall"}

// screenshot is the last picture of a screen.
type screenshot struct {
	screen signage.ScreenID
	image  image.Image
	at     queue.Moment
}

func (pb *pageBuilder) homePage() {
	key, _ := pb.firstKeys()
	for _, to := range []struct {
		place
		key string
	}{{sourcesPlace, key}, {playsPlace, secondKey}, {alertsPlace, thirdKey}} {
		if pb.offers(to.place) {
			pb.HeaderButton(pb.Button(string(to.place), title(to.place), func() { pb.open(to.place) }), to.key)
		}
	}
	empty := phrase.T("screens.add_who")
	if pb.win.Forbids(machines.InviteMachine{}) == nil {
		empty = phrase.T("screens.none")
		pb.HeaderButton(pb.Button("add_screen", phrase.T("screens.do_add"), func() { pb.request(addScreen) }), "")
	}
	all, running := pb.sortedByUnit(pb.state.Screens), 0
	chosen := selectedIndex(all, func(v signage.Screen) bool { return v.ID == pb.screen })
	rows := builder.Map(all, func(v signage.Screen) page.Row {
		d := pb.display(v.ID)
		if d.Runs {
			running++
		}
		return page.Row{
			ID: string(v.ID), Text: phrase.Words(d.Name), On: v.ID == all[chosen].ID,
			Cells: []page.Cell{stateCell(pb.screenState(v, d)), {Text: pb.unitName(v.Settings.Unit)}},
		}
	})
	table := pb.Table("screens", rows, func(i int) { pb.chooseScreen(all[i].ID) }, "plays.head_screen", "screens.head_state", "screens.field_unit")
	table.Empty, table.Filter = empty, len(all) > maxUnfilteredRows
	table.Columns[2].Extra = true
	if len(all) == 0 {
		return
	}
	pb.Page.Share, pb.Page.Focus = 0.6, "screens"
	if pb.win.Current {
		pb.Page.Subtitle = phrase.T("screens.running", "Some", strconv.Itoa(running), "All", strconv.Itoa(len(all)))
	}
	pb.PressOnOpen("screens", string(settingsPlace))
	pb.UseRightColumn()
	table.Items = pb.screenDetails(all[chosen])
	if pb.isPicked {
		pb.Escape(pb.back)
	}
}

// offers reports whether this computer has a page. An editor's gets no plays, and has no say in alerts.
func (m *Model) offers(p place) bool { return !m.win.OnlyEdits || p != playsPlace && p != alertsPlace }

// maxUnfilteredRows is the number of rows that need no filter.
const maxUnfilteredRows = 12

func (m *Model) isUnconfirmed(v signage.Source) bool { return tableform.Unconfirmed(v, m.state.Items) }

func (m *Model) chooseScreen(id signage.ScreenID) { m.screen, m.isPicked = id, true }

// sortedByUnit returns screens in the order of their units.
func (m *Model) sortedByUnit(list []signage.Screen) []signage.Screen {
	units := m.units()
	return slices.SortedStableFunc(slices.Values(list), func(a, b signage.Screen) int {
		return slices.Index(units, a.Settings.Unit) - slices.Index(units, b.Settings.Unit)
	})
}

// screenState returns the most important thing about a screen, and whether somebody must act.
func (m *Model) screenState(s signage.Screen, d computers.Display) (_ phrase.Text, warn bool) {
	switch {
	case !m.win.Current:
		return phrase.T("screens.state_unknown"), false
	case !d.Runs && !(signage.Query{Screen: s, At: m.win.Now, Zone: m.win.Zone, Holidays: m.plan.Hours.Holidays}).IsLit():
		return phrase.T("screens.state_off"), false
	case !d.Runs && d.Heard != 0:
		return phrase.T("screens.state_silent_since", "Time", m.momentText(d.Heard)), d.Missed
	case !d.Runs:
		return phrase.T("screens.state_silent"), d.Missed
	case d.Status.Broken != "":
		return phrase.T("screens.state_broken", "Title", d.Status.Broken), true
	case d.Status.FilesMissing > 0:
		return phrase.Plural("screens.state_files", d.Status.FilesMissing), true
	case !d.Trouble.Empty():
		return d.Trouble, true
	}
	return showingText(d.Status), false
}

// showingText says what a screen reports that it shows.
func showingText(s remote.Status) phrase.Text {
	switch s.Reason {
	case signage.Emergency, signage.Call, signage.Dark, signage.QueueOnly, signage.Nothing:
		return phrase.T("screens.shows." + string(s.Reason))
	case "":
		return phrase.T("screens.state_runs")
	}
	if s.Showing == "" {
		return phrase.T("screens.shows_unnamed")
	}
	return phrase.T("screens.shows_item", "Title", s.Showing)
}

// screenDetails shows the selected screen, and returns what can be done to it.
func (pb *pageBuilder) screenDetails(v signage.Screen) []screen.Item {
	d, why := pb.display(v.ID), pb.refusalText(signage.SetScreen{Screen: v.ID, Settings: v.Settings})
	pb.Heading(phrase.Words(d.Name))
	actions := []remote.Action{remote.Identify, remote.Picture, remote.Restart}
	onlyViews := !why.Empty() && pb.win.Forbids(signage.OrderRound{Screen: v.ID}) == nil // a publisher, who is no technician
	if onlyViews {
		actions, why = []remote.Action{remote.Picture}, phrase.Text{}
	}
	orders := builder.Map(actions, func(a remote.Action) screen.Item {
		b := pb.buttonUnless(why, string(a), "admin.order."+string(a), func() { pb.sendOrder(pb.outside.Computers.OrderFor(v.ID, a)) })
		b.Off = b.Off || !slices.Contains(d.Takes, a)
		return b
	})
	pb.Actions("orders", orders...)
	if len(d.Takes) == 0 {
		pb.SmallPrint(phrase.T("screens.silent_how"))
	} else if pb.screenshot.screen == v.ID {
		taken := phrase.T("admin.picture_at", "Time", pb.momentText(pb.screenshot.at))
		pb.Add(page.Block{Kind: page.Photo, ID: "picture", Text: taken, Image: pb.screenshot.image, Whole: true})
		pb.SmallPrint(taken)
	}
	pb.screenFacts(v, d)
	if onlyViews {
		return orders
	}
	pb.SmallPrint(why)
	_, key := pb.firstKeys()
	pb.FooterButton(pb.buttonUnless(why, string(settingsPlace), "screens.do_settings", func() { pb.openSettings(v) }), key)
	return slices.Concat(pb.Page.Buttons, orders)
}

func (m *Model) openSettings(v signage.Screen) {
	m.screen, m.settings = v.ID, formOf(v.Settings)
	m.nav.Open(settingsPlace)
}

func (pb *pageBuilder) screenFacts(v signage.Screen, d computers.Display) {
	state, warn := pb.screenState(v, d)
	pb.Facts(page.Row{Text: phrase.T("screens.head_state"), End: state, Warn: warn})
	if warn && d.Runs {
		pb.Fact("screens.fact_now", showingText(d.Status))
	}
	if d.Status.Broken != "" {
		pb.Fact("screens.fact_remedy", phrase.T("screens.broken_how"))
	}
	if n := d.Status.FilesMissing; n > 0 {
		pb.Fact("screens.fact_files", phrase.T("screens.files_how", "Number", strconv.Itoa(n)))
	}
	pb.Fact("screens.field_layout", layoutName(v.Settings.Layout))
	pb.Fact("screens.field_hours", phrase.Words(pb.hoursInBrief(v.Settings)))
	pb.Fact("screens.fact_panel", phrase.Words(strconv.Itoa(v.Panel.Width)+" × "+strconv.Itoa(v.Panel.Height)))
	pb.Facts(d.Facts()...)
}

func (m *Model) sendOrder(o computers.Order) {
	if o.Action != remote.Restart || m.confirm(string(o.Action), phrase.T("screens.line_restart_sure")) {
		m.pendingOrder = o.Order
		m.nav.Inform(phrase.T("sending.running"))
		m.request(o)
	}
}

func (m *Model) onOrdered(o computers.Ordered) {
	if o.Machine != m.pendingOrder.Machine || o.Action != m.pendingOrder.Action {
		return
	}
	switch m.pendingOrder = (remote.Order{}); {
	case o.Why != "":
		m.nav.Warn(phrase.T(o.Why))
	case o.Action == remote.Picture:
		m.screenshot = screenshot{signage.ScreenID(o.Machine), o.Picture, m.win.Now}
		m.nav.Clear()
	default:
		m.screenshot = screenshot{}
		m.nav.Inform(phrase.T("screens.ordered." + string(o.Action)))
	}
}
