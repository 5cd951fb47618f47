// Package page describes a screen that guides a user through a task. A page is plain data. A flow
// (a program's logic) builds it, and a view under internal/window/page draws it, so that all such
// windows look and work alike.
//
// A [Page] has a header, one or two columns of blocks, a status line and a row of buttons. A column
// scrolls if it does not fit. User input comes back to the flow as a message, such as [Pressed],
// [Typed], [Chose] or [Picked], with the ID of the control.
package page

import (
	"image"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"okienko/internal/brand"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
)

// Page is everything a window shows at one moment.
type Page struct {
	Name      string // identifies the page; a change resets the focus
	Focus     string // ID of the block focused first; if empty, the view chooses
	Lang      string
	Contrast  bool
	Title     phrase.Text
	Subtitle  phrase.Text // below the title: the office, or the step
	Clock     string
	Header    []screen.Item // beside the title: language, contrast
	Top       []Block       // across both columns
	Left      []Block
	Right     []Block // if empty, the left column gets a readable width
	LeftShare float32 // left column's share of the width; 0 means half
	Narrow    bool    // it fits the narrowest kiosk or display
	Line      StatusLine
	Buttons   []screen.Item // the last, the usual next step, goes on the right

	// A page with a Frame is drawn for a mouse and keys, and one without for fingers. The fields
	// below apply only to a page with a Frame.
	Frame       *Frame
	Breadcrumbs []screen.Item // the pages above this one, shown before the title
	Tabs        []screen.Item // the parts of a section; the one that is shown is On
	MoreTabs    []screen.Item // rare tabs, behind one menu after the others; keys step through them too
	Menu        []screen.Item // rare actions, behind one button of the header
	Keys        []screen.Item // actions that have only a key here
	Bottom      []Block       // across both columns, below them
	Bar         phrase.Text   // if set, Buttons stand with it in a bar at the window's foot; otherwise under their form
	Help        string        // the name of its page in the handbook, such as "backup"
	Pastes      bool          // a picture or spreadsheet cells pasted into a field press the PasteKey button; other text stays in the field
}

// Kind is the type of a block.
type Kind int

// The kinds of blocks. Picture, and the kinds after Actions, need a Frame.
const (
	Lead          Kind = iota // a headline sentence
	Body                      // body text
	SecondaryText             // secondary text
	Note                      // a banner with an icon: information, warning or alarm
	LabelValues               // rows of label and value
	List                      // selectable rows; fills the remaining height
	Field                     // text to type
	Choice                    // one of a few options
	Digits                    // six very large digits to compare
	Code                      // something to type elsewhere or to write down
	Secret                    // a long multi-line key to write down
	Picture                   // a QR code
	Actions                   // buttons among the blocks
	Chart                     // a chart; fills the remaining height
	Tiles                     // preview of a kiosk page, from Items
	TicketPreview             // preview of a ticket, from Ticket
	Calls                     // preview of hall calls, from Rows: large figure as the letter, its heading, remark, number
	Queues                    // preview of hall queues, from Rows: name, numbers
	Photo                     // Image, as large as the remaining height allows
	PointPicker               // Image with a point to place on it; sends Pointed; fills the remaining height
	Table                     // Rows under Columns; see table.go; fills the remaining height unless FullHeight
	Select                    // a drop-down of Rows, which shows the rows that are On; sends Picked; see MultiSelect
	Check                     // a tick box, set if On; sends Pressed
	Fold                      // heads rare fields, which the flow adds while it is On; sends Pressed
	Stats                     // cards from Rows: Text above a large End, then Detail; one with an ID sends Picked
	HeatMap                   // Sheet as a heat map
	BrandPreview              // previews of Brand for the owner named in Text; with a Ticket and services in Rows, also of the queue's
	Thumbs                    // Rows as pictures to pick; see thumbs.go; fills the remaining height unless FullHeight
	Photos                    // the Images of Rows side by side, each above its Text
	Month                     // Rows as the days of some weeks; see month.go; fills the remaining height
	Diary                     // a week of appointments; see diary.go; fills the remaining height
	Toolbar                   // a title and controls on one line; see diary.go
	Suggestions               // a few Rows that suit the field above, whose arrows mark one as On; a click sends Picked
)

// Block is one element of a column. Its Kind decides which of the other fields apply.
type Block struct {
	Kind             Kind
	ID               string
	Text             phrase.Text // label, sentence, or an image's alternative text
	Value            string      // what is typed, shown, or encoded
	Error            phrase.Text // validation error
	HalfWidth        bool        // two such blocks share a row
	HidesLabel       bool        // a choice whose label is obvious, so announced but not drawn
	Secret           bool        // input is masked; Digits or a Note hold a PIN, which no screen reader gets
	Multiline        bool        // a field of several lines
	KeepsTextOnFocus bool        // a field that is corrected rather than retyped: focus does not select its text
	Form             bool        // part of a form: reserves space for Error, and sends FocusLost
	Required         bool        // while it is empty, Enter in another field focuses it
	Severity         Severity    // of a Note
	Glyph            string      // the name of an icon
	Rows             []Row
	FullHeight       bool          // a list tall enough for all its rows; a photo only as tall as its width requires
	MultiSelect      bool          // a multi-select list: Space toggles, Enter continues
	Grid             bool          // a Select that opens as a grid of its rows' glyphs
	Options          []phrase.Text // of a Choice; on a Field, tabs beside its label, such as languages; both send Chose
	Chosen           int           // -1 is none
	Items            []screen.Item // buttons, also inside a Note; of a Table, the selected row's context menu
	Sheet            SheetData
	Chart            screen.Chart
	Ticket           Ticket
	Image            image.Image
	Point            image.Point   // on Image, in thousandths of its width and height
	Points           []image.Point // other points, which a PointPicker only shows

	MaxLength int // of a Field of one line that takes more characters than textlimit.MaxLine

	PassesText bool // a Check that may get the focus while the user types on: its characters send TypedAhead

	Diary  []DiaryDay
	Inline bool // a control without a drawn label, on the line of the Toolbar or the control before it
	Steps  bool // a field in which Up, Down, Page Up and Page Down send Stepped

	Size    ThumbSize // of Thumbs and Photos
	Movable bool      // Thumbs that can be put in order; sends Moved

	Brand    brand.Identity
	Swatches []brand.Colour // of a Choice: one for each option

	Columns []Column
	Filter  bool        // a table has a field that narrows it
	NoMatch phrase.Text // shown when the filter leaves no row, if "Nothing found" would mislead
	Empty   phrase.Text // shown by a table without rows, or a field or drop-down without a value
	Hint    phrase.Text // small print under a control or a chart's title, or in a Note
	On, Off bool        // On: ticked or unfolded. Off: disabled
	Today   string      // as 2006-01-02; gives a field a calendar, which sends Typed in DateLayout, then FocusLost
	Day     string      // likewise: the day that the field's text is taken to mean, on which the calendar opens
	Browse  *ChooseFile // gives a field a button that opens this dialog; the flow gets Typed, then FocusLost
}

// TypedAhead reports text that was typed on a Check with PassesText.
type TypedAhead struct{ ID, Text string }

// IsLabelledInput reports whether a block is a field of any kind whose label is drawn.
func (b Block) IsLabelledInput() bool {
	isInput := b.Kind == Field || b.Kind == Choice || b.Kind == Select || b.Kind == Check
	return isInput && !b.HidesLabel && !b.Text.Empty()
}

// Ticket is the content of a ticket preview.
type Ticket struct {
	Office   string
	Number   string
	Priority string
	Service  string
	Call     string
	Where    []string
	Subtitle string
	Wait     string
	Note     string
	ScanHint string
	Address  string
	CodeHint string
	Code     string
	Issued   string
	Large    bool
	Crest    string
}

// Severity is the severity of a note.
type Severity int

// The severities, the mildest first.
const (
	Info Severity = iota
	Warning
	Alarm
)

// Row is a row of a list. In a LabelValues block, Text is the label and End the value.
type Row struct {
	ID     string
	Glyph  string
	Letter string // on a plate, in place of the icon
	Number string // of a ticket, before the text
	Text   phrase.Text
	Detail phrase.Text
	Warn   bool
	End    phrase.Text // at the right edge
	On     bool        // selected or ticked
	Off    bool        // disabled
	Cells  []Cell      // of a Table: the columns after the first, which shows Letter or Glyph, Number and Text
	Order  int64       // of a Table: like Cell.Order, for the first column

	Keywords            string // of a Table: unseen words by which the filter finds it too
	HiddenUnlessMatched bool   // of a Table: hidden unless it is selected, or the filter finds it

	Image   image.Image // of Thumbs and Photos, and of a Table whose rows have a Picture
	Picture string      // names Image in PicturesVisible; Glyph stands in until it is drawn
}

// StatusLine is a status or error message.
type StatusLine struct {
	Severity Severity
	Text     phrase.Text
	Action   screen.Item // such as Undo; none without an ID
}

// Warn returns a warning with a text from the catalogue. The arguments are those of [phrase.T].
func Warn(key string, pairs ...string) StatusLine {
	return StatusLine{Severity: Warning, Text: phrase.T(key, pairs...)}
}

// Version returns the small print that names the program's version, or nothing if that is empty.
func Version(text string) []Block {
	if text == "" {
		return nil
	}
	return []Block{{Kind: SecondaryText, ID: "version", Text: phrase.T("common.version", "Version", text)}}
}

// Pressed says that a button was pressed, by finger or key.
type Pressed struct{ ID string }

// Typed reports a field's new text.
type Typed struct{ ID, Text string }

// FocusLost reports that a form field lost the focus.
type FocusLost struct{ ID string }

// Fields holds the text of fields by ID.
type Fields map[string]string

// With returns a copy of f with t applied. f is unchanged, because other models may share it.
func (f Fields) With(t Typed) Fields {
	all := make(Fields, len(f)+1)
	maps.Copy(all, f)
	all[t.ID] = t.Text
	return all
}

// Chose says which option was chosen.
type Chose struct {
	ID     string
	Option int
}

// Picked reports which row of a list was picked.
type Picked struct{ ID, Row string }

// Pointed reports where the point of a PointPicker was put.
type Pointed struct {
	ID      string
	Point   image.Point
	Dragged bool // the mouse button has been held since the previous Pointed
}

// Button returns a button with a label and an icon.
func Button(id string, label phrase.Text, glyph string) screen.Item {
	return screen.Item{ID: id, Role: screen.Button, Label: label, Glyph: glyph}
}

// Primary returns a button for the page's main action.
func Primary(id string, label phrase.Text, glyph string) screen.Item {
	b := Button(id, label, glyph)
	b.Primary = true
	return b
}

// Back returns a button bound to BackKey.
func Back(id string, label phrase.Text, glyph string) screen.Item {
	b := Button(id, label, glyph)
	b.Value = BackKey
	return b
}

// Forward returns a primary button bound to ForwardKey.
func Forward(id string, label phrase.Text, glyph string) screen.Item {
	b := Primary(id, label, glyph)
	b.Value = ForwardKey
	return b
}

// Item returns the button with this ID, from anywhere on the page.
func (p Page) Item(id string) (screen.Item, bool) {
	for _, it := range p.Items() {
		if it.ID == id {
			return it, true
		}
	}
	return screen.Item{}, false
}

// Items lists every button of the page. If two buttons have the same key, the earlier gets it.
func (p Page) Items() []screen.Item {
	all := slices.Concat(p.Breadcrumbs, p.Header, p.Tabs, p.MoreTabs)
	for _, b := range p.Blocks() {
		if b.Kind != Tiles { // their Items are only a preview of a kiosk's buttons
			all = append(all, b.Items...)
		}
	}

	if p.Line.Action.ID != "" {
		all = append(all, p.Line.Action)
	}
	return slices.Concat(all, p.Buttons, p.Menu, p.Keys, p.Frame.items())
}

// AllTabs returns the tabs in the order in which keys step through them.
func (p Page) AllTabs() []screen.Item { return slices.Concat(p.Tabs, p.MoreTabs) }

// ButtonForKey returns the button that a key presses.
func (p Page) ButtonForKey(key string) (screen.Item, bool) {
	for _, it := range p.Items() {
		if it.Value == key && key != "" {
			return it, true
		}
	}
	return screen.Item{}, false
}

// DefaultButton returns the button that Enter in a field presses: one bound to Enter, or a primary one without a key. A
// button with another key must be pressed deliberately: Enter after a stray click must not change the office.
func (p Page) DefaultButton() (screen.Item, bool) {
	for _, it := range p.Buttons {
		if it.Value == ForwardKey || it.Primary && it.Value == "" {
			return it, true
		}
	}
	return screen.Item{}, false
}

// Blocks returns the page's blocks in reading order.
func (p Page) Blocks() []Block {
	return slices.Concat(p.Top, p.Left, p.Right, p.Bottom)
}

// Block returns the block with this ID.
func (p Page) Block(id string) (Block, bool) {
	for _, b := range p.Blocks() {
		if b.ID == id {
			return b, true
		}
	}
	return Block{}, false
}

// Standard shortcut keys. A button's Item.Value is its shortcut, as printed on the key cap.
const (
	BackKey     = "Esc"
	ForwardKey  = "Enter"
	PasteKey    = "Ctrl+V" // also triggered by pasting several lines into a field
	ContrastKey = "F8"
	LanguageKey = "F9"
)

// IsSpreadsheetText reports whether copied text comes from a spreadsheet: it has several lines, and
// at least half of them have a tab between words.
func IsSpreadsheetText(text string) bool {
	var lines, tabbed int
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if line != "" {
			lines++
			if strings.Contains(line, "\t") {
				tabbed++
			}
		}
	}

	return lines > 1 && 2*tabbed >= lines && utf8.ValidString(text)
}

// DateLayout is the format in which a field's calendar enters the chosen date.
const DateLayout = "2.01.2006"
