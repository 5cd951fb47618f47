package appointments

import (
	"crypto/sha256"
	"encoding/base32"
	"fmt"
	"slices"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
	"okienko/office/queue"
)

// The diary itself is package ui/diary, which the desk uses too. This file gives it the office's
// state, places it on the page, and binds Management's keys to it.

// diaryShare is the diary's part of the width beside a card.
const diaryShare = 0.6

// onOfficeUpdate copies what the diary needs of the office's state.
func (m *Model) onOfficeUpdate(update feed.Update) {
	if update.State == nil {
		return
	}
	q := &update.State.Queue
	bookings := m.bookings.Updated(update.State)
	m.bookings = &bookings
	m.usesPINs = update.State.People.Protected(&q.Plan)

	m.office = &queue.State{
		Now:        q.Now,
		Plan:       q.Plan,
		Previous:   q.Previous,
		Day:        q.Day,
		Stops:      slices.Clone(q.Stops),
		Evacuation: q.Evacuation,
		Level:      bookings.Level,
	}
	m.office.Day.Hours = slices.Clone(q.Day.Hours)
	m.office.Index()
}

// session returns what the diary needs to know of the office and the user. It includes the token
// for a new appointment, which must be unguessable. The token is a hash of the secret seed and the
// count of inputs, so that Update needs no randomness.
func (m *Model) session(w section.Env) session.Session {
	const tokenLength = 26 // as long as the result of crypto/rand.Text
	sum := sha256.Sum256(fmt.Append(nil, m.seed, "/", m.inputs))
	token := booking.Token(base32.StdEncoding.EncodeToString(sum[:])[:tokenLength])
	return session.Session{
		Office:      m.office,
		Bookings:    m.bookings,
		Viewer:      booking.Viewer{NoPINs: !m.usesPINs, Person: w.User},
		Forbids:     w.Forbids,
		Now:         w.Now,
		Lang:        w.Lang,
		IsConnected: w.IsConnected,
		NewToken:    token,
	}
}

// PeopleToCall returns the appointments whose holders the user still has to phone.
func (m Model) PeopleToCall(w section.Env) []booking.Booking { return diary.PendingCalls(m.session(w)) }

// PrintWarning returns why a list or a slip was not printed. It is empty while the diary is shown,
// since the diary says so itself.
func (m Model) PrintWarning(w section.Env) phrase.Text {
	isInSight := w.NavItem == section.Appointments && m.list == inDiary
	if status := m.diary.PrintStatus(m.session(w)); status.Severity == page.Warning && !isInSight {
		return status.Text
	}
	return phrase.Text{}
}

// Stranded returns the appointments whose holders would come in vain: they have lost their time,
// have not been told, and are not on the list of people to call.
func (m Model) Stranded(w section.Env) []booking.Booking {
	list := m.calendar.VisibleTo(w.User, m.calendar.Stranded(w.Now))
	if len(list) == 0 {
		return nil
	}

	isToCall := map[booking.ID]bool{}
	for _, b := range m.PeopleToCall(w) {
		isToCall[b.ID] = true
	}
	return slices.DeleteFunc(list, func(b booking.Booking) bool {
		latest, _ := m.bookings.Booking(b.ID)
		return isToCall[b.ID] || latest.Rung || m.bookings.Notified[b.ID] // Rung: told by telephone; Notified: told by mail or SMS
	})
}

// diaryPage puts the diary on the left, and its open side panel on the right. The view moves the
// focus only when a page's name changes, so the name includes a counter that rises whenever the
// focus must move.
func (pb *pageBuilder) diaryPage() {
	s := pb.session(pb.env)
	diaryPart := pb.diary.Page(s)
	pb.Page = page.Page{
		Name:  fmt.Sprintf("appointments-%s-%d", diaryPart.Name, pb.findCount),
		Focus: diaryPart.Focus,
		Left:  diaryPart.Left,
		Line:  diaryPart.Line,
	}

	side, isOpen := pb.diary.SidePanel(s)
	back := func() { pb.diary.Escape(s) }
	if isOpen {
		pb.Page.Name = fmt.Sprintf("appointments-%s-%d", side.Name, pb.diary.SidePanelFocusSeq())
		pb.Page.LeftShare = diaryShare
		pb.Page.Focus = side.Focus
		pb.Page.Buttons = side.Buttons
		switch {
		case pb.diary.Card.ShowsCode(): // the day's table would take the Enter that closes the card
			pb.Page.Focus = card.AcceptID
		case side.Focus == "":
			pb.Page.Focus = diary.GridID
		}
		if diaryPart.Line.Text.Empty() {
			pb.Page.Line = side.Line
		}

		pb.UseRightColumn()
		pb.Add(page.Block{
			Kind:  page.Toolbar,
			ID:    "side",
			Text:  side.Title,
			Items: []screen.Item{pb.Button("close", phrase.T("agenda.close"), back)},
		})
		pb.SmallPrint(side.Subtitle)
		pb.AddAll(side.Left...)
	}

	if isOpen || pb.diary.ShowsCalls() {
		pb.OnEscape(back)
	}
	if b, waits := pb.diary.LateBooking(s); waits {
		pb.UseColumn(&pb.Page.Top)
		open := pb.Button("late", phrase.T("agenda.open"), func() { pb.addIntents(pb.diary.Open(s, b.ID)) })
		pb.Warning(phrase.T("agenda.booked_late", "Code", phrase.Code(b.Code)), open)
	}
	if !isOpen {
		pb.addUnreachableNote(s)
	}
	pb.addDiaryKeys(s, strings.HasSuffix(side.Name, "/cancel"))
}

// addUnreachableNote warns of residents who are missing from the list of people to call because they
// left no contact. The sidebar's badge counts them too.
func (pb *pageBuilder) addUnreachableNote(s session.Session) {
	untold := slices.DeleteFunc(pb.Stranded(pb.env), func(b booking.Booking) bool { return !session.IsWithdrawnAndUnreachable(b) })
	if len(untold) == 0 {
		return
	}
	pb.UseColumn(&pb.Page.Top)
	open := pb.Button("untold", phrase.T("agenda.open"), func() { pb.addIntents(pb.diary.Open(s, untold[0].ID)) })
	pb.Warning(phrase.Plural("displaced.untold", len(untold)), open)
}

// addDiaryKeys binds the diary's keyboard shortcuts. The keys for moving and cancelling begin the
// action, and confirm it when pressed again.
func (pb *pageBuilder) addDiaryKeys(s session.Session, isCancelling bool) {
	bind := func(id, label, key string, do func()) {
		pb.Page.Keys = append(pb.Page.Keys, builder.WithKey(pb.Button(id, phrase.T(label), do), key))
	}

	if pb.inSearch && pb.diary.Card.HasChanges() { // Enter is meant for the search, and must not save the card
		for i, it := range pb.Page.Buttons {
			if it.Value == page.ForwardKey {
				pb.Page.Buttons[i].Value, pb.Page.Buttons[i].Primary = "", false
			}
		}
		bind("enter", "page.filter", page.ForwardKey, func() {
			pb.inSearch = true // onInput has just cleared this, but the user is still in the field
			pb.addIntents(pb.diary.Search(s, pb.diary.SearchText()))
		})
	}

	if _, isBound := pb.Page.ButtonForKey(page.ForwardKey); !isBound {
		bind("enter", "agenda.open", page.ForwardKey, func() { pb.addIntents(pb.diary.Enter(s)) })
	}

	bind("find", "page.filter", "Ctrl+F", func() {
		pb.findCount++
		pb.addIntents(pb.diary.Search(s, pb.diary.SearchText()))
	})

	bind("contacts", "appointments.do_contact", contactKey, func() {
		if pb.diary.ShowsCalls() && !pb.diary.HasSidePanel() {
			pb.addIntents(pb.diary.ShowCalls(s))
		} else {
			pb.pressOnCard(s, card.ShowContact)
		}
	})

	bind("move", "displaced.do_move", moveKey, func() { pb.onMoveKey(s) })

	bind("cancel", "displaced.do_cancel", cancelKey, func() {
		if isCancelling {
			pb.pressOnCard(s, card.Enter)
		} else {
			pb.pressOnCard(s, card.Cancel)
		}
	})
}

// onMoveKey handles the key for moving an appointment. The first press opens the offer of other
// times on the appointment's card, and a later press confirms the time that has been chosen.
//
// pb.inputs counts all inputs, and pb.moveInputNo is its value when the move began. If they differ
// by one, nothing has happened between the two presses.
func (pb *pageBuilder) onMoveKey(s session.Session) {
	_, isMoving := pb.diary.Card.Allows(s, card.DayAfter) // that key works only while the card offers times
	b, _ := pb.diary.Selected(s)
	isOnCallList := pb.diary.ShowsCalls() && !pb.diary.HasSidePanel()
	switch {
	case isOnCallList && b.Trouble != "" && !s.IsDisplaced(s.WithPlannedDesk(b)):
		// This appointment keeps its time, so there is nothing to move. The key ticks it off the list of people to call.
		pb.addIntents(pb.diary.Update(s, page.Pressed{ID: diary.TickID}))
	case isMoving && pb.inputs == pb.moveInputNo+1:
		// The key was pressed twice in a row, so no time has been chosen. This press is ignored, and so is a third.
		pb.moveInputNo++
	case isMoving && !pb.diary.Card.IsNew():
		pb.pressOnCard(s, card.Enter)
	default:
		pb.beginMove(s)
	}
}

// beginMove offers times from the appointment's own day. Whoever has booked for next week can seldom come today.
func (pb *pageBuilder) beginMove(s session.Session) {
	pb.pressOnCard(s, card.Move)
	pb.moveInputNo = pb.inputs
	if _, ok := pb.diary.Card.Allows(s, card.Move); ok {
		b, _ := s.Bookings.Booking(pb.diary.Card.Booking())
		pb.addIntents(pb.diary.Update(s, page.Typed{ID: card.WhenID, Text: calendartext.FormatDate(s.Bookings.Zone.Date(b.At))}))
	}
}

// pressOnCard presses a key on the open card. If no card is open, it first opens the card of the
// selected appointment.
func (pb *pageBuilder) pressOnCard(s session.Session, k card.Key) {
	if pb.diary.Card.ShowsCode() { // the card still shows what to tell the resident, so that is closed first
		pb.diary.Escape(s)
	}
	if b, isSelected := pb.diary.Selected(s); isSelected && !pb.diary.HasSidePanel() {
		pb.addIntents(pb.diary.Open(s, b.ID))
	}
	pb.addIntents(pb.diary.Update(s, k))
}
