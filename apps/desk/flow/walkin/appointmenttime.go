package walkin

import (
	"slices"
	"strings"
	"time"

	"okienko/apps/desk/flow/part"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A walk-in may have an appointment recorded elsewhere. A booked ticket queues from its
// appointment time, so the clerk enters that time. The queue's rule decides whether it is still
// valid, and the result is shown before the ticket is issued.

// hourID is the ID of the field for the appointment's time.
const hourID = "booked_for"

func focusHour(w part.Env) { w.BeginDetour(hourID) }

// checkHour reports whether the field is empty or contains a time. If not, it shows the error.
func checkHour(w part.Env) bool {
	_, ok := parseHour(w, inputOf(w).BookedFor)
	if ok {
		return true
	}
	return w.CheckField(hourID, phrase.T("deskforms.no_hour"))
}

// bookedFor returns the time that was entered, or zero.
func bookedFor(w part.Env) queue.Moment {
	at, _ := parseHour(w, inputOf(w).BookedFor)
	return at
}

// bookingsAtHour returns the office's own appointments for a service at the time that was entered.
func bookingsAtHour(w part.Env, service plan.ServiceID) []booking.Booking {
	return slices.DeleteFunc(w.DueBookings(), func(b booking.Booking) bool { return b.Service != service || b.At != bookedFor(w) })
}

// parseHour parses a time today, such as "10:30", "10.30", "1030" or "10". Empty text yields zero.
func parseHour(w part.Env, text string) (queue.Moment, bool) {
	if strings.TrimSpace(text) == "" {
		return 0, true
	}
	clock, ok := calendartext.ParseTime(text)
	if !ok {
		return 0, false
	}
	today := w.Now.Time().In(w.Zone)
	return queue.At(time.Date(today.Year(), today.Month(), today.Day(), 0, int(clock), 0, 0, w.Zone)), true
}

// addHour adds the appointment's time, and says whether the person is too early or too late for it.
func addHour(w part.Env, f *part.Form) {
	setHour := w.InputSetter(func(in *input, text string) { in.BookedFor = text })
	field := f.Field(hourID, phrase.T("deskforms.hour"), inputOf(w).BookedFor, setHour)
	field.Empty = phrase.T("deskforms.hour_empty")
	switch booked := bookedFor(w); {
	case booked == 0:
	case w.Office.OnTime(booked, w.Now):
		field.Hint = phrase.T("desk.booked_for", "Time", w.FormatTime(booked))
	case booked > w.Now:
		field.Hint = phrase.T("desk.booked_early", "Time", w.FormatTime(booked))
	default:
		field.Hint = phrase.T("desk.booked_late", "Time", w.FormatTime(booked))
	}
}
