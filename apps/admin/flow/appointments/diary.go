package appointments

import (
	"crypto/sha256"
	"encoding/base32"
	"fmt"
	"slices"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
	"okienko/office/queue"
)

// The diary itself is package ui/diary, which the desk uses too. This file gives it the office's
// state, and places it on the page. diary_keys.go binds Management's keys to it.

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
// left no contact. One closure often has both kinds of resident, and must not read as two problems
// with different counts. So if the diary has its note about calls, that note says this too.
func (pb *pageBuilder) addUnreachableNote(s session.Session) {
	untold := slices.DeleteFunc(pb.Stranded(pb.env), func(b booking.Booking) bool { return !session.IsWithdrawnAndUnreachable(b) })
	if len(untold) == 0 {
		return
	}
	open := pb.Button("untold", phrase.T("agenda.open"), func() { pb.addIntents(pb.diary.Open(s, untold[0].ID)) })

	at := slices.IndexFunc(pb.Page.Left, func(b page.Block) bool { return b.ID == diary.CallsNoteID })
	if at < 0 {
		pb.UseColumn(&pb.Page.Top)
		pb.Warning(phrase.Plural("displaced.untold", len(untold)), open)
		return
	}

	note := &pb.Page.Left[at]
	more := phrase.Plural("displaced.untold_more", len(untold))
	note.Text = phrase.Literal(i18n.LocalizeAll(pb.env.Lang, []phrase.Text{note.Text, more}))
	note.Items = append(note.Items, open)
}
