package diary

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// The controls of the diary.
const (
	GridID    = "diary/grid"
	SearchID  = "diary/search"
	ScopeID   = "diary/scope"
	EarlierID = "diary/earlier"
	LaterID   = "diary/later"
	TodayID   = "diary/today"
	WeekID    = "diary/week" // switches between the week and a list
	RemarksID = "diary/remarks"
	PrintID   = "diary/print"
	BlockID   = "diary/block"
	NewID     = "diary/new"
	CallsID   = "diary/calls"
	TickID    = "diary/tick"
	DismissID = "diary/dismiss"

	toolbarID = "diary/toolbar"
)

// pageBuilder builds a page and binds each control to what it does to the model. The same code
// serves to draw the page and, with Dispatch, to handle input.
type pageBuilder struct {
	*Model
	*builder.Builder
	page    page.Page
	s       session.Session
	intents []Intent // set by the control that handles the input
}

func (m *Model) newPage(s session.Session) *pageBuilder {
	pb := &pageBuilder{Model: m, s: s, page: page.Page{Lang: s.Lang}}
	pb.Builder = builder.New(&pb.page)
	return pb
}

// Page returns the main page of the diary. It binds no keys: the host calls methods such as
// [Model.Enter] for its own keys.
func (m Model) Page(s session.Session) page.Page {
	pb := m.newPage(s)
	pb.diaryPage()
	return pb.page
}

func (pb *pageBuilder) diaryPage() {
	c := pb.content(pb.s)
	pb.page.Name = "diary"
	pb.page.Title = c.title
	pb.page.Focus = SearchID
	if !pb.block.isOpen() && !pb.erasure.isOpen { // an open form shows the message itself
		pb.page.Line = pb.line
	}

	switch {
	case pb.s.AwaitsUpgrade(): // the empty list says so, and only a code finds an appointment
		pb.page.Title = phrase.T("diary.tab")
		pb.Add(page.Block{Kind: page.Toolbar, ID: toolbarID, Text: pb.page.Title})
		pb.addSearch(c)
	case c.key.isCallListShown:
		pb.page.Name = "diary-calls"
		pb.page.Focus = GridID
		pb.addCallsToolbar(c)
	default:
		pb.addToolbar(c)
		pb.addSearch(c)
		pb.addCallsNote(c)
		pb.addErasureNote()
	}

	pb.addHoldersNote()
	pb.addPrinting()
	pb.addGrid(c)
	if c.key.isCallListShown {
		pb.addTick(c)
	}
	pb.addEraseButton(c)
}

func (pb *pageBuilder) addToolbar(c *content) {
	var items []screen.Item
	add := func(id, label, glyph string, do func()) {
		items = append(items, pb.Bind(page.Button(id, phrase.T(label), glyph), do))
	}

	s := pb.s
	day := c.query.day
	earlier, later, step := "diary.week_before", "diary.week_after", daysPerWeek
	if c.isCardDay() {
		earlier, later, step = "diary.day_before", "diary.day_after", 1
	}
	add(EarlierID, earlier, page.PreviousGlyph, func() { pb.lookAt(s, day.AddDays(-step)) })
	add(LaterID, later, page.NextGlyph, func() { pb.lookAt(s, day.AddDays(step)) })
	add(PrinterID, "printing.printer", "", func() { pb.intents = pb.printJobs.OpenPrinterDialog() })
	// A note leads to the list of residents to ring, but only until all are ticked off as told. This button then takes over,
	// so that the clerk can still undo a wrong tick.
	if len(c.calls) > 0 && len(pendingBookings(c.calls)) == 0 {
		items = append(items, pb.callsButton(c.callsTitle()))
	}
	add(TodayID, "appointments.today", "", func() { pb.lookAt(s, s.Today()) })
	printList := func() { pb.intents = pb.Print(s) }
	isOfOneContact := c.ofOneContact() != nil
	if !isOfOneContact {
		add(PrintID, "diary.print", "", printList)
	}
	if c.canBlock {
		add(BlockID, "diary.block", "", func() { pb.intents = pb.newBlock(s, day) })
	}
	if c.canBook {
		add(NewID, "agenda.new", "", func() { pb.intents = pb.Book(s) })
	}
	if isOfOneContact { // as the last button, it stays in sight when the others move into the menu
		add(PrintID, "diary.print_found", "", printList)
	}
	pb.Add(page.Block{Kind: page.Toolbar, ID: toolbarID, Text: c.title, Items: items})

	if len(c.scopes) > 0 && !c.isCardDay() {
		dropDown := page.Block{
			Kind:       page.Select,
			ID:         ScopeID,
			Text:       phrase.T("diary.department"),
			Rows:       c.scopes,
			Inline:     true,
			HidesLabel: true,
		}
		pb.Rows(dropDown, func(i int) {
			// A row's ID is "=" and its scope.
			pb.scope = scope(strings.TrimPrefix(c.scopes[i].ID, "="))
			pb.tableScope = nil
			pb.selected = ""
		})
	}
}

func (pb *pageBuilder) addSearch(c *content) {
	label := phrase.T("diary.find")
	switch {
	case pb.s.AwaitsUpgrade():
		label = phrase.T("appointments.code")
	case c.hasNames:
		label = phrase.T("diary.find_names")
	}

	field := pb.Field(SearchID, label, pb.text, func(text string) { pb.intents = pb.Search(pb.s, text) })
	field.Empty = label
	field.Inline = true
	field.Steps = true
	field.HidesLabel = true
	field.KeepsTextOnFocus = true
	pb.On(SearchID, func(by page.Stepped) { pb.step(pb.s, by.By) })
}

// addGrid adds the week and the list. It marks the selection on copies, since the content is cached.
func (pb *pageBuilder) addGrid(c *content) {
	s := pb.s
	grid := pb.Add(page.Block{
		Kind:    page.Diary,
		ID:      GridID,
		Diary:   slices.Clone(c.days),
		Today:   s.Today().String(),
		Columns: c.columns(),
		Text:    c.heading,
		Rows:    slices.Clone(c.rows),
		Empty:   c.empty,
		On:      pb.asList && !c.isCardDay() || c.needsList(),
	})
	if c.days != nil && !c.isCardDay() {
		grid.Items = append([]screen.Item{pb.listSwitch(c, grid.On)}, pb.remarkButtons(c)...)
	}

	if visit := pb.Card.Visit(s); visit.IsUnsaved {
		markUnsavedTime(s, c, grid, visit)
	} else if i := c.index(pb.selected); i >= 0 {
		grid.Rows[i].On = true
		for n, d := range c.days {
			if i := boxIndex(d, pb.selected); i >= 0 {
				grid.Diary[n].Boxes = slices.Clone(d.Boxes)
				grid.Diary[n].Boxes[i].On = true
			}
		}
	}

	pb.On(GridID, func(by page.Stepped) { pb.step(s, by.By) })
	pb.On(GridID, func(p page.Picked) {
		department, isDepartment := c.departmentOfRow(p.Row)
		switch {
		case isDepartment:
			pb.scope = scopeOf(s, department)
			pb.selected = ""
		case pb.isCallListShown && p.Row != pb.selected && !pb.HasSidePanel(): // the first click only selects, which shows the row's tick box
			pb.selected = p.Row
		default:
			pb.intents = pb.openRow(s, p.Row)
		}
	})
	pb.On(GridID, func(p page.PickedDay) {
		if date, err := calendar.ParseDate(p.Date); err == nil {
			pb.revealSelection(s)
			pb.lookAt(s, date)
		}
		if department, isCell := c.departmentOfRow(p.Department); isCell {
			pb.listDepartment(s, department)
		}
	})
	pb.On(GridID, pb.bookAt)
}

// listSwitch returns the button that switches between the week and the list. Switching to the week
// also ends a search within the day.
func (pb *pageBuilder) listSwitch(c *content, isList bool) screen.Item {
	if !isList {
		return pb.Button(WeekID, phrase.T("diary.as_list"), func() { pb.asList = true })
	}
	return pb.Button(WeekID, phrase.T("diary.as_week"), func() {
		pb.asList = false
		if pb.tableScope != nil {
			pb.scope = *pb.tableScope
			pb.tableScope = nil
		}
		if c.needsList() {
			pb.showDay(pb.s, c.query.day)
		}
	})
}

// bookAt handles a click on time without an appointment. It passes the time to a card whose time is
// being chosen, or else begins a new appointment then. A click in the past only chooses the day.
func (pb *pageBuilder) bookAt(p page.PickedTime) {
	s := pb.s
	date, err := calendar.ParseDate(p.Date)
	if err != nil {
		return
	}

	switch at, exists := s.Bookings.Zone.Moment(date, calendar.TimeOfDay(p.Minute)); {
	case !exists || at < s.Now:
		pb.lookAt(s, date)
	case pb.Card.ChoosesTime():
		pb.intents = pb.updateCard(s, card.Clicked{At: at})
	default:
		shown, _ := pb.content(s).key.scope.department(s) // zero if the diary shows several
		start := card.Prefill{Service: pb.firstFreeService(s, p.Department, date), Department: shown.ID, Date: date, At: at, IsApproximate: true}
		pb.showDay(s, date)
		pb.intents = pb.BookFrom(s, start)
	}
}

// whyNoBooking returns why the viewer can book nothing at all, or an empty text if she can book
// something.
func whyNoBooking(s session.Session) phrase.Text {
	isBookable := func(v plan.Service) bool { return s.MayBook(v.ID) }
	switch {
	case s.AwaitsUpgrade():
		return phrase.T("diary.awaits_upgrade")
	case !slices.ContainsFunc(s.Office.Plan.Services, isBookable):
		return phrase.T("agenda.forbidden")
	}
	return phrase.Text{}
}
