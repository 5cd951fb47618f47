package computers

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// An office is restored by continuing from a backup, and rescued by continuing from one surviving
// computer's data. In both cases its other computers may have newer data, which they move to a
// separate folder. This file recovers the appointments and calendar entries in that "replaced"
// data, when the manager follows the warning of warnings_lostdata.go. The code also says "return"
// for recovering.

// ReplacedData describes data that a computer had beyond the backup from which the office was restored.
type ReplacedData struct {
	Backup, Until queue.Moment // the span of that data
	At            queue.Moment // when it was moved away
	Folder        string       // where it is now, within the computer's data folder; empty if only appointments were kept
	Bookings      int          // appointments in it that the office lacks, or has in an older version
	Entries       int          // likewise for entries of the calendar
	Rescued       bool         // a rescue replaced it, so it may reach back before Backup
}

// RecoverBookings asks to recover the appointments in a computer's replaced data.
type RecoverBookings struct{ From machines.ID }

// BookingsRecovered is the result of RecoverBookings. Reason is empty on success.
type BookingsRecovered struct{ Reason phrase.Text }

// ReadLostCalendar asks for the calendar entries in a computer's replaced data. They then go to the
// review of changes.
type ReadLostCalendar struct{ From machines.ID }

// LostCalendarRead is the result of ReadLostCalendar. Reason is empty on success.
type LostCalendarRead struct {
	Changes queue.CalendarChanges
	Reason  phrase.Text
}

// restoreNoticePeriod is how long the manager is told of replaced data.
const restoreNoticePeriod = 7 * 24 * time.Hour

// isRecent reports whether data was replaced, and within restoreNoticePeriod.
func (f fleet) isRecent(data ReplacedData) bool {
	return data.At != 0 && f.now.Since(data.At) < restoreNoticePeriod
}

// The items that start a recovery.
const (
	returnBookingsID = "return_bookings"
	returnCalendarID = "return_calendar"
)

// officeEntry is only used to check a right, and is never sent. Whoever may save an entry for the
// whole office may recover the calendar.
var officeEntry = queue.SaveEntry{Entry: plan.CalendarEntry{Who: plan.Subjects{Office: true}}}

// lostBookings returns the computer with the newest data that contains appointments to recover, and
// the number of those appointments.
func (f fleet) lostBookings() (from machines.ID, n int) {
	from, r := f.newestReplaced(func(r ReplacedData) bool { return r.Bookings > 0 })
	return from, r.Bookings
}

// lostEntries is like lostBookings, but considers only the newest data. Older data may have an
// entry that was withdrawn later.
func (f fleet) lostEntries() (from machines.ID, n int) {
	_, newest := f.newestReplaced(func(ReplacedData) bool { return true })
	from, r := f.newestReplaced(func(r ReplacedData) bool { return r.Entries > 0 && r.Until == newest.Until })
	return from, r.Entries
}

// newestReplaced returns the newest replaced data that matches, and its computer. Among equally new
// data it prefers a computer that is on.
func (f fleet) newestReplaced(matches func(ReplacedData) bool) (holder machines.ID, newest ReplacedData) {
	for _, machine := range f.list {
		c, _ := f.memberStatus(machine.ID)
		isNewer := c.Replaced.Until > newest.Until
		isAsNewAndOn := c.Replaced.Until == newest.Until && c.Reachable
		if matches(c.Replaced) && (isNewer || isAsNewAndOn) {
			holder, newest = machine.ID, c.Replaced
		}
	}
	return holder, newest
}

func (f fleet) canReturnBookings() bool {
	return f.office.level >= office.Needs(booking.ReturnBookings{})
}

func (m *Model) recoverBookings() {
	if from, n := m.lostBookings(); n > 0 {
		m.requestFrom(from, RecoverBookings{From: from})
	}
}

// requestFrom requests something that only one computer has, or asks the user to switch that
// computer on.
func (m *Model) requestFrom(holder machines.ID, i Intent) {
	for _, machine := range m.list {
		if c, _ := m.memberStatus(machine.ID); machine.ID == holder && !c.Reachable {
			m.nav.Warn(phrase.T("restore.line_switch_on", "Name", machine.Title()))
			return
		}
	}
	m.requestAndWait(i)
}

// onBookingsRecovered reports the result, and goes on to recover the calendar, since nobody would
// look for a second step. It stops with a warning instead if the appointments have come back
// without their contacts, or if the user may not edit the calendar.
func (m *Model) onBookingsRecovered(r BookingsRecovered) {
	switch _, entries := m.lostEntries(); {
	case !r.Reason.Empty():
		m.nav.Warn(r.Reason)
	case m.isOnlyPublicDataReplaced():
		m.warn("restore.line_no_contacts")
	case entries > 0 && m.env.Forbids(officeEntry) == nil:
		m.readLostCalendar()
	case entries > 0:
		m.warn("restore.line_calendar_next")
	default:
		m.nav.Inform(phrase.T("restore.line_returned"))
	}
}

func (m *Model) readLostCalendar() {
	if from, n := m.lostEntries(); n > 0 {
		m.requestFrom(from, ReadLostCalendar{From: from})
	}
}

func (m *Model) onCalendarRead(r LostCalendarRead) {
	switch {
	case !r.Reason.Empty():
		m.nav.Warn(r.Reason)
	case r.Changes.Count() == 0:
		m.nav.Inform(phrase.T("setup.no_changes"))
	default:
		m.nav.ClearNotice()
	}
}

// isOnlyPublicDataReplaced reports whether the replaced data is all from kiosks and public displays, which have no
// keys to residents' contacts.
func (f fleet) isOnlyPublicDataReplaced() (only bool) {
	for _, machine := range f.list {
		if c, _ := f.memberStatus(machine.ID); f.isRecent(c.Replaced) {
			if machine.Trusted() {
				return false
			}
			only = true
		}
	}
	return only
}
