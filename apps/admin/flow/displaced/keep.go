package displaced

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Some of the appointments that a change displaces could still take place; see [booking.State.Keep].
// Only the manager knows whether somebody will receive those residents, so a review asks her, and
// suggests no answer.

// KeepID is the ID of the question whether appointments stand.
const KeepID = "keep"

// keepAnswer is the answer to that question. Its value is the last part of a catalogue key.
type keepAnswer string

const (
	unanswered  keepAnswer = ""
	keepThem    keepAnswer = "stand"
	withdrawAll keepAnswer = "withdrawn"
)

// Keepable returns the appointments that a change displaces, and that can be kept. after is a result of
// [Calendar.DayAfterCommand].
func (c Calendar) Keepable(after *queue.State) []booking.Booking {
	bookings := c.bookings
	bookings.Bookings = slices.Clone(bookings.Bookings)
	return bookings.Keep(after, &c.queue.Plan)
}

// KeepableByPlan is like [Calendar.Keepable], for a change that adopts the plan p.
func (c Calendar) KeepableByPlan(p *plan.Plan, now queue.Moment) []booking.Booking {
	after := c.queue
	after.Plan = *p
	after.Now = now
	return c.Keepable(&after)
}

// Keeps reports whether the user has chosen to keep the appointments that can be kept.
func (m Model) Keeps() bool { return m.answer == keepThem }

// Lost returns the appointments of a list that the change affects, given the user's answer.
func (m Model) Lost(list, keepable []booking.Booking) []booking.Booking {
	if !m.Keeps() {
		return list
	}
	return except(slices.Clone(list), keepable)
}

// MissingAnswer returns why the change cannot be applied yet, or an empty text if it can.
func (m Model) MissingAnswer(keepable []booking.Booking) phrase.Text {
	if len(keepable) > 0 && m.answer == unanswered {
		return phrase.T("now.fault_appointments")
	}
	return phrase.Text{}
}

// AddKeepQuestion asks whether the keepable appointments stand, if there are any.
func (m *Model) AddKeepQuestion(b *builder.Builder, keepable []booking.Booking) {
	if len(keepable) == 0 {
		return
	}

	name := func(a keepAnswer) phrase.Text { return phrase.T("now.appointments." + string(a)) }
	options := builder.OneOf(m.answer, builder.Setter(&m.answer), name, keepThem, withdrawAll)
	b.Choice(KeepID, "displaced.ask_keep", options).Hint = phrase.Plural("displaced.keepable", len(keepable))
}

// Warnings returns the note on how many appointments of a list the change affects, given the user's
// answer. There is none until she has answered, or if all of them are kept.
func (m Model) Warnings(list, keepable []booking.Booking) []page.Block {
	if m.answer != withdrawAll {
		list = except(slices.Clone(list), keepable)
	}
	if len(list) == 0 {
		return nil
	}
	return []page.Block{WarningText(list)}
}

// WarningsBeforeReview is like [Model.Warnings], for a form whose review has yet to ask the question.
func WarningsBeforeReview(list, keepable []booking.Booking) []page.Block {
	notes := Model{}.Warnings(list, keepable)
	if len(keepable) == 0 {
		return notes
	}

	text := phrase.Plural("displaced.decide_next", len(keepable))
	return append(notes, page.Block{Kind: page.Note, ID: "keepable", Severity: page.Warning, Text: text})
}
