package calendareditor

import (
	"slices"

	"okienko/apps/admin/flow/legacydates"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// The dates in a plan's legacy fields can open a building on a day that the manager believes to be
// closed; see [legacydates.UnexpectedOpenings]. The calendar warns of such days, and offers to
// close them or to confirm them.

// UnexpectedOpeningWarning returns a warning about the first unexpected opening, or an empty text
// if there is none.
func (m Model) UnexpectedOpeningWarning(w section.Env) phrase.Text {
	m.env = w
	if all := legacydates.UnexpectedOpenings(m.plan, m.today()); all != nil {
		return m.unexpectedOpeningText(all[0])
	}
	return phrase.Text{}
}

func (m *Model) unexpectedOpeningText(s legacydates.UnexpectedOpening) phrase.Text {
	key := "dates.range_opens"
	if s.IsDayOff {
		key = "dates.day_off_misses"
	}
	days := builder.Map(s.Days, func(d calendar.Date) string {
		return i18n.Weekday(m.env.Lang, d.Weekday()) + ", " + calendartext.FormatDate(d)
	})
	return phrase.T(key, "Name", m.wording().nameOf(subject{siteKind, string(s.Site)}), "Days", shortList(days))
}

// unexpectedOpeningPrompt asks whether the days of the first unexpected opening should be closed or
// stay open. Only a user who may make entries for the whole office is asked.
func (pb *pageBuilder) unexpectedOpeningPrompt() {
	all := legacydates.UnexpectedOpenings(pb.plan, pb.today())
	if all == nil || !slices.Contains(pb.permitted, subject{kind: officeKind}) {
		return
	}

	opening := all[0]
	text := pb.unexpectedOpeningText(opening)
	button := func(id, label string, do func(*plan.Plan)) screen.Item {
		return pb.button(id, label, func() {
			pb.revealDay(opening.Days[0])
			about := phrase.Literal(pb.localize(text) + "\n" + pb.localize(phrase.T(label)))
			pb.review(change{edit: do, revision: pb.plan.Revision, about: about})
		})
	}

	pb.Note(page.Warning, text).ID = "surprise"
	pb.Actions("surprise_answers",
		button("close_days", "dates.do_close", opening.Close),
		button("keep_open", "dates.do_keep", func(p *plan.Plan) {
			opening.Confirm(p, i18n.Localize(p.Lang(), phrase.T("dates.extra_day")))
		}))
}
