package calendareditor

import (
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// Where an entry is ambiguous, its draft has questions (see form_questions.go). This file draws them. It
// also draws the field for the last day on which an entry without an end withdraws appointments.

// questionFields adds the draft's questions below the grid, where they are visible however long the
// form is.
func (pb *pageBuilder) questionFields() {
	// After a mouse click no ring shows the focus, so a note points to the question.
	if open := pb.openQuestion(); open != "" && open == pb.form.shownQuestion {
		pb.Note(page.Info, phrase.T("dates.answer_below"))
	}

	for _, q := range pb.draft.questions {
		options := pb.answers(q.id, "", q.answers)
		var b *page.Block
		if q.id == accessID {
			b = pb.Select(q.id, "", options)
			b.Empty = phrase.T("dates.choose")
		} else {
			b = pb.Choice(q.id, "", options)
		}
		b.Text = q.text
		b.Hint = q.hint
		b.HalfWidth = !q.isWide
	}

	if pb.draft.asksWithdraw {
		b := pb.textField(withdrawID, phrase.T("dates.withdraw"))
		b.HalfWidth = true
		b.Today = pb.today().String()
		b.Hint = phrase.T("dates.withdraw_hint")
		if pb.form.text(withdrawID) == "" {
			pb.suggestWithdrawal()
		}
	}

	const showsMissing = false // see form.skippedQuestion
	pb.showErrors(pb.Page.Left, showsMissing)
}

// suggestWithdrawal adds a button that fills in the last day of the entry's first week as the day
// up to which appointments are withdrawn.
func (pb *pageBuilder) suggestWithdrawal() {
	first := pb.today()
	if len(pb.draft.dates) > 0 {
		first = pb.draft.dates[0]
	}
	date := calendartext.FormatDate(first.AddDays(daysPerWeek - 1))

	fill := pb.Model.onEdit(func(text string) { pb.form.set(withdrawID, text) })
	pb.Actions("suggested", pb.Button("withdraw_week", phrase.T("dates.withdraw_week", "Date", date), func() {
		fill(date)
		pb.focusOn(withdrawID)
	}))
}
