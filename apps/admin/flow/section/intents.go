package section

import (
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// OpenCalendarEntry is an intent that asks the window to show the calendar's form. If the plan has
// an entry with the ID of Entry, the form edits that entry. Otherwise it begins a new entry with
// the fields of Entry filled in.
type OpenCalendarEntry struct {
	Entry         plan.CalendarEntry
	IsTodaysHours bool // the form begins at the hours, and Enter applies them

	// RequiredBecause, if set, says why the entry must be made. The form shows that, and counts as unsaved from the start.
	RequiredBecause phrase.Text
}

// OpenPlaylist asks for a screen's playlist. It is shown under the entry Screens, so that people who edit no content
// can see it too.
type OpenPlaylist struct{ Screen signage.ScreenID }

// OpenPlays asks for the proof of play of one item.
func OpenPlays(item signage.ItemID) Open {
	return Open{NavItem: Screens, Item: "plays:" + string(item)}
}

// ComplaintItem is the item of [History] that opens the answer to a complaint.
const ComplaintItem = "skipped/"

// OpenComplaint asks for the answer to a complaint about today's latest ticket with a number, or
// for today's list of tickets if number is empty.
func OpenComplaint(number string) Open { return Open{NavItem: History, Item: ComplaintItem + number} }

// OpenHandbook asks to show a page of the handbook in a browser.
type OpenHandbook struct{ Lang, Page string }
