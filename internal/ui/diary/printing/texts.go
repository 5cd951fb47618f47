package printing

import (
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/printstatus"
)

// sentences localizes the texts that are not empty, and joins them with spaces.
func sentences(s session.Session, texts ...phrase.Text) phrase.Text {
	var all []string
	for _, t := range texts {
		if !t.Empty() {
			all = append(all, s.Localize(t))
		}
	}
	return phrase.Literal(strings.Join(all, " "))
}

func (subject Subject) name(s session.Session) phrase.Text {
	if subject.IsSlip() {
		return phrase.T("printing.slip", "When", s.FormatDateTime(subject.At))
	}
	if subject.FirstFound != "" {
		return phrase.T("printing.found")
	}
	return phrase.T("printing.list", "Day", s.DayName(subject.Day))
}

// text describes what has become of a job.
func (j job) text(s session.Session) phrase.Text {
	text := printstatus.Text(s.Lang, j.report)
	if j.report.Stage.IsSuccess() && j.lacksNames {
		return sentences(s, text, phrase.T("diary.printed_without_names"))
	}
	return text
}

// backgroundText is like text, for use outside the diary. A finished job also says what was
// printed, since the clerk may read it much later.
func (j job) backgroundText(s session.Session) phrase.Text {
	if j.isUnderWay() {
		return j.text(s)
	}
	return phrase.T("printing.news", "What", s.Localize(j.subject.name(s)), "Result", s.Localize(j.text(s)))
}

// text returns the dialog's question, preceded by the reason for asking it.
func (d printerDialog) text(s session.Session) phrase.Text {
	var why phrase.Text
	switch r := d.failed.report; {
	case !d.storeError.Empty():
		why = d.storeError
	case r.Cause.NeedsChoice():
		why = printstatus.Cause(r.Cause, r.Printer)
	case d.printers.Current != "":
		why = phrase.T("printing.current", "Printer", d.printers.Current)
	}

	switch {
	case d.stage == listing:
		return sentences(s, why, phrase.T("printing.looking"))
	case d.printers.Cause != "":
		return printstatus.Cause(d.printers.Cause, "")
	case len(d.printers.Names) == 0:
		return sentences(s, why, phrase.T("printing.none"))
	case d.failed.tag != "":
		return sentences(s, why, phrase.T("printing.choose_and_print"))
	}
	return sentences(s, why, phrase.T("printing.choose"))
}
