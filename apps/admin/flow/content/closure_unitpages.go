package content

import (
	"fmt"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/closures"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// A unit, such as a library, keeps its closed days and its opening hours in the calendar, which is
// another section of Management. Screens announce both by themselves, so they are not in the list of
// items. This file has the buttons that lead from the list and from the editor to that calendar.

// closureButtons adds a button for each calendar entry that the unit's screens announce, since the
// list has only items.
func (pb *listPages) closureButtons() {
	unit := pb.office.homeUnit(pb.list.unit)
	today := pb.office.dateOf(pb.office.now)
	if !pb.office.mayEditUnitCalendar(unit) {
		return
	}

	var buttons []screen.Item
	for e := range closures.Announced(pb.office.plan, unit, today) {
		days := strings.TrimSpace(hourstext.When(e.When, today, pb.office.env.Lang) + " " + calendartext.FormatHours(e.During))
		id := fmt.Sprint("closure_", len(buttons))
		open := func() { pb.out.request(section.OpenCalendarEntry{Entry: *e}) }
		buttons = append(buttons, pb.Button(id, phrase.T("unitdays.change", "Days", days), open))
	}
	if len(buttons) > 0 {
		pb.Actions("closures", buttons...)
	}
}

// hoursAdvice says who changes the opening hours that the item shows, or leads to the calendar.
func (pb *editorPages) hoursAdvice() {
	var buttons []screen.Item
	switch unit := pb.editor.buffer.Unit; {
	case pb.office.mayEditUnitCalendar(unit):
		pb.SmallPrint(phrase.T("unitdays.hours_hint"))
		buttons = append(buttons, pb.Button("change_hours", phrase.T("unitdays.hours"), func() {
			pb.out.request(section.OpenCalendarEntry{Entry: plan.CalendarEntry{What: plan.OtherHours, Who: onlyUnit(unit)}})
		}))
	case pb.office.mayCloseOffice():
		pb.SmallPrint(phrase.T("unitdays.hours_hint"))
		buttons = append(buttons, pb.Button("change_hours", phrase.T("unitdays.hours"), func() { pb.out.request(section.Open{NavItem: section.Hours}) }))
	case unit != "":
		pb.SmallPrint(phrase.T("unitdays.hours_ask"))
	default:
		pb.SmallPrint(phrase.T("editor.hours_hint"))
	}

	buttons = append(buttons, pb.heldHoursOffer()...)
	if len(buttons) > 0 {
		pb.Actions("hours", buttons...)
	}
}
