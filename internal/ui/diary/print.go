package diary

import (
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/printing"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/diaryprint"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// Printing a list takes two steps. beginList asks for the surnames to be decrypted, and stores
// the list as Model.pendingList. When the answer comes, printList builds the document and starts a
// print job. A slip, which is a resident's printed confirmation, is built by the appointment's
// card. Package printing tracks all these jobs.

// PrinterID is the button that opens the choice of this computer's printer.
const PrinterID = "diary/printer"

// listToPrint is the list of a day or of one contact, which is printed as soon as its surnames have been decrypted.
type listToPrint struct {
	tag   string // identifies the awaited request; empty if there is none
	day   calendar.Date
	scope scope
	found []booking.ID // the appointments of one contact, in place of day and scope
}

func (list listToPrint) subject() printing.Subject {
	if list.found != nil {
		return printing.Subject{FirstFound: list.found[0]}
	}
	return printing.Subject{Day: list.day, Scope: string(list.scope)}
}

// entries returns the rows to print. names holds the surnames, and may be nil.
func (list listToPrint) entries(s session.Session, names map[booking.ID]string) (all []diaryprint.DayListRow) {
	if list.found != nil {
		for _, id := range list.found {
			if b, exists := s.Bookings.Booking(id); exists {
				all = append(all, diaryprint.DayListRow{Booking: b, Surname: names[id]})
			}
		}
		return all
	}

	for _, seat := range s.Bookings.SeatsAt(&s.Office.Plan, list.day, s.Now) {
		if !seat.Withdrawn && list.scope.has(s, seat.Booking) {
			all = append(all, diaryprint.DayListRow{Booking: seat.Booking, Desk: seat.Desk, Surname: names[seat.ID]})
		}
	}
	return all
}

// ofOneContact returns the listed appointments if they were found by a telephone number or a mail
// address. It returns nil for a surname, which strangers may share.
func (c *content) ofOneContact() []booking.ID {
	if q := c.query.parsed; q.Phone == "" && q.Mail == "" {
		return nil
	}

	var ids []booking.ID
	for _, seat := range c.seats {
		ids = append(ids, seat.ID)
	}
	return ids
}

// Print prints the appointments that were found for one contact, or else the whole of the chosen day.
func (m *Model) Print(s session.Session) []Intent {
	if found := m.content(s).ofOneContact(); found != nil {
		return m.beginList(s, listToPrint{found: found})
	}
	return m.beginList(s, listToPrint{day: m.Day(s), scope: m.content(s).key.scope})
}

// beginList asks for a list's surnames anew, so that the history records the print. While the office
// cannot be reached, the list is printed without surnames, since that is when paper is needed most.
func (m *Model) beginList(s session.Session, list listToPrint) []Intent {
	if m.pendingList.tag != "" || m.printJobs.IsInProgress(list.subject()) {
		return nil
	}

	m.pendingList = list
	entries := m.pendingList.entries(s, nil)
	var ids []booking.ID
	for _, e := range entries {
		if mayOpen(s, e.Booking) {
			ids = append(ids, e.Booking.ID)
		}
	}

	switch {
	case len(entries) == 0:
		m.line = page.Warn("diary.nothing_to_print")
		return nil
	case ids == nil || !s.IsConnected: // no surname can be read
		return m.printList(s, nil)
	}

	m.pendingList.tag = m.newTag()
	return []Intent{session.OpenNames{Tag: m.pendingList.tag, Bookings: ids, ToPrint: true}}
}

// printList prints the pending list with the given surnames, which may be nil.
func (m *Model) printList(s session.Session, names map[booking.ID]string) []Intent {
	pending := m.pendingList
	m.pendingList = listToPrint{}

	lacksNames := false
	entries := pending.entries(s, names)
	for _, e := range entries {
		isNameMissing := e.Booking.Contact.HasName && e.Surname == ""
		if isNameMissing && mayOpen(s, e.Booking) {
			lacksNames = true
		}
	}

	list := pending.document(s, entries)
	return []Intent{session.PrintDay{Tag: m.printJobs.Begin(pending.subject(), lacksNames), List: list}}
}

// document returns the list as it is printed.
func (list listToPrint) document(s session.Session, entries []diaryprint.DayListRow) diaryprint.Document {
	if list.found != nil {
		local := func(at queue.Moment) time.Time { return at.Time().In(s.Location(at)) }
		return diaryprint.ContactList(s.Office, entries, s.Lang, local, s.Now)
	}

	department, _ := list.scope.department(s) // zero if the list is of several departments
	// DayList shows every time with the UTC offset of printedAt. A list printed on Friday for a Monday after the clocks change
	// would be an hour off. So printedAt is what the clock reads now, but with the offset of the listed day.
	noon, _ := s.Bookings.Zone.Moment(list.day, 12*60)
	today := s.Today()
	minute := int(s.Bookings.Zone.TimeOfDay(s.Now))
	printedAt := time.Date(today.Year, today.Month, today.Day, 0, minute, 0, 0, s.Location(noon))
	return diaryprint.DayList(s.Office, list.day, department.Name.In(s.Lang), entries, s.Lang, printedAt)
}

// trackSlips registers each request to print a slip among a card's intents as a print job, so that
// its result is shown even after the card has closed. It drops a request for a slip that is being
// printed already.
func (m *Model) trackSlips(s session.Session, intents []Intent) (all []Intent) {
	for _, intent := range intents {
		slip, isSlip := intent.(session.PrintSlip)
		if !isSlip {
			all = append(all, intent)
			continue
		}

		b, _ := s.Bookings.Booking(slip.Booking)
		subject := printing.Subject{Booking: b.ID, At: b.At}
		if !m.printJobs.IsInProgress(subject) {
			slip.Tag = m.printJobs.Begin(subject, false /* lacksNames */)
			all = append(all, slip)
		}
	}
	return all
}

// onPrinterAnswer passes an answer to the print jobs. If a job was waiting for the choice of a
// printer, its document is made again, with the rights of the person who has chosen.
func (m *Model) onPrinterAnswer(s session.Session, a session.Answer) []Intent {
	// again is what was waiting for a printer: a slip, a list, or zero for nothing.
	intents, again := m.printJobs.OnAnswer(s, a)
	switch {
	case !m.isShown: // nothing is printed again once the clerk has left the diary
	case again.IsSlip():
		return m.printSlipAgain(s, again.Booking)
	case again == printing.Subject{}: // nothing was waiting
	case slices.Contains(m.content(s).ofOneContact(), again.FirstFound):
		return m.Print(s)
	case !again.Day.IsZero() && scope(again.Scope) == m.scope:
		return m.beginList(s, listToPrint{day: again.Day, scope: m.scope})
	default: // the list was of a department or a contact that is no longer shown
		m.line = page.Warn("printing.not_printed")
	}
	return intents
}

// printSlipAgain prints from the appointment's card, which knows whether the slip would still be right.
func (m *Model) printSlipAgain(s session.Session, id booking.ID) []Intent {
	intents := m.Open(s, id)
	if m.Card.Booking() != id { // another card has unsaved work
		return intents
	}
	return append(intents, m.updateCard(s, card.Print)...)
}

// PrintStatus returns the message about print jobs that the window shows while the diary is hidden.
func (m Model) PrintStatus(s session.Session) page.StatusLine { return m.printJobs.BackgroundStatus(s) }

// addPrinting adds the notes and the status of the print jobs. While a card is open the notes
// appear on the card instead, since a small window then hides the diary. Their buttons are still
// bound here.
func (pb *pageBuilder) addPrinting() {
	before := len(pb.page.Left)
	pb.printJobs.AddNotes(pb.Builder, pb.s, func(intents []Intent) { pb.intents = intents })
	if pb.Card.IsOpen() {
		pb.page.Left = pb.page.Left[:before]
	}

	switch {
	case !pb.page.Line.Text.Empty(): // the diary's own message stays
	case pb.pendingList.tag != "":
		pb.page.Line.Text = phrase.T("diary.printing")
	case !pb.HasSidePanel(): // otherwise the card shows the status
		pb.page.Line = pb.printJobs.StatusLine(pb.s, "" /* card */)
	}
}

// withPrinting returns a card's page with the notes and the status of the print jobs added.
func (m Model) withPrinting(s session.Session, p page.Page) page.Page {
	var notes page.Page

	// This page is only drawn. addPrinting handles the presses of the notes' buttons, so no
	// function for their requests is passed.
	m.printJobs.AddNotes(builder.New(&notes), s, nil)
	p.Left = slices.Concat(notes.Left, p.Left)
	if p.Line.Text.Empty() && !m.Card.IsNew() {
		p.Line = m.printJobs.StatusLine(s, m.Card.Booking())
	}
	return p
}
