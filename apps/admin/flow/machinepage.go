package flow

import (
	"image"
	"slices"
	"strings"

	"okienko/internal/status/printerstate"
	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
	"okienko/office/queue"
)

// Order asks a program for an action, through the member that it reports to.
type Order struct {
	remote.Order
	Via machines.ID
}

// Ordered is the result of an Order. Why is empty on success, and otherwise a catalogue key.
type Ordered struct {
	Machine machines.ID
	Action  remote.Action
	Picture image.Image
	Why     string
}

// ChooseBackupFolder asks a member to make its backups in a folder, or in its own if that is empty.
type ChooseBackupFolder struct {
	Machine machines.ID
	Folder  string
}

// BackupFolderChosen is the result of ChooseBackupFolder. Why is as in Ordered.
type BackupFolderChosen struct{ Why string }

// screenshot is the last picture of the chosen machine's screen.
type screenshot struct {
	image image.Image
	at    queue.Moment
}

// The buttons of a machine's page. Those for orders are named after their actions.
const (
	inspectID      = "inspect"
	backupFolderID = "backup_folder"
)

func (m Model) inspecting() page.Page {
	one, _ := m.machine()
	actions := []screen.Item{
		m.orderButton(one, remote.Identify, "hand"), m.orderButton(one, remote.Picture, "screen"), m.orderButton(one, remote.Restart, "undo"),
	}
	switch {
	case one.Role == machines.Web: // it has no screen
		actions = slices.Delete(actions, 0, 2)
	case !isPublic(string(one.Role)):
		actions = slices.Delete(actions, 1, 2)
	}
	actions = slices.Concat(actions, m.kioskPINButton(one), m.placeButton(one))
	purpose, _ := m.purpose(one)
	p := page.Page{
		Title: phrase.Words(nameOf(one)), Under: purpose,
		Left:    []page.Block{{Kind: page.Facts, ID: "facts", Rows: m.allFacts(one)}},
		Right:   []page.Block{{Kind: page.Actions, Items: actions}},
		Buttons: []screen.Item{back()},
	}
	_, runs := m.reporter(one)
	switch _, why := m.allowed(screen.Item{}, machines.RenameMachine{}); {
	case !why.Empty():
		p.Right = append(p.Right, page.Block{Kind: page.Quiet, ID: "why", Text: why})
	case !runs:
		p.Right = append(p.Right, page.Block{Kind: page.Quiet, ID: "why", Text: phrase.T("admin.nothing_runs")})
	case m.shot.image != nil:
		taken := phrase.T("admin.picture_at", "Time", m.clock(m.shot.at))
		p.Right = append(p.Right, page.Block{Kind: page.Quiet, Text: taken}, page.Block{Kind: page.Photo, ID: "picture", Text: taken, Image: m.shot.image})
	}
	if one.Keeps && m.office.books {
		p.Left = append(p.Left, page.Block{Kind: page.Quiet, ID: "one_copy", Text: phrase.T("computers.one_copy")})
	}
	if one.Keeps {
		folder, _ := m.allowed(page.Button(backupFolderID, phrase.T("admin.do_backup_folder"), "save"), machines.RenameMachine{})
		p.Buttons = append(p.Buttons, folder)
	}
	return p
}

func (m Model) orderButton(one machines.Machine, a remote.Action, glyph string) screen.Item {
	b, _ := m.allowed(page.Button(string(a), phrase.T("admin.order."+string(a)), glyph), machines.RenameMachine{})
	if _, can := m.takesOrder(one, a); !can {
		b.Off = true
	}
	return b
}

// takesOrder returns the program that can carry out an action on a machine.
func (m Model) takesOrder(one machines.Machine, a remote.Action) (remote.Status, bool) {
	s, runs := m.reporter(one)
	switch a {
	case remote.Identify:
		return s, runs && isWindow(s)
	case remote.Picture:
		return s, runs && isPublic(s.Program)
	}
	return s, runs && !(s.Program == remote.Service && m.screenIsDark(one)) // a service cannot bring a window back
}

// allFacts returns what is known about a machine's health.
func (m Model) allFacts(one machines.Machine) []page.Row {
	state, warn := m.state(one)
	rows := []page.Row{{Text: phrase.T("admin.fact_state"), End: state, Warn: warn}}
	add := func(label string, value phrase.Text, warn bool) {
		if !value.Empty() {
			rows = append(rows, page.Row{Text: phrase.T(label), End: value, Warn: warn})
		}
	}
	c, _ := m.condition(one.ID)
	s, runs := m.reporter(one)
	if runs {
		c.Started = s.Started
	}
	if !c.Reachable { // only members measure themselves for the leader
		c.DiskFree, c.DiskWarning, c.ClockOff = s.DiskFree, s.DiskFree > 0 && s.DiskFree < DiskWarning, s.ClockOff
	}
	if c.Reachable || runs {
		add("admin.fact_up_since", m.dayAndTime(c.Started), false)
	}
	add("admin.fact_version", m.version(one), false)
	if c.Reachable || runs {
		rows = append(rows, m.clockAndDisk(c)...)
	}
	if s.Printer != "" {
		add("admin.fact_printer", phrase.T(printerstate.Condition(s.Printer).Key()), !m.printerTrouble(one).Empty())
	}
	if s.Sound != "" {
		add("admin.fact_sound", phrase.T("admin.sound."+string(s.Sound)), s.Sound != remote.SoundOK)
	}
	if dog, _ := m.program(one.ID, remote.Watchdog); dog.Crashes > 0 {
		add("admin.fact_crashes", phrase.Plural("admin.crashes", dog.Crashes), true)
	}
	add("admin.fact_address", phrase.Words(hosts(one.Addresses)), false)
	add("admin.fact_backups", phrase.Words(c.BackupFolder), c.BackupFails)
	return append(rows, m.placeFact(one)...)
}

func (m Model) dayAndTime(at queue.Moment) phrase.Text {
	if at == 0 {
		return phrase.Text{}
	}
	return phrase.Words(m.date(at) + ", " + m.clock(at))
}

func (m Model) inspectingDoes(id string) (Model, []Intent) {
	one, _ := m.machine()
	action := remote.Action(id)
	_, can := m.takesOrder(one, action)
	switch {
	case id == backID:
		return m.turn(overview), nil
	case id == kioskPINID:
		return m.giveKioskPIN(one)
	case id == standsID:
		return m.turn(standing), nil
	case id == backupFolderID:
		return m.turn(choosingFolder), nil
	case !can:
		return m, nil
	case action == remote.Restart && m.line.Text.Key != "admin.line_restart_sure":
		return m.say("admin.line_restart_sure"), nil
	}
	m.line = page.Line{Text: phrase.T("admin.line_running")}
	return m, []Intent{m.order(one, action)}
}

func (m Model) order(one machines.Machine, a remote.Action) Order {
	s, _ := m.takesOrder(one, a)
	return Order{remote.Order{Machine: one.ID, Program: s.Program, Action: a, Text: nameOf(one)}, s.Member}
}

func (m Model) ordered(o Ordered) Model {
	if one, _ := m.machine(); m.at != inspecting || one.ID != o.Machine {
		return m
	}
	switch {
	case o.Why != "":
		return m.say(o.Why)
	case o.Action == remote.Picture:
		m.shot, m.line = screenshot{o.Picture, m.now}, page.Line{}
	case o.Action == remote.Identify:
		m.line = page.Line{Text: phrase.T("admin.line_identified")}
	case o.Action == remote.Restart:
		m.shot, m.line = screenshot{}, page.Line{Text: phrase.T("admin.line_restarted")}
	}
	return m
}

func (m Model) choosingFolder() page.Page {
	one, _ := m.machine()
	c, _ := m.condition(one.ID)
	p := page.Page{
		Title: phrase.T("admin.title_backup_folder"), Under: phrase.Words(nameOf(one)),
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("admin.folder_lead")},
			{Kind: page.Body, Text: phrase.T("admin.folder_how")},
			{Kind: page.Field, ID: backupFolderID, Text: phrase.T("admin.field_folder"), Value: m.typed},
		},
		Buttons: []screen.Item{back(), onward("admin.do_back_up_there", "check")},
	}
	if c.BackupFolder != "" {
		p.Left = append(p.Left, page.Block{Kind: page.Quiet, Text: phrase.T("admin.folder_now", "Folder", c.BackupFolder)})
	}
	return p
}

func (m Model) choosingFolderDoes(id string) (Model, []Intent) {
	one, _ := m.machine()
	if id == backID {
		return m.turn(inspecting), nil
	}
	m.line = page.Line{Text: phrase.T("admin.line_running")}
	return m, []Intent{ChooseBackupFolder{one.ID, strings.Trim(m.typed, " \t\"'„”“")}} // Windows copies paths with quotes
}

func (m Model) backupFolderChosen(c BackupFolderChosen) Model {
	switch {
	case m.at != choosingFolder:
		return m
	case c.Why != "":
		return m.say(c.Why)
	}
	m = m.turn(inspecting)
	m.line = page.Line{Text: phrase.T("admin.line_backed_up")}
	return m
}
