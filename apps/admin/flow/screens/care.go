package screens

import (
	"image"
	"slices"
	"strconv"

	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Device is what the window knows about the computer of a screen. It is not in the log.
type Device struct {
	Name    string
	Runs    bool              // its window reports
	Status  remote.Status     // that report
	Heard   queue.Moment      // when it last did; zero if not since this window was opened
	Missed  bool              // it is silent, and should be lit
	Trouble phrase.Text       // of its programs
	Facts   func() []page.Row // about its health
	Takes   []remote.Action
}

// Order asks a screen's computer for an action. The result is Ordered.
type Order struct {
	Screen signage.ScreenID
	Action remote.Action
}

// Add asks for the pages that admit the computer of a new screen.
type Add struct{}

// Ordered is the result of an Order. Why is empty on success, and otherwise a catalogue key.
type Ordered struct {
	Order
	Picture image.Image
	Why     string
}

// screenshot is the last picture of the chosen screen.
type screenshot struct {
	image image.Image
	at    queue.Moment
}

// The controls of the first page. Other buttons are named after the page that they open, or after their order.
const (
	screensID = "screens"
	addID     = "add_screen"
)

func (m Model) homePage() page.Page {
	p := page.Page{
		Title: phrase.T("screens.title"),
		Buttons: []screen.Item{
			keyed(page.Button(string(sources), phrase.T("screens.title_sources"), "globe"), firstKey),
			keyed(page.Button(string(plays), phrase.T("plays.title"), "document"), secondKey),
			keyed(page.Button(string(pastAlerts), phrase.T("alert.title_past"), "clock"), thirdKey),
		},
	}
	if len(m.state.Screens) == 0 {
		p.Left = []page.Block{{Kind: page.Lead, Text: phrase.T("screens.none")}, m.addBlock()}
		return p
	}
	var rows, troubled []page.Row
	running := 0
	for _, s := range m.byUnit(m.state.Screens) {
		d := m.win.Device(s.ID)
		row := m.screenRow(s, d)
		if rows = append(rows, row); row.Warn {
			troubled = append(troubled, page.Row{Text: row.Text, End: row.Detail, Warn: true})
		}
		if d.Runs {
			running++
		}
	}
	for _, s := range m.state.Sources {
		if s.Failing != 0 {
			troubled = append(troubled, page.Row{Text: phrase.Words(s.Name), End: m.sourceState(s), Warn: true})
		}
	}
	p.Share = 0.62
	p.Left = []page.Block{{Kind: page.List, ID: screensID, Rows: rows}}
	p.Right = []page.Block{{Kind: page.Lead, ID: "running", Text: phrase.T("screens.running", "Some", strconv.Itoa(running), "All", strconv.Itoa(len(rows)))}}
	if len(troubled) > 0 {
		p.Right = append(p.Right, page.Block{Kind: page.Facts, ID: "troubled", Rows: troubled})
	}
	p.Right = append(p.Right, m.addBlock(), quiet(phrase.T("screens.pick_how")))
	return p
}

// addBlock offers to add a screen, or says who can.
func (m Model) addBlock() page.Block {
	if m.win.Forbids(machines.InviteMachine{}) != nil {
		return quiet(phrase.T("screens.add_who"))
	}
	return page.Block{Kind: page.Actions, Items: []screen.Item{page.Button(addID, phrase.T("screens.do_add"), "plus")}}
}

func (m Model) homeTakes(msg Msg) (Model, []Intent) {
	switch msg := msg.(type) {
	case page.Picked:
		if _, known := m.state.Screen(signage.ScreenID(msg.Row)); known {
			m.screen, m.shot = signage.ScreenID(msg.Row), screenshot{}
			return m.turn(oneScreen), nil
		}
	case page.Pressed:
		switch to := place(msg.ID); to {
		case plays:
			return m.turn(to).recount(), nil
		case sources, pastAlerts:
			return m.turn(to), nil
		case addID:
			return m, []Intent{Add{}}
		}
	}
	return m, nil
}

// byUnit returns screens in the order of their units.
func (m Model) byUnit(list []signage.Screen) []signage.Screen {
	units := m.units()
	return slices.SortedStableFunc(slices.Values(list), func(a, b signage.Screen) int {
		return slices.Index(units, a.Settings.Unit) - slices.Index(units, b.Settings.Unit)
	})
}

func (m Model) screenRow(s signage.Screen, d Device) page.Row {
	state, warn := m.screenState(s, d)
	return page.Row{ID: string(s.ID), Glyph: "screen", Text: phrase.Words(d.Name), Detail: state, Warn: warn, End: m.unitName(s.Settings.Unit)}
}

// screenState returns the most important thing about a screen, and whether somebody must act.
func (m Model) screenState(s signage.Screen, d Device) (_ phrase.Text, warn bool) {
	switch {
	case !m.win.Current:
		return phrase.T("screens.state_unknown"), false
	case !d.Runs && !s.IsLit(m.win.Now, m.win.Zone):
		return phrase.T("screens.state_off"), false
	case !d.Runs && d.Heard != 0:
		return phrase.T("screens.state_silent_since", "Time", m.when(d.Heard)), d.Missed
	case !d.Runs:
		return phrase.T("screens.state_silent"), d.Missed
	case d.Status.Broken != "":
		return phrase.T("screens.state_broken", "Title", d.Status.Broken), true
	case d.Status.FilesMissing > 0:
		return phrase.Plural("screens.state_files", d.Status.FilesMissing), true
	case !d.Trouble.Empty():
		return d.Trouble, true
	}
	return showing(d.Status), false
}

// showing says what a screen reports that it shows.
func showing(s remote.Status) phrase.Text {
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

func (m Model) screenPage() page.Page {
	s, _ := m.state.Screen(m.screen)
	d, why := m.win.Device(s.ID), m.forbidden(signage.SetScreen{Screen: s.ID, Settings: s.Settings})
	order := func(a remote.Action, glyph string) screen.Item {
		b := page.Button(string(a), phrase.T("admin.order."+string(a)), glyph)
		b.Off = !why.Empty() || !slices.Contains(d.Takes, a)
		return b
	}
	settings := keyed(page.Button(string(setting), phrase.T("screens.title_settings"), "sliders"), firstKey)
	settings.Off = !why.Empty()
	p := page.Page{
		Title: phrase.Words(d.Name), Under: m.unitName(s.Settings.Unit),
		Left: []page.Block{{Kind: page.Facts, ID: "facts", Rows: append(m.screenFacts(s, d), d.Facts()...)}},
		Right: []page.Block{{Kind: page.Actions, Items: []screen.Item{
			order(remote.Identify, "hand"), order(remote.Picture, "screen"), order(remote.Restart, "undo"),
		}}},
		Buttons: []screen.Item{back(), settings},
	}
	switch {
	case !why.Empty():
		p.Right = append(p.Right, quiet(why))
	case len(d.Takes) == 0:
		p.Right = append(p.Right, quiet(phrase.T("screens.silent_how")))
	case m.shot.image != nil:
		taken := phrase.T("admin.picture_at", "Time", m.when(m.shot.at))
		p.Right = append(p.Right, quiet(taken), page.Block{Kind: page.Photo, ID: "picture", Text: taken, Image: m.shot.image})
	}
	return p
}

func (m Model) screenFacts(s signage.Screen, d Device) []page.Row {
	state, warn := m.screenState(s, d)
	rows := []page.Row{{Text: phrase.T("admin.fact_state"), End: state, Warn: warn}}
	if warn && d.Runs {
		rows = append(rows, fact("screens.fact_now", showing(d.Status)))
	}
	if d.Status.Broken != "" {
		rows = append(rows, fact("screens.fact_remedy", phrase.T("screens.broken_how")))
	}
	if n := d.Status.FilesMissing; n > 0 {
		rows = append(rows, fact("screens.fact_files", phrase.T("screens.files_how", "Number", strconv.Itoa(n))))
	}
	return append(rows,
		fact("screens.field_layout", layoutName(s.Settings.Layout)),
		fact("screens.field_hours", phrase.Words(m.hoursInBrief(s.Settings))),
		fact("screens.fact_panel", phrase.Words(strconv.Itoa(s.Panel.Width)+" × "+strconv.Itoa(s.Panel.Height))),
	)
}

func (m Model) screenTakes(msg Msg) (Model, []Intent) {
	pressed, _ := msg.(page.Pressed)
	s, _ := m.state.Screen(m.screen)
	switch action := remote.Action(pressed.ID); {
	case pressed.ID == string(setting):
		m.settings = formOf(s.Settings)
		return m.turn(setting), nil
	case !slices.Contains(m.win.Device(s.ID).Takes, action):
		return m, nil
	case action == remote.Restart && m.asked != pressed.ID:
		return m.ask(pressed.ID, phrase.T("admin.line_restart_sure")), nil
	default:
		m.asked, m.line = "", page.Line{Text: phrase.T("admin.line_running")}
		return m, []Intent{Order{s.ID, action}}
	}
}

func (m Model) ordered(o Ordered) Model {
	switch {
	case m.shown() != oneScreen || m.screen != o.Screen:
	case o.Why != "":
		m.line = page.Warn(o.Why)
	case o.Action == remote.Picture:
		m.shot, m.line = screenshot{o.Picture, m.win.Now}, page.Line{}
	case o.Action == remote.Identify:
		m.line = page.Line{Text: phrase.T("admin.line_identified")}
	case o.Action == remote.Restart:
		m.shot, m.line = screenshot{}, page.Line{Text: phrase.T("admin.line_restarted")}
	}
	return m
}
