package card

import (
	"okienko/internal/status/feed"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Prefix begins the ID of each control.
const Prefix = "card/"

// The controls.
const (
	ServiceID  = Prefix + "service"
	ServicesID = Prefix + "services" // the suggestions
	AlsoID     = Prefix + "also"
	WhenID     = Prefix + "when"
	TimesID    = Prefix + "times" // the suggestions
	LengthID   = Prefix + "length"
	PeopleID   = Prefix + "people"
	AnywayID   = Prefix + "anyway"
	WhoID      = Prefix + "who"
	ReasonID   = Prefix + "reason"
	SilentID   = Prefix + "no_message"
	PhoneID    = Prefix + "phone"
	MailID     = Prefix + "mail"
	NameID     = Prefix + "name"
	RemarkID   = Prefix + "remark"
	MoreID     = Prefix + "more"
	LanguageID = Prefix + "language"
	NeedsID    = Prefix + "needs"
	DeskID     = Prefix + "desk"
	PhonedID   = Prefix + "rung"
	CodeID     = Prefix + "code"

	AcceptID     = Prefix + "accept"
	BackID       = Prefix + "back"
	MoveID       = Prefix + "move"
	CancelID     = Prefix + "cancel"
	ConfirmID    = Prefix + "confirm"
	BookAgainID  = Prefix + "again"
	EraseID      = Prefix + "erase"
	PrintID      = Prefix + "print"
	ContactID    = Prefix + "contact"
	NewContactID = Prefix + "new_contact"
)

// stage is what the card shows.
//
// A card opens in editing. From there, Cancel leads to cancelling and the Erase button to erasing.
// Both return to editing, on Escape or when the office has answered. Saving a new or an unconfirmed
// appointment, or a move, leads to readingOut. Escape closes an unchanged card, and Enter or Escape
// closes it from readingOut.
type stage int

const (
	closed     stage = iota
	editing          // the fields
	cancelling       // the confirmation before cancelling
	erasing          // the confirmation before erasing the contact
	readingOut       // what to tell the resident: the time, the code and the way
)

// Model is the state of a card. The zero value is closed. Copies share slices, which are therefore
// never changed in place.
//
// See stage for what the card shows. In any stage it may also be busy: it has sent a command and
// accepts no keys until the office answers or the command times out.
type Model struct {
	// Which appointment the card is for, and how far the clerk has come.
	stage    stage
	id       booking.ID
	isNew    bool
	wasMoved bool       // by the last save
	replaces booking.ID // the cancelled appointment from which a new one was begun

	// The appointment's values, in three versions.
	form      fields     // as shown
	base      fields     // as saved; what differs from it is the clerk's change
	stored    visit      // as last seen in the window's copy of the office; just after a save, it may be older than base
	box       contactBox // the state of the encrypted contact
	lastNeeds lastNeeds
	conflict  conflictState

	// What the clerk types and decides on the way to saving.
	department plan.DepartmentID // see Prefill
	search     serviceSearch
	when       timeSearch
	accepted   acceptance
	change     changeReason

	// What the card has asked of the office and the printer.
	sent requests

	// How the card is shown.
	focus      focus
	isUnfolded bool // the rare fields are in sight
	line       page.StatusLine
}

// focus is where the keyboard is on the card.
type focus struct {
	id       string // of the control; empty for none
	moves    int    // how often the card itself has moved it
	returnTo string // the field to return to after a jump to the resident's needs; see toggleNeedsFocus
}

// lastNeeds is the support that the resident had asked for. Cancelling erases it in the office, so the card
// remembers it for "Book again".
type lastNeeds struct {
	list    []queue.Need
	isKnown bool // the card was open before the cancellation
}

// Prefill is what is known of a new appointment. Each field is optional.
type Prefill struct {
	Service       plan.ServiceID
	Department    plan.DepartmentID // whose services are suggested first
	Date          calendar.Date
	At            queue.Moment
	IsApproximate bool // At comes from a click in the week, so a free time near it is preferred
	Desk          plan.DeskID
	// Lang is the language of the resident at the desk, whose ticket also gave Service. It is used only if the clerk keeps
	// that service, since otherwise she may be booking for somebody else.
	Lang string
}

// Focused is the message that the user has moved the focus to a control.
type Focused struct{ ID string }

// editor is a card together with the session of one call to New, Update or Page. It changes the model in place.
type editor struct {
	*Model
	s       session.Session
	intents []session.Intent
}

func (m *Model) editor(s session.Session) *editor { return &editor{Model: m, s: s} }

// New returns the card of a new appointment.
func New(s session.Session, start Prefill) Model {
	m := Model{stage: editing, isNew: true, department: start.Department}
	e := m.editor(s)

	m.form.visit = visit{
		service: start.Service,
		at:      start.At,
		people:  1,
		desk:    start.Desk,
		lang:    e.languages()[0],
	}
	m.base = m.form
	m.search.lang = start.Lang

	m.when = timeSearch{from: start.Date, isToTheMinute: start.At != 0}
	if start.IsApproximate {
		m.when.clicked = start.At
	}

	e.focusOn(ServiceID)
	return m
}

// Open returns the card of an appointment, and asks for its contact.
func Open(s session.Session, id booking.ID) (Model, []session.Intent) {
	if _, exists := s.Bookings.Booking(id); !exists {
		return Model{}, nil
	}

	m := Model{stage: editing, id: id}
	intents := m.Refresh(s)
	return m, intents
}

// OpenToMove is Open for an appointment that the office wants to move. The card lists other times at once.
func OpenToMove(s session.Session, id booking.ID) (Model, []session.Intent) {
	m, intents := Open(s, id)
	if e := m.editor(s); e.tryKey(Move) {
		e.when.from = e.dateOf(e.base.at)
		e.beginMove(theOffice)
	}
	return m, intents
}

// IsOpen reports whether there is a card to show.
func (m Model) IsOpen() bool { return m.stage != closed }

// IsNew reports whether the appointment has yet to be booked.
func (m Model) IsNew() bool { return m.isNew }

// IsIdle reports whether an appointment is only being looked at. Digits and Enter then go to the hosting window.
func (m Model) IsIdle() bool {
	isOutsideFields := m.focus.id == "" || m.focus.id == MoreID || m.focus.id == PhonedID
	return m.IsUntouched() && isOutsideFields
}

// IsUntouched is like IsIdle, but a field may have the focus, and with it the digits and Enter.
func (m Model) IsUntouched() bool {
	isTyping := m.when.isTyped || m.search.isTyped
	return m.isEditingSaved() && !m.HasChanges() && !isTyping
}

// isEditingSaved reports whether the card shows the fields of an existing appointment, and awaits no answer.
func (m Model) isEditingSaved() bool {
	return m.stage == editing && !m.isNew && !m.IsBusy()
}

// ShowsCode reports whether the card shows what to tell the resident.
func (m Model) ShowsCode() bool { return m.stage == readingOut }

// IsCancelling reports whether the card asks to confirm that its appointment is cancelled.
func (m Model) IsCancelling() bool { return m.stage == cancelling }

// IsBusy reports whether the card waits for the office's answer.
func (m Model) IsBusy() bool { return m.sent.awaited != "" }

// IsOutcomeUnknown reports whether a command has timed out, and may still take effect.
func (m Model) IsOutcomeUnknown() bool { return !m.IsBusy() && len(m.sent.attempts) > 0 }

// HasChanges reports whether closing the card would lose something.
func (m Model) HasChanges() bool {
	hasTypedReason := m.stage == cancelling && m.change.reason != ""
	return !m.form.equal(m.base) || hasTypedReason
}

// IsUnfinished reports whether anything has been typed that is not known to be saved, even a search
// for a service or a time.
func (m Model) IsUnfinished() bool {
	isTyping := m.stage == editing && (m.when.isTyped || m.search.isTyped)
	return m.IsOpen() && (m.HasChanges() || m.IsBusy() || isTyping)
}

// IsFromScratch reports whether the card is for a new appointment, and has taken nothing from another.
func (m Model) IsFromScratch() bool { return m.IsOpen() && m.isNew && m.replaces == "" }

// Booking returns the appointment's ID. A new appointment has none before the first attempt to save
// it.
func (m Model) Booking() booking.ID { return m.id }

// FocusSeq grows whenever the card moves the focus.
func (m Model) FocusSeq() int { return m.focus.moves }

// Update handles the clerk's input, and the results of the card's requests and commands. After any
// message, it brings the card up to date with the office.
func (m *Model) Update(s session.Session, msg any) []session.Intent {
	if !m.IsOpen() {
		return nil
	}

	e := m.editor(s)
	switch msg := msg.(type) {
	case feed.Answered:
		e.onAnswered(msg)
	case session.Answer:
		e.onAnswer(msg)
	case Focused:
		e.onFocused(msg.ID)
	case Key:
		if msg == Escape && e.mustAskToDiscard() {
			e.line = page.Warn(askToDiscard)
			break
		}
		e.onKey(msg)
	case Clicked:
		e.onClicked(msg.At)
	case Digit:
		e.onDigit(int(msg))
	default:
		e.onInput(msg)
	}

	e.refresh()
	return e.intents
}

// askToDiscard is the catalogue key of the warning that a second Esc will discard the card. Any
// other input clears the warning.
const askToDiscard = "bookingcard.ask_discard"

// mustAskToDiscard reports whether Esc would drop what a resident has dictated for a new appointment, without having asked.
func (e *editor) mustAskToDiscard() bool {
	wouldClose := e.isNew && e.stage == editing && !e.IsBusy() && e.focus.returnTo == ""
	isDictated := e.form.contact != e.base.contact
	return wouldClose && isDictated && e.line.Text.Key != askToDiscard
}

// Refresh brings the card up to date with the office and the clock.
func (m *Model) Refresh(s session.Session) []session.Intent { return m.Update(s, nil) }

// onInput builds the page and passes input to its control, unless that is absent or disabled.
func (e *editor) onInput(msg any) {
	id := builder.ControlID(msg)
	if id == "" {
		return
	}

	v := e.build()
	block, isBlock := v.page.Block(id)
	_, isButton := v.page.Item(id)
	isOnCard := isBlock || isButton
	if !isOnCard || block.Off {
		return
	}

	e.line = page.StatusLine{}
	if isBlock {
		e.onFocused(id) // not every host reports the focus
	}
	v.Dispatch(msg)
}

// onFocused records that the user has moved the focus.
func (e *editor) onFocused(id string) {
	switch id {
	case e.focus.id, AcceptID, BackID, ServicesID, TimesID:
		return // these controls act on the focused field, so it stays the focused one
	}

	e.leaveField()
	e.focus.id = ""
	e.focus.returnTo = ""
	if _, isBlock := e.build().page.Block(id); isBlock {
		e.focus.id = id
	}
}

// focusOn makes the host move the focus to a control, or to none if id is empty.
func (e *editor) focusOn(id string) {
	if id != e.focus.id {
		e.leaveField()
	}
	e.focus.id = id
	e.focus.returnTo = ""
	e.focus.moves++
}

// leaveField replaces typed text with what it was taken to mean.
func (e *editor) leaveField() {
	switch e.focus.id {
	case ServiceID:
		if e.search.text != "" {
			e.takeService()
		} else {
			e.search = serviceSearch{}
		}
	case WhenID:
		if e.form.at != 0 { // a text that has found no time stays, to be corrected
			e.when.text = ""
			e.when.isTyped = false
		}
	case PhoneID:
		e.form.contact = withMailApart(e.form.contact)
	}
}

// booking returns the appointment as the office has it, or zero if it has none.
func (e *editor) booking() booking.Booking {
	b, _ := e.s.Bookings.Booking(e.id)
	return b
}

// seesInFull reports whether the card may show an appointment's code and needs. It always may if
// the appointment was booked on this very card, for whichever department.
func (e *editor) seesInFull(b booking.Booking) bool {
	return e.sent.token != "" || e.s.Sees(b) == booking.InFull
}

func (e *editor) languages() []string { return plan.Languages(e.s.Office.Plan.Language) }
