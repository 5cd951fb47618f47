package appointments

import (
	"strings"

	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
)

// codeItem begins the item of section.Open that names an appointment by its code.
const codeItem = "code:"

// OfCode reports whether an item is that of a CodeHit.
func OfCode(item string) bool { return strings.HasPrefix(item, codeItem) }

// CodeHit returns the appointment whose code a text is, on whatever day.
func (m Model) CodeHit(text string, w section.Window) (section.Hit, bool) {
	b, found := m.calendar.ByCode(strings.Join(strings.Fields(text), ""))
	if !found {
		return section.Hit{}, false
	}
	name := m.calendar.When(b.At, w.Lang) + " · " + m.calendar.Matter(b, w.Lang)
	return section.Hit{Open: section.Open{Entry: section.Appointments, Item: codeItem + b.Code}, Name: phrase.Words(name)}, true
}

// withCodeHit turns to the day of a CodeHit's item, and selects its appointment.
func (m Model) withCodeHit(item string, w section.Window) Model {
	if b, found := m.calendar.ByCode(strings.TrimPrefix(item, codeItem)); found {
		m = m.withList(byDay)
		m.date, m.typedDate = calendar.DateOf(b.At.Time(), w.Zone), nil
		m.people, m.byCode = displaced.Selecting(b.ID), b.ID
	}
	return m
}

// addCodes gives a table of appointments a column of their codes.
func (pb *pageBuilder) addCodes(table *page.Block, people []booking.Booking) {
	table.Columns = append(table.Columns, page.Column{Head: phrase.T("appointments.code")})
	for i, b := range people {
		var code page.Cell
		if pb.calendar.Sees(pb.w.Who, b) == booking.InFull || b.ID == pb.byCode {
			code.Text = phrase.Words(phrase.InThrees(b.Code))
		}
		table.Rows[i].Cells = append(table.Rows[i].Cells, code)
	}
}
