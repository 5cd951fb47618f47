package calendareditor

import (
	"slices"
	"strings"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/hourstext"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// Weekly hours can close some weekdays, as in "mon-fri 8-15, wed closed". An entry of the kind
// OtherHours cannot always do that alone. For example, it cannot cancel a duty, which is an entry
// that keeps something open although the rest of the office is closed. The form then saves a second
// entry, a closure of those weekdays, together with the hours.

// typedClosedDays returns the weekdays that the end of the hours field declares closed, such as
// Wednesday in "mon-fri 8-15, wed closed".
func (f *form) typedClosedDays() []time.Weekday {
	words := strings.Fields(strings.NewReplacer(",", " , ", ";", " , ").Replace(f.text(hoursID)))
	if len(words) == 0 {
		return nil
	}

	// The last word must mean "closed", which parses as empty hours.
	end := len(words) - 1
	span, isRead := calendartext.ParseHours(strings.Trim(words[end], "."))
	if !isRead || span.Valid() {
		return nil
	}

	start := end // the closed days follow the last time
	for start > 0 && !strings.ContainsAny(words[start-1], "0123456789") {
		start--
	}

	// Weekdays can only be parsed together with hours, so they are given the whole day.
	names := strings.Trim(strings.Join(words[start:end], " "), ", ")
	typed, _ := calendartext.ParseEntryHours(names + " 0-24")
	return filter(weekdays, func(day time.Weekday) bool { return typed.Week[day].Valid() })
}

// closedWeekdays returns the weekdays that the user has closed by the weekly hours of e, or nil.
func (f *form) closedWeekdays(e plan.CalendarEntry) []time.Weekday {
	if e.What != plan.OtherHours || e.Week == (calendar.Week{}) {
		return nil
	}

	withoutHours := filter(weekdaysOf(e.When), func(day time.Weekday) bool { return !e.Week[day].Valid() })
	if f.byWeekday || f.texts[otherDaysID] == closed { // the user has said something about every weekday
		return withoutHours
	}
	return filter(withoutHours, among(f.typedClosedDays()))
}

// closureID returns the ID for the form's closure: that of the stored closure, or else an unused one.
func (m *Model) closureID() plan.EntryID {
	if stored := m.storedClosure(); stored.ID != "" {
		return stored.ID
	}
	if _, isTaken := m.plan.Entry(m.form.closureID); isTaken || m.form.closureID == "" {
		return m.newID()
	}
	return m.form.closureID
}

// withClosure adds to a draft the question whether each duty on the closed days should stay. It also
// adds the closure of those days, with the given ID, if that does something which the hours do not.
func (in inquiry) withClosure(d draft, days []time.Weekday, id plan.EntryID) draft {
	hours := d.entry
	closure := plan.CalendarEntry{ID: id, What: plan.Closed, Who: hours.Who, Except: hours.Except, When: hours.When}
	closure.When.Weekdays = days

	in.base = in.planWith(hours) // the closure is judged on top of the hours
	closure, questions := in.askDuties(closure)
	for _, q := range questions {
		q.implied = yes // Hours without a closure leave a duty in force.
		d.questions = append(d.questions, q)
	}

	// Stored hours without a closure gain none for a further service while their week and subjects
	// stay the same, since an unrelated edit would then close something.
	old := in.form.old
	isAsStored := hours.Week == old.Week && isSame(plan.CalendarEntry{Who: hours.Who}, plan.CalendarEntry{Who: old.Who})
	mayCloseMore := !isAsStored || hourstext.ClosureOf(in.plan, old).ID != ""
	if closure.Cancels != nil || mayCloseMore && in.closesMore(closure, hours.ID) {
		d.closure = closure
	}
	return d
}

// storedClosure returns the closure that was saved together with the edited entry, or a zero entry
// if there is none.
func (m *Model) storedClosure() plan.CalendarEntry { return hourstext.ClosureOf(m.plan, m.form.old) }

// changeOfClosure returns the change that replaces the stored closure with next, which may be zero.
// It returns nil if they are the same.
func (m *Model) changeOfClosure(next plan.CalendarEntry) *change {
	stored := m.storedClosure()
	if stored.ID == next.ID && isSame(stored, next) {
		return nil
	}
	return &change{from: stored, to: next}
}

// closesMore reports whether a closure takes hours from a service that the given entry leaves
// open in the regular week. For example, an entry opens the office on Saturdays, and a department
// that works on all other days follows it.
func (in inquiry) closesMore(closure plan.CalendarEntry, entry plan.EntryID) bool {
	services := filter(namedSubjects(in.base, &closure), ofKind(serviceKind))
	if services == nil {
		return false
	}

	// Judge by the regular week: keep only the given entry and the entries that change every week
	// for good, except duties, about which the user is asked separately.
	withoutDuties := *in.base
	withoutDuties.Calendar = filter(in.base.Calendar, func(e plan.CalendarEntry) bool {
		return e.ID == entry || e.IsLasting() && e.What != plan.OnDuty
	})
	return slices.ContainsFunc(firstDates(closure.When, in.today), func(d calendar.Date) bool {
		day := withoutDuties.On(d).UsualWith(entry)
		return slices.ContainsFunc(services, func(s subject) bool { return plannedHours(day, s).Valid() })
	})
}
