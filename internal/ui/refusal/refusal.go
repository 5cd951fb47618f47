// Package refusal explains to users why the rules refuse a command.
package refusal

import (
	"strconv"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The keys that Of adds to a refusal's Facts.
const (
	aboutAppointments = "appointments"
	aboutEntry        = "entry"
)

// Of returns a command's refusal, which may be nil, ready for Text. Where naming the missing right would mislead, it adds
// a fact that says what the command was about. For example, booking needs the right to issue tickets, but a clerk who
// lacks that right is told that she may not change appointments.
func Of(c office.Command, r *queue.Refusal) *queue.Refusal {
	if r == nil || r.Code != office.NoRight {
		return r
	}

	right := r.Facts["right"]
	switch c.(type) {
	case booking.Command, audittrail.RecordContactView:
		if right == string(plan.Issue) {
			return &queue.Refusal{Code: r.Code, Facts: map[string]string{"right": right, aboutAppointments: "yes"}}
		}
	case queue.SaveEntry, queue.RemoveEntry:
		// The sentence for EditHours suits a calendar entry already. Any other right gets a sentence about entries.
		if right != string(plan.EditHours) {
			return &queue.Refusal{Code: r.Code, Facts: map[string]string{"right": right, aboutEntry: "yes"}}
		}
	}
	return r
}

// Text returns a refusal as a sentence with the remedy. It names a missing right.
func Text(r *queue.Refusal) phrase.Text {
	if r.Code == office.NoRight {
		if r.Facts[aboutAppointments] != "" {
			return phrase.T("agenda.forbidden")
		}
		if r.Facts[aboutEntry] != "" {
			return phrase.T("forbidden.entry")
		}
		return phrase.T("forbidden." + r.Facts["right"])
	}

	t := phrase.Text{Key: "refusal." + string(r.Code), With: r.Facts}
	if r.Code == queue.UnseenEntry {
		date, _ := calendar.ParseDate(r.Facts["date"])
		t.With = map[string]string{"date": calendartext.FormatDate(date)}
	}
	t.N, _ = strconv.Atoi(r.Facts["minutes"]) // chooses the plural form, in a sentence that counts minutes
	return t
}

// Check is a function that returns why the signed-in person may not give a command, or nil.
type Check func(c interface{ Kind() string }) *queue.Refusal

// Allow disables a button whose command the person may not give, and returns the reason.
func (check Check) Allow(button screen.Item, command interface{ Kind() string }) (screen.Item, phrase.Text) {
	if r := check(command); r != nil {
		button.Off = true
		button.Primary = false
		return button, Text(r)
	}
	return button, phrase.Text{}
}
