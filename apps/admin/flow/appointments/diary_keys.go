package appointments

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
)

// The diary of appointments (package ui/diary) is shared with the desk, which has keys of its own. This file
// binds Management's keys to it. The card is the side panel that shows one appointment, and the call list
// shows the residents whom staff must phone about a change.

// addDiaryKeys binds the diary's keyboard shortcuts. The keys for moving and cancelling begin the
// action, and confirm it when pressed again.
func (pb *pageBuilder) addDiaryKeys(s session.Session) {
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
		if pb.diary.Card.IsCancelling() {
			pb.pressOnCard(s, card.Enter)
		} else {
			pb.pressOnCard(s, card.Cancel)
		}
	})
}

// moveStep is what a press of the key for moving an appointment does.
type moveStep int

const (
	moveBegins   moveStep = iota // the card opens, and offers other times
	moveConfirms                 // the time that has been chosen is booked
	moveIgnored                  // the key was pressed twice in a row, so no time has been chosen
	moveTicksOff                 // the appointment keeps its time, so it is only ticked off the call list
)

// moveStep returns what the key for moving does now.
func (m *Model) moveStep(s session.Session) moveStep {
	b, _ := m.diary.Selected(s)
	isOnCallList := m.diary.ShowsCalls() && !m.diary.HasSidePanel()
	if isOnCallList && b.Trouble != "" && !s.IsDisplaced(s.WithPlannedDesk(b)) {
		return moveTicksOff
	}

	_, offersTimes := m.diary.Card.Allows(s, card.DayAfter) // that key works only while the card offers times
	if !offersTimes {
		return moveBegins
	}
	if m.inputs == m.moveInputNo+1 { // there was no input since the press that began the move
		return moveIgnored
	}
	if m.diary.Card.IsNew() {
		return moveBegins
	}
	return moveConfirms
}

func (pb *pageBuilder) onMoveKey(s session.Session) {
	switch pb.moveStep(s) {
	case moveBegins:
		pb.beginMove(s)
	case moveConfirms:
		pb.pressOnCard(s, card.Enter)
	case moveIgnored:
		pb.moveInputNo++ // so that a third press is ignored too
	case moveTicksOff:
		pb.addIntents(pb.diary.Update(s, page.Pressed{ID: diary.TickID}))
	}
}

// beginMove offers times from the appointment's own day. Whoever has booked for next week can seldom come today.
func (pb *pageBuilder) beginMove(s session.Session) {
	pb.pressOnCard(s, card.MoveNearby)
	pb.moveInputNo = pb.inputs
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
