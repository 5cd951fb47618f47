package appointments

import (
	"strconv"
	"strings"

	"okienko/apps/desk/flow/action"
	ticketcard "okienko/apps/desk/flow/card"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/page"
)

// The diary is the calendar of appointments, and a card is the form for one appointment that opens
// beside it. A card is idle while it is only being viewed. Two flags of the Model steer the input:
// isBesideCard says that the keyboard is in the diary although a card is open, and isOnlyCard that
// the diary closes with the card. Incrementing w.FocusSeq makes the view move the keyboard to the
// page's focus.

// cardKeys maps the desk's actions to the keys of an appointment's card.
var cardKeys = map[action.Action]card.Key{
	action.DayBefore:       card.DayBefore,
	action.DayAfter:        card.DayAfter,
	action.OtherTime:       card.OtherTime,
	action.PeopleCount:     card.HowMany,
	action.BookingLanguage: card.Language,
	action.Needs:           card.Needs,
	action.Rebook:          card.Move,
	action.CancelBooking:   card.Cancel,
	action.ShowContact:     card.ShowContact,
	action.PrintSlip:       card.Print,
}

// dayDirections gives the number of days by which an action moves the diary.
var dayDirections = map[action.Action]int{action.DayBefore: -1, action.DayAfter: 1}

// keyRule returns the rule of an action in cardKeys, or the zero Rule for any other. While no card
// is open, the keys for the previous and next day move the diary instead.
func (m *Model) keyRule(a action.Action) part.Rule {
	key, isKey := cardKeys[a]
	if !isKey {
		return part.Rule{}
	}

	turnsDay := dayDirections[a] != 0 && !m.diary.Card.IsOpen()
	return part.Rule{
		When: func(w part.Env) (phrase.Text, bool) {
			if !isOpen(w) {
				return phrase.Text{}, false
			}
			if turnsDay {
				return phrase.Text{}, true
			}
			return m.diary.Card.Allows(m.session(w), key)
		},
		Do: func(w part.Env) []part.Intent {
			w.Status = part.Status{}
			if turnsDay {
				return intentsOf(w, m.diary.StepDay(m.session(w), dayDirections[a]))
			}
			return m.update(w, key)
		},
	}
}

// accept handles Enter. While the keyboard is in the diary beside an open card, the key never checks in or saves.
func (m *Model) accept(w part.Env) []part.Intent {
	w.Status = part.Status{}
	isClick := w.LastClick == part.Press{Action: action.Accept, At: w.Now}
	if m.isBesideCard && !isClick {
		isClosed := m.closeCard(w)
		if !isClosed {
			return nil
		}
	}

	// On an idle card, Enter usually checks in. The exception is a called-off appointment, which
	// the diary's own Enter moves to another time.
	if m.diary.Card.IsIdle() && !m.diary.Card.MovesOnEnter(m.session(w)) {
		a := m.defaultAction(w)
		if why, ok := w.Allows(a); !ok {
			w.ExplainDisabled(why)
			return nil
		}
		return w.Perform(a)
	}

	if id, isTicket := m.diary.SelectedTicket(); isTicket {
		ticketcard.Open(w, id)
		return nil
	}

	before := m.cardPage(w)
	intents := intentsOf(w, m.diary.Enter(m.session(w)))
	if after := m.cardPage(w); after.IsOpen() && after.Name == before.Name && after.Line.Text.Empty() {
		// The same card is still open and shows no error, so Enter has only gone to the next field.
		// Package flow allows a quick second Enter if Dialog.Focus has changed. Only the change
		// matters, so the card's focus counter serves as the value.
		w.Dialog.Focus = strconv.Itoa(after.FocusSeq)
	}
	return intents
}

// closeCard closes a card without changes, and reports whether the space beside the diary is now empty.
// A card or form that stays open gets the keyboard.
func (m *Model) closeCard(w part.Env) bool {
	if c := m.diary.Card; c.IsOpen() && !c.HasChanges() {
		m.diary.Escape(m.session(w))
	}
	m.focus = ""
	m.isBesideCard = false
	m.isOnlyCard = false
	w.FocusSeq++
	return !m.diary.HasSidePanel()
}

// search puts text into the diary's search field, and gives that field the keyboard.
func (m *Model) search(w part.Env, text string) []part.Intent {
	m.focus = diary.SearchID
	m.isOnlyCard = false
	w.FocusSeq++
	return intentsOf(w, m.diary.Search(m.session(w), text))
}

// GoBack handles Esc within the diary, and reports whether there was a step to take back.
func (m *Model) GoBack(w part.Env) bool {
	if !isOpen(w) {
		return false
	}
	w.Status = part.Status{}
	return m.diary.Escape(m.session(w))
}

// OnInput passes on the message of a control in the named form. A message for a card that has been
// replaced in the meantime is dropped.
func (m *Model) OnInput(w part.Env, form string, input any) []part.Intent {
	side := m.cardPage(w)
	if form != diaryName && form != side.Name {
		return nil
	}

	switch in := input.(type) {
	case page.FocusLost: // merely leaving a field keeps the status line
		return m.update(w, input)
	case page.Pressed:
		// These are the controls that the desk has added to the card, so the diary does not know
		// them.
		if in.ID == paperID {
			return m.performOnIdleCard(w, action.TogglePrinting)
		}
		if strings.TrimPrefix(in.ID, keylessPrefix) == serveOutOfTimeID {
			return m.serveOutOfTime(w)
		}
		if id, isKeyless := strings.CutPrefix(in.ID, keylessPrefix); isKeyless {
			return m.performOnIdleCard(w, action.Action(id))
		}
	case page.Picked:
		if id, isTicket := diary.TicketOfRow(in.Row); isTicket {
			ticketcard.Open(w, id)
			return nil
		}
		if in.ID == card.ServicesID || in.ID == card.TimesID { // a double click would choose from the next list too
			if w.LastClick.Action == action.Accept && w.Now.Since(w.LastClick.At) < part.DoubleClick {
				return nil
			}
			w.LastClick = part.Press{Action: action.Accept, At: w.Now}
		}
	}

	w.Status = part.Status{}
	m.isBesideCard = form == diaryName && side.IsOpen()
	m.isOnlyCard = m.isOnlyCard && form != diaryName // once the diary itself is used, it stays open
	return m.update(w, input)
}

// OnFocused records that the control id in the named form has received the keyboard.
func (m *Model) OnFocused(w part.Env, form, id string) []part.Intent {
	switch side := m.cardPage(w); form {
	case diaryName:
		m.focus = id
		m.isBesideCard = side.IsOpen()
	case side.Name:
		m.focus = id
		m.isBesideCard = false
		if id == string(action.Accept) {
			id = card.AcceptID // cardPage has renamed this button
		}
		return m.update(w, card.Focused{ID: id})
	}
	return nil
}

// Move handles an arrow that no control has used.
func (m *Model) Move(w part.Env, by int) []part.Intent {
	w.Status = part.Status{}
	m.diary.MoveSelection(m.session(w), by)
	return nil
}

// Type handles text that was typed outside any field, or before its field was drawn.
// change turns a field's old text into the new one.
func (m *Model) Type(w part.Env, change func(string) string) []part.Intent {
	w.Status = part.Status{}
	side := m.cardPage(w)
	text := change("") // only what was just typed

	switch field, _ := side.Block(side.Focus); {
	case !side.IsOpen() || m.isBesideCard:
		return m.search(w, change(m.diary.SearchText()))
	case field.ID == card.NeedsID:
		digit, _ := strconv.Atoi(text) // anything but a number gives 0
		return m.update(w, card.Digit(digit))
	case field.PassesText:
		return m.update(w, page.TypedAhead{ID: field.ID, Text: text})
	case field.Kind == page.Field:
		showsSuggestion := field.Steps && !field.KeepsTextOnFocus // typing replaces a suggestion
		if !showsSuggestion {
			text = change(field.Value)
		}
		return m.update(w, page.Typed{ID: field.ID, Text: text})
	case !dialog.IsSearchText(text): // spaces and punctuation are ignored
	case m.diary.Card.IsIdle() || m.diary.Card.ShowsCode():
		return m.search(w, text)
	default:
		w.Status = w.BriefStatus(phrase.T("deskforms.no_typing"))
	}

	return nil
}
