package legacydates

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// Special hours for a range of days, such as "7–15 in July", are stored as one record for each working
// day. Special hours open their day whatever the week says. So if the office stops working on Fridays,
// July's Fridays would stay open. This file drops those records while the manager edits the week, and
// brings them back if she types Friday's hours anew.
//
// Three plans take part: inForce is the saved plan, and before and edited are the manager's draft
// before and after one edit.

// FitToWeeks makes the ranges of special hours in edited follow its weeks.
func FitToWeeks(inForce, before, edited *plan.Plan, today calendar.Date) {
	for _, site := range calendars(edited) {
		if before.HoursOf(site).Week == edited.HoursOf(site).Week {
			continue
		}
		for _, special := range comingRangeDays(inForce, site, today) {
			fitDay(before, edited, site, special)
		}
	}
}

// comingRangeDays returns the special hours of one calendar that follow its week: those of coming
// working days within a range. A single special day was chosen on purpose, and so was a record that
// keeps a building open on the office's day off.
func comingRangeDays(p *plan.Plan, site plan.SiteID, today calendar.Date) (days []calendar.Special) {
	all := p.HoursOf(site).Special
	for _, special := range all {
		isComingWorkingDay := !special.Date.Before(today) && regularHours(p, site, special.Date).Valid()
		if isComingWorkingDay && special.IsInRange(all) && !specialRecord(site, special).isStayingOpen(p) {
			days = append(days, special)
		}
	}
	return days
}

// fitDay drops a day's special hours if the edit has closed its weekday, and restores them if the
// edit has opened it. Other special hours that the manager has entered for that day stay.
func fitDay(before, edited *plan.Plan, site plan.SiteID, special calendar.Special) {
	wasWorkingDay := regularHours(before, site, special.Date).Valid()
	isWorkingDay := regularHours(edited, site, special.Date).Valid()
	hours := edited.HoursOf(site)

	if wasWorkingDay && !isWorkingDay && slices.Contains(hours.Special, special) {
		drop(edited, specialRecord(site, special))
	}
	if !wasWorkingDay && isWorkingDay && hours.Hours(special.Date).Why != calendar.BySpecial {
		put(edited, specialRecord(site, special))
	}
}

func specialRecord(site plan.SiteID, s calendar.Special) record {
	return record{site: site, date: s.Date, hours: s.Hours, reason: s.Reason}
}
