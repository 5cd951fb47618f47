// Package ical writes the calendar file of an appointment (RFC 5545). All files of one booking
// describe the same entry, so a later one moves or cancels it, whether it was mailed or downloaded.
package ical

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"
)

// Event is an appointment in plain values.
type Event struct {
	Booking   string // its identifier; the file has only a digest of it
	Changes   int    // how often it was moved or cancelled
	Cancelled bool
	Start     time.Time
	Minutes   int
	Written   time.Time // now

	Title    string // often seen by others: without the reason of the visit
	Location string
	Details  string
	Link     string // the booking's page, or ""

	// Mail addresses, for a file that is mailed. With them it is an invitation, which mail programs
	// enter and update by themselves.
	From, To string
}

// remindBefore is when the calendar reminds its owner: one hour before the start.
const remindBefore = "-PT1H"

// ContentType returns the media type of the file.
func (e Event) ContentType() string {
	if e.From == "" {
		return "text/calendar; charset=UTF-8"
	}
	return "text/calendar; method=" + string(e.method()) + "; charset=UTF-8"
}

// method returns what a mailed file asks of a calendar. A downloaded file names no method, since
// RFC 5546 allows one only together with an organizer.
func (e Event) method() ics.Method {
	if e.Cancelled {
		return ics.MethodCancel
	}
	return ics.MethodRequest
}

// File returns the calendar file. Its times are in UTC, which is unambiguous also when the clocks change.
func (e Event) File() []byte {
	file := ics.NewCalendar()
	file.SetProductId("-//Okienko//Appointments//EN")

	event := file.AddEvent(e.uid())
	event.SetSequence(e.Changes)
	event.SetDtStampTime(e.Written)
	event.SetStartAt(e.Start)
	event.SetEndAt(e.Start.Add(time.Duration(e.Minutes) * time.Minute))
	e.describe(event)

	if e.From != "" {
		file.SetMethod(e.method())
		event.SetOrganizer(e.From)
		event.AddAttendee(e.To, ics.ParticipationStatusAccepted, ics.WithRSVP(false))
	}
	if e.Cancelled {
		event.SetStatus(ics.ObjectStatusCancelled)
	} else {
		event.SetStatus(ics.ObjectStatusConfirmed)
		e.remind(event.AddAlarm())
	}

	return []byte(file.Serialize(ics.WithNewLineWindows))
}

// uid returns the entry's identifier. It is a digest of the booking's identifier, because calendars
// are shared.
func (e Event) uid() string {
	sum := sha256.Sum256([]byte("calendar entry " + e.Booking))
	return hex.EncodeToString(sum[:16]) + "@okienko"
}

func (e Event) describe(event *ics.VEvent) {
	event.SetClass(ics.ClassificationPrivate)
	event.SetSummary(text(e.Title))
	if e.Location != "" {
		event.SetLocation(text(e.Location))
	}
	if e.Details != "" {
		event.SetDescription(text(e.Details))
	}
	if e.Link != "" {
		event.SetURL(e.Link)
	}
}

func (e Event) remind(alarm *ics.VAlarm) {
	alarm.SetAction(ics.ActionDisplay)
	alarm.SetTrigger(remindBefore)
	alarm.SetDescription(text(e.Title))
}

// text drops carriage returns, for which the format has no escape.
func text(s string) string { return strings.ReplaceAll(s, "\r", "") }

// Location joins a building's name and address for Event.Location. It returns only the address if
// that has the name already.
func Location(name, address string) string {
	if strings.Contains(strings.ToLower(address), strings.ToLower(name)+",") || name == "" {
		return address
	}
	return name + ", " + address
}
