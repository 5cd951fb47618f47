package calendareditor

import (
	"slices"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// After each input, the [form] is turned into a draft in three steps: its fields are read into a
// calendar entry, questions settle what is ambiguous about that entry, and a preview says what the
// entry would do. This file runs those steps.

// draft is the calendar entry that results from the [form], with its errors and effects.
// [Model.compose] rebuilds it after each input, and pages only read it.
type draft struct {
	preview // zero while a field is invalid
	entry   plan.CalendarEntry
	dates   []calendar.Date // the entry's first days, from today on

	closure plan.CalendarEntry // saved with the entry, or zero; see form_closeddays.go

	errors       []fieldError // invalid fields, or else unanswered questions
	questions    []question
	asksWithdraw bool         // the form has the field for the entry's WithdrawUntil
	remarks      []page.Block // notes on what was decided without a question
}

// hasPreview reports whether all fields are valid. Questions may still be open.
func (d *draft) hasPreview() bool { return d.next != nil }

func (d *draft) asks(id string) bool {
	return slices.ContainsFunc(d.questions, func(q question) bool { return q.id == id })
}

// lacksEnd reports whether the question about the entry's end still waits for its answer.
func (d *draft) lacksEnd() bool {
	return slices.ContainsFunc(d.errors, func(f fieldError) bool { return f.id == endID })
}

// compose rebuilds the draft from the form. It also gives the form the IDs of new entries.
func (m *Model) compose() {
	f := &m.form
	if f.id == "" && f.what != "" {
		f.id = m.newID()
	}

	entry, errors := readEntry(f, m.plan, m.today())
	if f.what == "" || errors != nil {
		m.draft = draft{entry: entry, errors: errors}
		return
	}

	in := m.newInquiry(entry)
	d := in.complete(entry)
	if days := f.closedWeekdays(d.entry); days != nil {
		f.closureID = m.closureID()
		d = in.withClosure(d, days, f.closureID)
	}
	for _, q := range d.questions {
		if !slices.Contains(q.answers, f.texts[q.id]) {
			d.errors = append(d.errors, fieldError{q.id, phrase.T("dates.fault_answer")})
		}
	}

	// The preview looks at the model's draft, to see which questions are asked and open.
	m.draft = m.withWithdrawal(d, in)
	m.draft.preview = m.previewOf(m.formChange(), quickPreview)
	m.draft.notes = append(m.draft.notes, m.draft.remarks...)
}

// withWithdrawal asks up to which day booked appointments are to be withdrawn, which means that they
// lose their time. It applies to a closure or an absence that lasts until further notice, and so
// may well be over before the later appointments. Nothing is asked if no appointment is affected,
// unless the stored entry has such a day already.
func (m *Model) withWithdrawal(d draft, in inquiry) draft {
	if !d.entry.IsIndefinite() || d.entry.IsClosedForGood() || d.lacksEnd() {
		return d
	}
	if m.form.old.WithdrawUntil.IsZero() && len(m.appointments.DisplacedByPlan(in.planWith(d.entry), m.env.Now)) == 0 {
		return d
	}

	d.asksWithdraw = true
	if day, ok := calendartext.ParseLastDay(m.form.text(withdrawID), m.today()); ok {
		d.entry.WithdrawUntil = day
	} else {
		d.errors = append(d.errors, fieldError{withdrawID, phrase.T("setup.fault_date")})
	}
	return d
}

// withTypedSentence returns the draft with the form's sentence for residents. It is a shortcut for
// compose that compares no days, which is slow in a large office. ok is false if the shortcut does not
// apply: the preview did not show the old sentence, or the new sentence is empty or invalid.
func (m *Model) withTypedSentence(d draft) (_ draft, ok bool) {
	if !d.hasPreview() {
		return d, false
	}

	lang := m.form.shownLang(m.env.Lang)
	before := d.entry.Sentence.In(lang)
	r := entryReader{form: &m.form, plan: m.plan}
	d.entry.Sentence = r.names(sentenceID, m.form.sentence)
	d.entry = m.plan.Tidied(d.entry)
	after := d.entry.Sentence.In(lang)
	if after == "" || r.errors != nil || ruleErrors(m.plan, d.entry) != nil {
		return d, false
	}

	// The lines that residents will read end with the sentence, so only that end is replaced.
	d.lines = slices.Clone(d.lines)
	for i, line := range d.lines {
		if start, found := strings.CutSuffix(line, " "+before); found {
			d.lines[i] = start + " " + after
			ok = true
		}
	}
	return d, ok
}

// formChange returns the change that would save the draft.
func (m *Model) formChange() change {
	return change{from: m.form.old, to: m.draft.entry, closure: m.changeOfClosure(m.draft.closure)}
}
