// Package section defines what the frame of the manager's window and its sections know of each
// other. A section is a part of the window, such as Statistics, and is written as a package with
//
//	func Update(Model, any, section.Env) (Model, []Intent)
//	func (Model) Page(section.Env) page.Page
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

// Env is what a section knows of the window. The frame passes a fresh one with every call.
type Env struct {
	NavItem     NavItem // the entry that is shown; empty while the window is locked
	Lang        string
	Zone        *time.Location
	Now         queue.Moment
	IsConnected bool          // the window is in contact with the office
	User        plan.PersonID // who is signed in; empty in an office without PINs
	Forbids     refusal.Check // returns why the user may not give a command here, or nil
	Self        machines.ID   // the computer that the window runs on
	Client      string        // the window's name in the log
	Folder      string        // the default folder for saved files

	IsEditorComputer bool // the computer was added only to edit content
}

// NavItem is a line of the sidebar. A section may have several.
type NavItem string

// The entries of the sidebar.
const (
	Now          NavItem = "tab_now"
	Appointments NavItem = "tab_appointments"
	Statistics   NavItem = "tab_figures"
	NextWeek     NavItem = "tab_next_week"
	Content      NavItem = "tab_content"
	Screens      NavItem = "tab_screens"
	Services     NavItem = "tab_office"
	Departments  NavItem = "tab_departments"
	Hours        NavItem = "tab_hours"
	People       NavItem = "tab_staff"
	Settings     NavItem = "tab_settings"
	Online       NavItem = "tab_online"
	Computers    NavItem = "tab_machines"
	Backups      NavItem = "tab_backups"
	History      NavItem = "tab_trace"

	Attention NavItem = "tab_attention" // the status line opens it
)

// Open notifies a section that one of its entries is now shown. Without an Item, the section
// continues where the user left that entry. As an intent, Open asks the window to show the entry.
type Open struct {
	NavItem NavItem
	Item    string // a thing or an inner page, in the section's own terms
}

// Hit is something that the window's search can find. Picking it applies its Open.
type Hit struct {
	Open
	Name     phrase.Text
	Keywords string // further words that find it

	// The search visits each page that a hit leads to, to learn its fields. These two spare it visits.
	IsThing bool   // the hit is no page, but one of the office's things, such as a computer or a notice
	Family  string // is shared by pages that are alike, such as the departments' queues; optional
}
