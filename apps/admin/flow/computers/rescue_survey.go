package computers

import (
	"slices"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
)

// Before a rescue, a survey asks every computer that stored the office's data whether it still has
// that data, and how new it is. On this page the manager picks the computer whose data the office
// will continue from. The survey proposes the one with the newest data.

// surveyOutcome says whether a rescue can go on after the survey.
type surveyOutcome int

const (
	surveyRunning     surveyOutcome = iota // there is no answer yet
	surveyOfficeLives                      // the office works, and needs no rescue
	surveyNoSource                         // no computer with data is selected
	surveyReady                            // the office can continue from the selected computer
)

func (r rescue) outcome() surveyOutcome {
	isUselessSource := func(s Survivor) bool { return s.ID == r.from && !s.hasData() }
	switch {
	case !r.hasSurvey:
		return surveyRunning
	case r.survey.HasLeader:
		return surveyOfficeLives
	case r.from == "" || slices.ContainsFunc(r.survey.Machines, isUselessSource):
		return surveyNoSource
	}
	return surveyReady
}

func (r *rescue) onSurveyed(s Surveyed) {
	r.survey = s
	r.hasSurvey = true
	r.from = s.Best
}

func (s Survivor) hasData() bool { return s.Responds && !s.Empty }

func (r rescue) countAnswering() (n int) {
	for _, s := range r.survey.Machines {
		if s.Responds {
			n++
		}
	}
	return n
}

func (r rescue) allAnswer() bool { return r.countAnswering() == len(r.survey.Machines) }

func (pb *pageBuilder) rescueSurveyPage() {
	state := &pb.rescue
	pb.page.Title = phrase.T("rescue.title")
	pb.buttons(pb.backTo(overview))

	outcome := state.outcome()
	if outcome == surveyRunning {
		pb.Heading(phrase.T("rescue.looking"))
		return
	}

	pb.Heading(phrase.Plural("rescue.answer", state.countAnswering()))
	isStopUnexplained := !pb.contact.Current && !pb.isStoppedByDamage() && !pb.contact.RunsTwice()
	if outcome == surveyReady && state.allAnswer() && isStopUnexplained {
		pb.Body(phrase.T("rescue.no_leader"))
	}

	list := page.Block{Kind: page.List, ID: "survivors", Rows: builder.Map(state.survey.Machines, pb.survivorRow)}
	pb.Rows(list, func(i int) { state.from = state.survey.Machines[i].ID })
	if outcome == surveyOfficeLives {
		pb.Note(page.Info, phrase.T("rescue.lives")).Glyph = "check"
	} else {
		pb.Note(page.Warning, pb.lossWarning())
	}

	if outcome == surveyReady {
		pb.page.Focus = nextID // so that Enter goes on, however soon the computers have answered
		pb.buttons(pb.nextButton("rescue.do_take", "arrow-right", func() { pb.show(rescueKey) }))
	}
}

func (pb *pageBuilder) survivorRow(survivor Survivor) page.Row {
	row := page.Row{
		ID:    string(survivor.ID),
		Glyph: "screen",
		Text:  phrase.Literal(pb.displayName(survivor.Name, survivor.IsReplaced)),
		On:    survivor.ID == pb.rescue.from && survivor.hasData(),
		Off:   !survivor.hasData(),
	}

	switch {
	case !survivor.Responds:
		row.Detail = phrase.T("rescue.silent")
		row.Warn = true
	case survivor.Empty:
		row.Detail = phrase.T("rescue.empty")
		row.Warn = true
	case pb.rescue.survey.IsSplit: // neither side has all data, so the manager chooses by what each has served
		row.Detail = phrase.Literal(pb.lastServedText(feed.Side{Served: survivor.Served}))
		return row
	case survivor.ID == pb.rescue.survey.Best && pb.rescue.outcome() == surveyReady:
		row.Detail = phrase.T("rescue.newest")
	case survivor.IsSelf:
		row.Detail = phrase.T("rescue.here")
	}

	if survivor.Newest > 0 {
		row.End = phrase.Literal(pb.dateTime(survivor.Newest))
	}
	return row
}

// lossWarning says that data newer than the source machine's may be lost. If the office has split,
// nobody knows since when the sides differ.
func (pb *pageBuilder) lossWarning() phrase.Text {
	if pb.rescue.survey.IsSplit {
		return phrase.T("twice.rescue_first")
	}
	for _, survivor := range pb.rescue.survey.Machines {
		if survivor.ID == pb.rescue.from && survivor.Newest > 0 {
			return phrase.T("rescue.may_be_lost", "Date", pb.date(survivor.Newest), "Time", pb.clock(survivor.Newest))
		}
	}
	if !pb.rescue.allAnswer() {
		return phrase.T("rescue.nobody_answers")
	}
	return phrase.T("rescue.nobody")
}
