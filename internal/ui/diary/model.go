package diary

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/finder"
	"okienko/internal/ui/diary/printing"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
)

// Intent is a side effect for the host to execute; see [session.Intent].
type Intent = session.Intent

// Model is the state of a diary. The zero value is a hidden diary. A Model may be copied, because
// its maps and slices are replaced and never changed in place.
//
// [Model.Show] and [Model.Resume] make the diary visible, and [Model.Hide] hides it. The main area
// then shows one of three things:
//   - the call list, from [Model.ShowCalls] until a day is chosen or a search is typed;
//   - search results, if the text is an identifier such as a code, or a contact search has started;
//   - otherwise the week, with the list of the chosen day.
//
// Independently, the side panel is closed, or shows Card, the block form or the erasure form. If a
// card and the block form are both open, the card covers the form. A card may also cover the main
// area with its own day; see cardday.go.
type Model struct {
	Card card.Model

	// The side panel. Each card has a number, which tells its answers from the answers to earlier cards.
	cardNo     int
	aside      card.Model // a half-made booking, put aside while something else is open
	asideNo    int
	held       []heldCard   // see held.go
	unseen     []booking.ID // booked from this window, but the clerk has yet to see their codes
	block      blockForm
	asideBlock blockForm       // half filled in when the diary was hidden
	heldBlocks []heldBlock     // see held.go
	turnedTo   booking.Booking // only ID and At: the saved appointment that the week has last turned to
	cardDay    cardDay
	erasure    erasureForm

	// The main area.
	isShown         bool
	day             calendar.Date // the chosen day; zero stands for today, whichever day that is
	scope           scope
	text            string // in the search field
	selected        string // the ID of a row; "" until there is one
	asList          bool   // the clerk has chosen the day's list instead of the week
	tableScope      *scope // the scope to return to from a list that was opened in the table; else nil
	isCallListShown bool   // the list of residents to telephone replaces the week
	explainsErasure bool   // see [Model.ExplainErasure]
	line            page.StatusLine

	remarksOf listing      // the list whose remarks are shown; zero for none
	remarks   contactCache // decrypted remarks

	// Requests and their results.
	search      finder.ContactSearch // in the residents' encrypted contacts
	names       contactCache         // decrypted surnames
	numbers     contactCache         // decrypted telephone numbers
	pendingList listToPrint
	printJobs   printing.Model
	command     sentCommand

	// serial numbers the cards, and the tags that match answers to requests. Reset keeps it, so that
	// a late answer is never mistaken for the answer to a newer request.
	serial   int
	focusSeq int
	cache    *content
}

// sentCommand is the last command that the diary itself, and not its card, has sent.
type sentCommand struct {
	tag    string      // empty once the office has answered
	done   phrase.Text // the message for its success
	isLate bool        // it has timed out, so the clerk may send another
}

// Show makes the diary visible on today's week. If the clerk left a card before the office
// confirmed its booking, she has not seen that appointment's code, so Show opens its card again;
// see [Model.LateBooking].
func (m *Model) Show(s session.Session) []Intent {
	m.Hide() // clears what the last use has left
	m.putAside()

	m.isShown = true
	m.day = calendar.Date{}
	m.selected = ""
	m.asList = false
	m.tableScope = nil
	m.scope = defaultScope
	m.focusSeq++

	if b, waits := m.LateBooking(s); waits {
		return m.Open(s, b.ID)
	}
	return m.refresh(s)
}

// Resume makes the diary visible where it was left.
func (m *Model) Resume(s session.Session) []Intent {
	m.isShown = true
	return m.refresh(s)
}

// Hide hides the diary and drops the decrypted contacts. The card stays only if it is for a new
// appointment or has unsaved work. A half-filled block form is put aside.
func (m *Model) Hide() {
	if m.isShown {
		m.printJobs.Leave()
	}

	m.isShown = false
	m.isCallListShown = false
	m.explainsErasure = false
	m.erasure = erasureForm{}
	m.text = ""
	m.line = page.StatusLine{}

	m.cache = nil
	m.search = finder.ContactSearch{}
	m.names = contactCache{}
	m.numbers = contactCache{}
	m.hideRemarks()

	if m.block.isUnfinished() {
		m.asideBlock = m.block
	}
	m.block = blockForm{}

	if !m.Card.IsNew() && !m.hasUnsavedWork() {
		m.Card = card.Model{}
	}
}

// Reset hides the diary and drops everything that was typed or opened. Answers that are still on
// their way will be ignored. It keeps the print jobs, the work of [Model.Hold], and the bookings
// whose codes the clerk has yet to see (see [Model.LateBooking]).
func (m *Model) Reset() {
	*m = Model{
		serial:     m.serial,
		focusSeq:   m.focusSeq,
		held:       m.held,
		heldBlocks: m.heldBlocks,
		unseen:     m.unseen,
		printJobs:  m.printJobs,
	}
}

// StatusLine returns the diary's own message.
func (m Model) StatusLine() page.StatusLine { return m.line }

// FocusSeq returns a number that changes whenever the host must move the keyboard focus to the
// page's Focus.
func (m Model) FocusSeq() int { return m.focusSeq }

// Update applies a message: input on the diary or on the page beside it, or the result of a request or command. Any other
// message only brings the diary up to date.
func (m *Model) Update(s session.Session, msg any) []Intent {
	intents := m.apply(s, msg)
	for i, intent := range intents {
		if request, isSignIn := intent.(session.SignIn); isSignIn && request.Then == nil {
			intents[i] = session.SignIn{Then: msg}
		}
	}
	return append(intents, m.refresh(s)...)
}

// Repeat applies the input of a [session.SignIn] once somebody has signed in. If that person is not
// offered its control, the diary says that she lacks the right.
func (m *Model) Repeat(s session.Session, msg any) []Intent {
	if pressed, isPress := msg.(page.Pressed); isPress {
		side, _ := m.SidePanel(s)
		_, isInDiary := m.Page(s).Item(pressed.ID)
		_, isInPanel := side.Item(pressed.ID)
		if !isInDiary && !isInPanel {
			m.line = page.Warn("diary.no_right")
			return nil
		}
	}
	return m.Update(s, msg)
}

// apply hands a message to the card or to the diary. For the diary's own input it builds the page, whose controls know
// what to do with it.
func (m *Model) apply(s session.Session, msg any) []Intent {
	id := builder.ControlID(msg)
	switch msg := msg.(type) {
	case session.Answer:
		return m.onAnswer(s, msg)
	case feed.Answered:
		return m.onAnswered(s, msg)
	case page.FocusLost:
		return m.updateCard(s, msg)
	case card.Focused:
		if strings.HasPrefix(msg.ID, card.Prefix) || msg.ID == "" {
			return m.updateCard(s, msg)
		}
	case card.Key, card.Digit:
		id = card.Prefix // keys name no control, and belong to the card
	}

	if id == "" {
		return nil
	}
	m.line = page.StatusLine{}
	if strings.HasPrefix(id, card.Prefix) {
		return m.updateCard(s, msg)
	}

	pb := m.newPage(s)
	switch {
	case m.block.isOpen() && strings.HasPrefix(id, blockPrefix):
		pb.blockPage()
	case m.erasure.isOpen && strings.HasPrefix(id, erasurePrefix):
		pb.erasurePage()
	default:
		pb.diaryPage()
	}
	pb.Dispatch(msg)
	return pb.intents
}

// onAnswer handles the result of a request that is not a command, such as decrypting a contact or
// printing. Each request has a unique tag, which its answer repeats. A tag that the diary does not
// await may belong to a print job or a card.
func (m *Model) onAnswer(s session.Session, a session.Answer) []Intent {
	switch a.Tag {
	case "": // the tags below are empty while nothing is awaited, and must not match then
	case m.names.tag:
		m.names.store(a, s.Now)
	case m.numbers.tag:
		m.numbers.store(a, s.Now)
	case m.remarks.tag:
		m.remarks.storeRemarks(a)
	case m.search.AwaitedTag():
		return m.onFound(s, a)
	case m.pendingList.tag:
		return m.printList(s, a.Names)
	default:
		if printing.OwnsTag(a.Tag) {
			return m.onPrinterAnswer(s, a)
		}
		var cardNo int
		a.Tag, cardNo = m.cutCardNo(a.Tag)
		return m.updateCardNo(s, cardNo, a)
	}
	return nil
}

// onAnswered handles the office's answer to a command of the diary or of a card. The results of all
// other requests go to onAnswer.
func (m *Model) onAnswered(s session.Session, a feed.Answered) []Intent {
	switch {
	case !session.OwnsTag(a.Tag): // another part of the window sent the command
	case a.Tag != m.command.tag: // a card sent the command
		var cardNo int
		a.Tag, cardNo = m.cutCardNo(a.Tag)

		// A card that is closed or put aside cannot show a refusal, so the diary's status line
		// does.
		isCardInSight := cardNo == m.cardNo && m.Card.IsOpen()
		if a.Answer.Refusal != nil && !isCardInSight {
			m.warn(refusal.Text(a.Answer.Refusal))
		}
		return m.updateCardNo(s, cardNo, a)
	case a.TimedOut:
		m.command.isLate = true
		m.line = page.Warn("sending.late")
	case a.Answer.Refusal != nil:
		m.command = sentCommand{}
		m.warn(refusal.Text(a.Answer.Refusal))
	default:
		m.line = page.StatusLine{Text: m.command.done}
		m.command = sentCommand{}
	}
	return nil
}

// refresh brings the diary up to date with the office, and asks for the surnames and telephone numbers that are missing.
func (m *Model) refresh(s session.Session) []Intent {
	if !m.isShown {
		return nil
	}

	intents := m.refreshCard(s)
	m.followCard(s)
	m.refreshBlock(s)

	c := m.content(s)
	m.refreshErasure(s, c)
	if c.isCardDay() { // the diary's own list will return, and keeps its selection and its contacts
		m.cache = c
		return slices.Concat(intents, m.requestContacts(s, c))
	}

	// The clerk asks for remarks for one list only, so they are forgotten when another list is
	// shown. If the content has been computed anew, the decrypted contacts that it no longer shows
	// are forgotten too.
	if !c.showsRemarks() {
		m.hideRemarks()
	}
	if c != m.cache {
		m.names.retain(m.wantedNames(s, c))
		m.numbers.retain(c.numbersToOpen)
		m.remarks.retain(c.remarksToOpen())
	}
	m.cache = c

	m.ensureSelection(c)
	return slices.Concat(intents, m.requestContacts(s, c))
}

// ensureSelection selects the default row if nothing is selected, or the selected call has left its list.
func (m *Model) ensureSelection(c *content) {
	isSelectedCallGone := c.key.isCallListShown && c.index(m.selected) < 0
	if m.selected == "" || isSelectedCallGone {
		m.selected = c.first
	}
}

func (m *Model) newTag() string {
	m.serial++
	return session.TagPrefix + strconv.Itoa(m.serial)
}

func (m *Model) warn(t phrase.Text) { m.line = page.StatusLine{Severity: page.Warning, Text: t} }

// send sends a command, or shows the clerk why it cannot. done is the message to show on success. A
// command that has timed out does not hold up the next: it may still take effect, but the diary's
// commands do no harm when repeated.
func (m *Model) send(s session.Session, c office.Command, done phrase.Text) []Intent {
	switch r := s.Forbids(c); {
	case r != nil && s.CanSignIn:
		return []Intent{session.SignIn{}}
	case r != nil:
		m.warn(refusal.Text(r))
	case !s.IsConnected:
		m.line = page.Warn("agenda.not_now")
	case m.command.tag != "" && !m.command.isLate:
		m.line = page.Warn("sending.busy")
	default:
		m.command = sentCommand{tag: m.newTag(), done: done}
		return []Intent{feed.Send{Tag: m.command.tag, Command: c}}
	}
	return nil
}
