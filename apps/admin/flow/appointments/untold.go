package appointments

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
)

// When the office moves or cancels an appointment, as for a closure, its holder must be told. Most holders
// get a mail or an SMS. The diary lists those whom staff must phone instead. This file finds the rest, who
// would come in vain, and notes them on the diary's page.

// PeopleToCall returns the appointments whose holders the user still has to phone.
func (m Model) PeopleToCall(w section.Env) []booking.Booking { return diary.PendingCalls(m.session(w)) }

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
		wasPhoned := latest.Rung
		gotMessage := m.bookings.Notified[b.ID]
		return isToCall[b.ID] || wasPhoned || gotMessage
	})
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
