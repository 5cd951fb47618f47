package computers

import (
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/booking"
	"okienko/office/machines"
)

// After an office is restored from a backup or rescued from one computer's data, its other
// computers may have newer data, which they move aside. This file tells the manager about that
// "replaced" data. rescue_lostdata.go recovers the appointments and calendar entries in it.

// recoverable says what the manager can recover next from the replaced data.
type recoverable int

const (
	nothingToRecover     recoverable = iota
	bookingsToRecover                // appointments
	bookingsAfterUpgrade             // appointments, once the office has finished its upgrade
	entriesToRecover                 // entries of the calendar
)

// nextToRecover returns what can be recovered next, and how many of those there are. Appointments
// come before the calendar, since staff may have moved them away from a closure that is among the
// entries.
func (f fleet) nextToRecover() (_ recoverable, count int) {
	if _, n := f.lostBookings(); n > 0 {
		if f.canReturnBookings() {
			return bookingsToRecover, n
		}
		return bookingsAfterUpgrade, n
	}
	if _, n := f.lostEntries(); n > 0 {
		return entriesToRecover, n
	}
	return nothingToRecover, 0
}

// dataLoss sums up the data that was replaced lately.
type dataLoss struct {
	names  []string         // of the computers that have replaced data; nil if there are none
	newest ReplacedData     // the newest of that data
	holder machines.Machine // the computer that has it
}

func (f fleet) recentDataLoss() (loss dataLoss) {
	for _, machine := range f.list {
		status, _ := f.memberStatus(machine.ID)
		if !f.isRecent(status.Replaced) {
			continue
		}
		loss.names = append(loss.names, machine.Title())
		if status.Replaced.Until > loss.newest.Until {
			loss.newest = status.Replaced
			loss.holder = machine
		}
	}
	return loss
}

// replacedDataWarning says which computers have lost data, and offers to recover what can be. While
// there is something to recover, it is a risk. Afterwards it is a notice that can be acknowledged.
func (f fleet) replacedDataWarning() []section.Warning {
	loss := f.recentDataLoss()
	if loss.names == nil {
		return nil
	}

	text, details := f.dataLossTexts(loss)
	warning := section.NewWarning(string(machines.DataReplaced), section.Risk, text)
	var button section.Remedy
	var todo []phrase.Text
	switch next, count := f.nextToRecover(); next {
	case nothingToRecover:
		warning.Severity = section.Notice
		warning.Notice = machines.Notice{Kind: machines.DataReplaced, At: loss.newest.Until}
		button = showRemedy(loss.holder)
	case bookingsToRecover:
		button = remedy("restore.do_return", returnBookingsID)
		button.NeedsRightTo = booking.ReturnBookings{}
		todo = []phrase.Text{phrase.Plural("restore.bookings", count), phrase.T("restore.bookings_week")}
	case bookingsAfterUpgrade:
		button = remedy("admin.way_upgrade", string(upgrading))
		todo = []phrase.Text{phrase.Plural("restore.bookings", count), phrase.T("restore.bookings_upgrade")}
	case entriesToRecover:
		warning.Notice = f.declineEntriesNotice(loss.newest)
		button = remedy("restore.do_return_calendar", returnCalendarID)
		button.NeedsRightTo = officeEntry
		todo = []phrase.Text{phrase.Plural("restore.entries", count), phrase.T("restore.entries_now")}
	}

	warning.Remedies = []section.Remedy{button}
	warning.Detail = phrase.Literal(i18n.LocalizeAll(f.env.Lang, append(todo, details...)))
	return []section.Warning{warning}
}

// dataLossTexts says from when the replaced data is, and where it lies.
func (f fleet) dataLossTexts(loss dataLoss) (text phrase.Text, details []phrase.Text) {
	until := f.dateTime(loss.newest.Until)
	if loss.newest.Rescued { // after a rescue the data need not be newer than the office's, so no span is named
		text = phrase.T("restore.replaced_until", "Name", loss.holder.Title(), "Until", until)
	} else {
		text = phrase.T("restore.replaced_span", "From", f.dateTime(loss.newest.Backup), "Until", until)
		details = append(details, phrase.T("restore.replaced", "Names", strings.Join(loss.names, ", ")))
	}

	if loss.newest.Folder != "" {
		details = append(details, phrase.T("restore.replaced_where", "Name", loss.holder.Title(), "Folder", loss.newest.Folder))
	}
	return text, details
}

// declineEntriesNotice returns the notice that the user acknowledges in order to do without the lost
// entries. It is zero if the user may not edit the calendar.
//
// A notice is identified by its kind and time, and the plain notice about this data may be
// acknowledged already. Adding one millisecond makes this a separate notice. The members look for
// it too, and then let the office review the recovered appointments.
func (f fleet) declineEntriesNotice(data ReplacedData) machines.Notice {
	if f.env.Forbids(officeEntry) != nil {
		return machines.Notice{}
	}
	return machines.Notice{Kind: machines.DataReplaced, At: data.Until + 1}
}
