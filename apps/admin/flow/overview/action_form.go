package overview

import (
	"time"
	"unicode/utf8"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/queue"
)

// All the manager's actions share one form, of which each action uses a few fields. This file has
// that form, and the controls that several actions need: a duration, and a text for residents.

// form holds the input for an action.
type form struct {
	duration       time.Duration     // of a stop, a message or help
	hall           int               // index in Model.hallChoices
	text           plan.Names        // a message or a reason, which residents will read
	hours          string            // today's opening hours, as typed
	helper         plan.DepartmentID // the department that is to help the selected one
	helpedServices []plan.ServiceID  // the services that it is to help with; none means all

	// These describe a stop.
	services     []plan.ServiceID // none means the whole department
	endsServing  bool             // the residents who wait are not served during the stop
	appointments appointmentsChoice

	// These describe a transfer.
	destinationKind destinationKind
	to              string      // ID of the destination
	where           queue.Where // the ticket's position in its new queue
}

// The values of form.duration that are not lengths of time.
const (
	noDuration      time.Duration = -1 // the user must choose, so a stray Enter does not stop a service
	unknownDuration time.Duration = -2 // until tickets are resumed, or the day ends
	restOfDay       time.Duration = 0
)

func defaultDurations() []time.Duration {
	return []time.Duration{15 * time.Minute, 30 * time.Minute, time.Hour, restOfDay}
}

// newForm returns the initial form of an action.
func (m Model) newForm(a actionKind) form {
	f := form{duration: noDuration, destinationKind: toService, where: queue.ByArrival}
	switch a {
	case stopTickets:
		f.services = m.shownServices()
	case resumeTickets:
		f.services = m.servicesToResume(m.shownServices())
	case changeHours:
		f.hours = calendartext.FormatHours(m.office.Queue.Day.Span(m.cfg.Zone))
	case showMessage, startHelp:
		f.duration = restOfDay // a harmless default for these
	case clearMessage:
		f.hall = m.form.hall // it is opened from the message's form, and keeps that choice
	}
	return f
}

// setter returns a function that sets a field of the form, and clears the notice, which may be
// about the previous input.
func (pb *pageBuilder) setter[T any](field *T) func(T) {
	return func(value T) {
		*field = value
		pb.nav.ClearNotice()
	}
}

// addDurationChoice adds the choice of form.duration.
func (pb *pageBuilder) addDurationChoice(durations []time.Duration) *page.Block {
	name := func(d time.Duration) phrase.Text {
		switch d {
		case restOfDay:
			return phrase.T("now.until_today")
		case unknownDuration:
			return phrase.T("now.until_unknown")
		}
		if d > time.Hour {
			return phrase.Plural("common.hours", int(d.Hours()))
		}
		return phrase.Plural("common.minutes", int(d.Minutes()))
	}

	options := builder.OneOf(pb.form.duration, pb.setter(&pb.form.duration), name, durations...)
	return pb.Choice("until", "now.field_until", options)
}

// until returns the chosen end time, or 0 for the end of the day.
func (m Model) until() queue.Moment {
	if m.form.duration <= 0 { // noDuration, unknownDuration or restOfDay
		return 0
	}
	return m.now.Add(m.form.duration)
}

// addTextFields adds the fields for a text shown to residents, one per language, each with its length.
func (pb *pageBuilder) addTextFields(label string) {
	for i, lang := range plan.Languages(pb.office.Queue.Plan.Language) {
		b := pb.Field("text_"+lang, phrase.T("now.field_in."+lang), pb.form.text.Only(lang), pb.setter(pb.form.text.At(lang)))
		if i == 0 { // the office's own language
			b.Text = phrase.T(label, "In", i18n.InLanguage(pb.lang, lang))
		}
		b.HalfWidth = i > 0

		length := utf8.RuneCountInString(b.Value)
		args := []string{"Number", itoa(length), "All", itoa(maxTextLength)}
		if length > maxTextLength {
			b.Error = phrase.T("now.too_long", args...)
		} else {
			b.Hint = phrase.T("now.length", args...)
		}
	}
}

// maxTextLength is the maximum length of a text for residents, in characters.
const maxTextLength = 140

// isTooLong reports whether any translation exceeds maxTextLength.
func isTooLong(n plan.Names) bool {
	for _, text := range []string{n.PL, n.EN, n.UK} {
		if utf8.RuneCountInString(text) > maxTextLength {
			return true
		}
	}
	return false
}

// tidied returns a text for residents without stray spaces, in each language.
func tidied(n plan.Names) plan.Names {
	return plan.Names{PL: plan.Tidy(n.PL), EN: plan.Tidy(n.EN), UK: plan.Tidy(n.UK)}
}
