package diary

import (
	"slices"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
)

// columns returns the columns for a view that draws the list as a table. Private columns are left
// out when the table is copied, since nothing would ever erase a surname from the copy.
//
// It returns nil while remarks are shown, because a table's cells would cut them short.
func (c *content) columns() []page.Column {
	if c.showsRemarks() {
		return nil
	}

	all := []page.Column{
		{Header: phrase.T("appointments.time")},
		{Header: phrase.T("appointments.service")},
		{Header: phrase.T("admin.fact_state")},
		{Header: phrase.T("appointments.code")},
		{Header: phrase.T("diary.desk"), Private: true, Extra: true},
	}
	if c.departments != nil {
		all[len(all)-1].Header = phrase.T("diary.department")
	}
	if c.hasNames {
		all = slices.Insert(all, nameColumn, page.Column{Header: phrase.T("bookingcard.name"), Private: true})
		all = slices.Insert(all, remarkColumn, page.Column{Header: phrase.T("bookingcard.remark"), Private: true})
	}
	return all
}

// The indexes of the two columns that exist only in an office that takes surnames.
const (
	nameColumn   = 2
	remarkColumn = 3
)

// cells returns an appointment's row of that table. The text for the desk includes details such as requested support.
func (c *content) cells(s session.Session, b booking.Booking, name, state, desk phrase.Text) []page.Cell {
	when := s.FormatTime(b.At)
	code := ""
	if c.days == nil { // no week is shown, and the rows may be of any day
		when = calendartext.FormatDate(s.Bookings.Zone.Date(b.At)) + " " + when
	}
	if !c.key.isCallListShown && c.showsCode(s, b) {
		code = phrase.GroupDigits(b.Code)
	}

	all := []page.Cell{
		{Text: phrase.Literal(when)},
		{Text: phrase.Literal(s.ServiceNames(b))},
		{Text: state},
		{Text: phrase.Literal(code)},
		{Text: desk, Tone: page.Dim},
	}
	if c.hasNames {
		cell := page.Cell{Text: name}
		if s.Localize(name) != "" {
			cell.Order = -1 // before every row without a surname
		}
		all = slices.Insert(all, nameColumn, cell)
		var mark page.Cell
		if c.hasRemark(s, b) {
			mark = page.Cell{Text: phrase.T("diary.has_remark"), Order: -1}
		}
		all = slices.Insert(all, remarkColumn, mark)
	}
	return all
}
