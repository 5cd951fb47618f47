package computers

import (
	"strings"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// An office is restored by continuing from a backup, and rescued by continuing from one surviving
// computer's data. In both cases its other computers may have newer data, which they move to a
// separate folder. This file reports that "replaced" data, and recovers the appointments and
// calendar entries in it that do not return by themselves. The code also says "return" for
// recovering.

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

// The items that start a recovery.
const (
	returnBookingsID = "return_bookings"
	returnCalendarID = "return_calendar"
)

// officeEntry is only used to check a right, and is never sent. Whoever may save an entry for the
// whole office may recover the calendar.
var officeEntry = queue.SaveEntry{Entry: plan.CalendarEntry{Who: plan.Subjects{Office: true}}}

// replacedDataWarning says which computers have lost data to a restore, and where the newest of
// that data is. It takes one of three forms:
//
//   - While appointments can be recovered, it is a risk that cannot be acknowledged.
//   - Otherwise, while calendar entries can be recovered, it is a risk that only people who may
//     edit the calendar can acknowledge.
//   - Otherwise it is a plain notice.
//
// Appointments are recovered before the calendar, since staff may have moved them away from a
// closure that is among the entries.
func (f fleet) replacedDataWarning() []section.Warning {
	var names []string
	var newest ReplacedData
	var holder machines.Machine
	for _, machine := range f.list {
		status, _ := f.memberStatus(machine.ID)
		if status.Replaced.At == 0 || f.now.Since(status.Replaced.At) >= restoreNoticePeriod {
			continue
		}
		names = append(names, machine.Title())
		if status.Replaced.Until > newest.Until {
			newest = status.Replaced
			holder = machine
		}
	}
	if names == nil {
		return nil
	}

	text := phrase.T("restore.replaced_span", "From", f.dateTime(newest.Backup), "Until", f.dateTime(newest.Until))
	details := []phrase.Text{phrase.T("restore.replaced", "Names", strings.Join(names, ", "))}
	if newest.Folder != "" {
		details = append(details, phrase.T("restore.replaced_where", "Name", holder.Title(), "Folder", newest.Folder))
	}
	if newest.Rescued { // after a rescue the data need not be newer than the office's, so no span is named
		text = phrase.T("restore.replaced_until", "Name", holder.Title(), "Until", f.dateTime(newest.Until))
		details = details[1:] // only where the data lies
	}
	warning := section.NewNotice(machines.Notice{Kind: machines.DataReplaced, At: newest.Until}, text, showRemedy(holder))

	// While something can be recovered, a risk with a button for the recovery replaces the plain
	// notice.
	if _, count := f.lostBookings(); count > 0 {
		r := remedy("admin.way_upgrade", string(upgrading))
		how := "restore.bookings_upgrade"
		if f.canReturnBookings() {
			r = remedy("restore.do_return", returnBookingsID)
			how = "restore.bookings_week"
			r.NeedsRightTo = booking.ReturnBookings{}
		}
		warning = section.NewWarning(warning.Cause, section.Risk, text, r)
		details = append([]phrase.Text{phrase.Plural("restore.bookings", count), phrase.T(how)}, details...)
	} else if _, count := f.lostEntries(); count > 0 {
		r := remedy("restore.do_return_calendar", returnCalendarID)
		r.NeedsRightTo = officeEntry
		warning = section.NewWarning(warning.Cause, section.Risk, text, r)
		if f.env.Forbids(r.NeedsRightTo) == nil {
			// Acknowledging this notice declines the entries. A notice is identified by its kind
			// and time, and the plain notice above may be acknowledged already. Adding one
			// millisecond makes this a separate notice. The members look for it too, and then
			// let the office review the returned appointments.
			warning.Notice = machines.Notice{Kind: machines.DataReplaced, At: newest.Until + 1}
		}
		details = append([]phrase.Text{phrase.Plural("restore.entries", count), phrase.T("restore.entries_now")}, details...)
	}

	warning.Detail = phrase.Literal(i18n.LocalizeAll(f.env.Lang, details))
	return []section.Warning{warning}
}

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
		if c, _ := f.memberStatus(machine.ID); c.Replaced.At != 0 && f.now.Since(c.Replaced.At) < restoreNoticePeriod {
			if machine.Trusted() {
				return false
			}
			only = true
		}
	}
	return only
}
