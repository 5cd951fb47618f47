// Package section is what the frame of the manager's window and its sections know of each other.
// A section is a package with
//
//	func Update(Model, any, section.Window) (Model, []Intent)
//	func (Model) Page(section.Window) page.Page
//
// It gets every event, and the user's input while it is shown. It keeps its pages, notice and
// commands in a nav.State, and writes each page with package builder. Package backups is a short example.
package section

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/refusal"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Window is the window as a section sees it.
type Window struct {
	Entry   Entry // the one that is shown; none while the window is locked
	Lang    string
	Zone    *time.Location
	Now     queue.Moment
	Current bool          // it is in contact with the office
	Who     plan.PersonID // signed in; empty in an office without PINs
	Forbids refusal.Check
	Self    machines.ID
	Client  string // its name in the log
	Folder  string // where files go unless the user chooses

	OnlyEdits bool // it is on an editor's computer
}

// Entry is a line of the sidebar. A section may have several.
type Entry string

// The entries.
const (
	Now          Entry = "tab_now"
	Appointments Entry = "tab_appointments"
	Statistics   Entry = "tab_figures"
	NextWeek     Entry = "tab_next_week"
	Content      Entry = "tab_content"
	Screens      Entry = "tab_screens"
	Services     Entry = "tab_office"
	Departments  Entry = "tab_departments"
	Hours        Entry = "tab_hours"
	People       Entry = "tab_staff"
	Settings     Entry = "tab_settings"
	Online       Entry = "tab_online"
	Computers    Entry = "tab_machines"
	Backups      Entry = "tab_backups"
	History      Entry = "tab_trace"

	Attention Entry = "tab_attention" // the status line opens it
)

// Open tells a section that the window has turned to one of its entries. Without an Item, it
// goes on where the user left that entry. As an intent, Open asks the window to turn there.
type Open struct {
	Entry Entry
	Item  string // a thing or an inner page, in the section's own terms
}

// Hit is something that the search can find.
type Hit struct {
	Open
	Name phrase.Text
	Also string // further words that find it
}
