// Package printstatus tells the user what has become of a job on an office printer, and what to do
// about it.
package printstatus

import (
	"slices"

	"okienko/internal/status/printjob"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
)

// Cause names a cause with its remedy. The text is empty if the cause is.
func Cause(cause printjob.Cause, printer string) phrase.Text {
	if cause == "" {
		return phrase.Text{}
	}
	return phrase.T("printing.cause."+string(cause), "Printer", printer)
}

// Text describes a job's latest report in a language.
func Text(lang string, r printjob.Report) phrase.Text {
	sentences := func(texts ...phrase.Text) phrase.Text {
		return phrase.Literal(i18n.LocalizeAll(lang, slices.DeleteFunc(texts, phrase.Text.Empty)))
	}

	cause := Cause(r.Cause, r.Printer)
	if r.StatusText != "" {
		cause = sentences(cause, phrase.T("printing.status_text", "Text", r.StatusText))
	}

	verdict := phrase.T("printing.not_printed")
	if r.MayBePartial {
		verdict = phrase.T("printing.maybe_partial")
	}

	switch r.Stage {
	case printjob.Sending:
		if r.Printer == "" {
			return phrase.T("diary.printing")
		}
		return phrase.T("printing.sending", "Printer", r.Printer)
	case printjob.Waiting:
		if r.Cause.IsDelay() {
			return phrase.T("printing.waits", "Cause", i18n.Localize(lang, cause))
		}
		return phrase.T("printing.waits_briefly", "Cause", i18n.Localize(lang, cause))
	case printjob.NotSent:
		return sentences(verdict, cause)
	case printjob.Withdrawn:
		return sentences(verdict, cause, phrase.T("printing.withdrawn"))
	case printjob.Stuck:
		return sentences(cause, phrase.T("printing.stuck", "Printer", r.Printer))
	case printjob.Dropped:
		return sentences(verdict, phrase.T("printing.dropped", "Printer", r.Printer))
	case printjob.Vanished:
		return phrase.T("printing.vanished", "Printer", r.Printer)
	case printjob.Printed:
		return phrase.T("printing.printed", "Printer", r.Printer)
	case printjob.Parked:
		return phrase.T("printing.parked", "Printer", r.Printer)
	}
	return phrase.T("printing.received", "Printer", r.Printer)
}
