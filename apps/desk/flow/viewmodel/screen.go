// Package viewmodel describes the desk's window and bar as plain data. The flow fills it in, and the view draws it.
package viewmodel

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// The names of the screens.
const (
	Connecting = "connecting" // nothing is known of the office yet
	SigningIn  = "sign_in"
	Working    = "desk"
	Locked     = "covered" // the clerk must type a PIN to go on
)

// Screen is everything that the full window shows. Its Items hold every action whose key works.
// An item's ID is an action.Action, and its Detail says why it is disabled or, for Undo, what it
// would undo.
type Screen struct {
	screen.Screen
	Lang      string
	Languages []string
	Clock     string
	Subtitle  phrase.Text // who works here
	Waiting   phrase.Text // how many wait and for how long, for the title bar; may be empty
	Notices   []Notice
	SignIn    SignInForm

	Current   CurrentTicket
	Next      Person        // who would be called next
	Step      screen.Item   // the main button: the next step of a usual visit
	StepBrief phrase.Text   // the main button's label without a ticket number
	Actions   []screen.Item // the other actions that apply, the most used first

	Evacuation    Evacuation
	Contrast      bool // high contrast is on
	SpeechOn      bool
	Announcements []Announcement

	Tabs     []screen.Item // the lists of tickets; each Value is the list's length
	List     List          // the list that is open
	Heading  phrase.Text   // the heading of Choices, shown in place of the tabs
	Choices  []Choice      // the open dialog's choices, shown in place of the list
	NoChoice phrase.Text   // shown if nothing matches the typed text
	Footnote phrase.Text   // shown below the choices; may be empty
	Issued   IssuedTicket  // a ticket just issued here, shown in place of the list

	WaitTitle   phrase.Text // the label of Wait
	Wait        phrase.Text // the expected wait for a new ticket in this department; may be empty
	Overrun     phrase.Text // says that new tickets are refused as too late; may be empty
	Appointment phrase.Text // the next appointment for this desk; may be empty

	StatusLine StatusLine
	Card       Card
	Diary      Card // a wide page in place of the visit and the lists, with Card beside it; its Title is not drawn

	StatusButton    screen.Item // in the header: opens the form "My desk"
	StatusText      phrase.Text // what the desk does; it is spoken, and is that form's subtitle
	Reminder        phrase.Text // in the header, where there is room: what the clerk has taken on for today
	Search          screen.Item // beside the tabs; hidden if it has no ID
	SearchAndQueues phrase.Text // its label where there is room; empty if the office has no other queue
	OpenCard        screen.Item // opens the current ticket's card; hidden if it has no ID
	AsBar           bool        // the bar is shown in place of the full window
	Emergency       bool        // the desk calls offline, which must look unmistakably different
}

// Announcement is something for a screen reader to say once. It is not drawn.
type Announcement struct {
	Seq  int // tells a new announcement from one that was already said
	At   queue.Moment
	Text string
}

// Evacuation is an alert that stops the calls. There is none if Title is empty.
type Evacuation struct{ Title, Text string }

// Severity is the severity of a message.
type Severity int

// The severities, in rising order.
const (
	Info Severity = iota
	Warning
	Alarm
)

// Notice is a problem of the office or of a computer, shown until it is fixed. Its buttons are
// optional.
type Notice struct {
	Severity     Severity
	Glyph        string
	Where        string // the place it is about; may be empty
	Text         phrase.Text
	Detail       phrase.Text // a second sentence; may be empty
	Button       screen.Item
	SecondButton screen.Item

	AlwaysVisible bool // a small window shows it too, although it only informs
}

// SignInForm is the form in which a clerk gives a name and chooses a desk.
type SignInForm struct {
	Name      string
	NameLabel phrase.Text
	DeskLabel phrase.Text
	Desks     []Desk
	Hint      phrase.Text

	ListsStaff bool        // the person is chosen from the plan's staff
	People     []Choice    // the staff to choose from
	Chosen     phrase.Text // the chosen person
	PIN        PIN
}

// PIN is the PIN field. It is hidden if Label is empty.
type PIN struct {
	Label phrase.Text
	Typed int // number of digits
}

// Desk is a desk that the sign-in form offers.
type Desk struct {
	Item    screen.Item // its ID is the desk's ID; On means chosen, and Off means taken
	Number  string
	Room    phrase.Text // empty if the plan names none
	TakenBy phrase.Text // who has taken the desk; empty while it is free
}

// CurrentTicket is the panel of the ticket that the desk has called or is serving. If there is no
// such ticket, Number is empty and State says so.
type CurrentTicket struct {
	Person
	Lit         bool        // the ticket is called, and its holder has not come yet
	OnBreak     bool        // the panel shows the clerk's break instead of a ticket
	State       phrase.Text // what is happening, and since when
	HallWarning Badge       // a warning, if the hall has not shown or spoken the call
	Booking     screen.Item // opens the ticket's appointment, if that has a remark or a surname
}

// Person holds the details that a clerk needs before meeting a ticket's holder.
type Person struct {
	Title   phrase.Text
	Number  string
	Letter  string
	Service phrase.Text
	Waited  phrase.Text
	Badges  []Badge
	Notes   []phrase.Text // the newest first
}

// IssuedTicket is a new ticket's number, which the clerk reads out. It is hidden if
// Number is empty.
type IssuedTicket struct {
	Number  string
	Service phrase.Text
	Ahead   phrase.Text
	Wait    phrase.Text
	Where   phrase.Text // on the visit's day

	Sentence phrase.Text // what staff have written about the service for today; a notice shows it
}

// Badge is an attribute of a ticket, shown as an icon with a label.
type Badge struct {
	Glyph string
	Text  phrase.Text
	Warn  bool
}

// List is a list of tickets from which the clerk can call one.
type List struct {
	Title phrase.Text // where there are no tabs
	Empty phrase.Text
	Rows  []Row

	Summary Summary // set only for the list of waiting tickets
}

// Row is one ticket of a list.
type Row struct {
	ID      queue.TicketID
	Letter  string
	Number  string
	Service phrase.Text
	Late    bool        // has waited longer than the office allows
	End     phrase.Text // how long it waits, until when, or where it is
	Badges  []Badge
}

// Choice is an option of the open dialog. Choices are shown in place of the ticket lists.
type Choice struct {
	ID          string
	Letter      string // a ticket series' letter, drawn on a plate
	Glyph       string // an icon, drawn instead of the plate
	Number      string
	Text        phrase.Text
	Detail      phrase.Text
	End         phrase.Text // shown at the end of the row
	On          bool        // selected or ticked
	Highlighted bool        // selected, in lists where On means ticked
	Off         bool        // read-only
	IsAside     bool        // only for reference, so it is spoken only when it is selected

	Sentence phrase.Text // too long for the row, so a notice shows it while the row is selected
}

// StatusLine shows the result of the last action, a short dialog with its buttons, or a hint. Its
// space is always reserved, so that the layout does not shift.
type StatusLine struct {
	Severity Severity
	Text     phrase.Text
	Detail   []phrase.Text // further details
	Field    Field         // the field of a dialog in which the clerk types
	Items    []screen.Item // the buttons of a dialog
	IsHint   bool          // Text is only a hint on what to do next
}

// Field is the input field of a dialog in the status line. It is hidden if Label is empty.
type Field struct {
	Label phrase.Text
	Text  string
}
