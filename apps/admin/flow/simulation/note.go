package simulation

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/rehearsal"
)

// DetailsID is the note's button that leads to the details.
const DetailsID = "simulation_details"

// AddNote adds the note above the list of changes. It says what the simulation of those changes has found,
// or why it has found nothing. The note's buttons pass their intents to request, or call showDetails.
func (m *Model) AddNote(b *builder.Builder, lang string, request func(...Intent), showDetails func()) {
	stop := func() {
		m.stage = stopped
		request(Stop{})
	}
	runAgain := func() { request(m.start()) }

	note := page.Block{Kind: page.Note, ID: "simulation", Glyph: "clock"}
	switch m.stage {
	case idle:
		return
	case done:
		notes := m.headline(lang)
		notes[0].Items = []screen.Item{b.Button(DetailsID, phrase.T("simulation.do_details"), showDetails)}
		b.AddAll(notes...)
		return
	case tooYoung:
		note.Text = phrase.T("simulation.too_little")
		note.Hint = sentences(lang, historyNeeded(m.subject.History.Days))
	case inconclusive:
		note.Text = phrase.T("simulation.too_little")
		note.Hint = sentences(lang, append(historyNeeded(m.result.Report.Days), m.missingDaysText()...))
	case running:
		note.Text = phrase.T("simulation.running", "Percent", strconv.Itoa(m.percent))
		note.Hint = phrase.T("simulation.need_not_wait")
		note.Items = []screen.Item{b.Button("simulation_stop", phrase.T("simulation.do_stop"), stop)}
	case stopped:
		note.Text = phrase.T("simulation.stopped")
		note.Items = []screen.Item{b.Button("simulation_again", phrase.T("simulation.do_again"), runAgain)}
	case failed:
		note.Text = phrase.T(m.result.Reason)
		note.Items = []screen.Item{b.Button("simulation_again", phrase.T("simulation.do_again"), runAgain)}
	}
	b.Add(note)
}

// historyNeeded says what a history of this many days lacks: more days, or else more visits.
func historyNeeded(days int) []phrase.Text {
	if days < rehearsal.FewestDays {
		return []phrase.Text{phrase.T("simulation.few_days", "Fewest", strconv.Itoa(rehearsal.FewestDays), "Days", strconv.Itoa(days))}
	}
	return []phrase.Text{phrase.T("simulation.few_visits", "Fewest", strconv.Itoa(rehearsal.FewestSeen))}
}

func (m Model) missingDaysText() []phrase.Text {
	if m.result.MissingDays == 0 {
		return nil
	}
	return []phrase.Text{phrase.Plural("figures.missing", m.result.MissingDays)}
}

// notSimulatedText names the changes that affect waits but cannot be simulated. It skips changes of
// single dates, which nobody expects to be simulated.
func (m Model) notSimulatedText() (all []phrase.Text) {
	for _, k := range m.changes.NotRehearsed {
		if k != rehearsal.Dates {
			all = append(all, phrase.T("simulation.left_out."+string(k)))
		}
	}
	return all
}

// headline returns one or two notes on the result: the largest gain, and a warning that lists the losses.
func (m Model) headline(lang string) []page.Block {
	found := findings(m.result.Report)
	var notes []page.Block
	var losses []string
	for _, f := range found {
		if f.Verdict == rehearsal.Better {
			notes = append(notes, page.Block{Kind: page.Note, Glyph: "clock", Text: m.sentence(f, lang)})
		} else {
			losses = append(losses, i18n.Localize(lang, m.sentence(f, lang)))
		}
	}
	if len(losses) > 0 {
		notes = append(notes, page.Block{
			Kind:     page.Note,
			ID:       "simulation_price",
			Severity: page.Warning,
			Text:     phrase.Literal(strings.Join(losses, "\n")),
		})
		// The warning goes first if the findings begin with a loss, as they do when more people are turned away.
		if found[0].Verdict == rehearsal.Worse {
			slices.Reverse(notes)
		}
	}

	if len(found) == 0 {
		notes = append(notes, page.Block{Kind: page.Note, Glyph: "clock", Text: phrase.T("simulation.no_difference")})
	}

	notes[0].ID = "simulation"
	notes[0].Hint = sentences(lang, m.headlineHints(found))
	return notes
}

// headlineHints returns the small print of the headline: what the findings are based on, what their
// terms mean, and what they leave out.
func (m Model) headlineHints(found []finding) []phrase.Text {
	r := m.result.Report
	hints := []phrase.Text{phrase.Plural("simulation.basis", r.Days)}
	if m.isRough() {
		hints = append(hints, phrase.T("simulation.rough"))
	}
	if slices.ContainsFunc(found, func(f finding) bool { return f.measure == turnedAway }) {
		hints = append(hints, phrase.T("simulation.away_is"))
	}
	if slices.ContainsFunc(found, func(f finding) bool { return f.measure == longWait }) {
		hints = append(hints, phrase.T("simulation.long_is"))
	}

	isLeftUnsaid := func(d rehearsal.Result) bool {
		return isAffected(d) && !slices.ContainsFunc(found, func(f finding) bool { return f.department == d.Department })
	}
	if slices.ContainsFunc(r.Departments, isLeftUnsaid) {
		hints = append(hints, phrase.T("simulation.others_too"))
	}
	return append(hints, m.notSimulatedText()...)
}

// sentence words a finding. It gives only the direction if the new range includes the old figure, since
// "would rise from about 41 to 9–60" contradicts itself.
func (m Model) sentence(f finding, lang string) phrase.Text {
	exact, vague := "simulation.more.", "simulation.probably_more."
	if f.Verdict == rehearsal.Better {
		exact, vague = "simulation.less.", "simulation.probably_less."
	}
	name := measures[f.measure].name
	department := m.departmentName(f.department, lang)

	old := rounded(f.Unchanged.Middle)
	if rounded(f.Changed.Low) < old && old < rounded(f.Changed.High) {
		return phrase.T(vague+name, "Department", department)
	}
	return phrase.Plural(exact+name, rounded(f.Changed.High),
		"Department", department, "From", number(f.Unchanged.Middle), "To", rangeText(f.Changed))
}

func (m Model) departmentName(id plan.DepartmentID, lang string) string {
	if d, known := m.subject.Changed.Department(id); known {
		return d.Brief().In(lang)
	}
	return i18n.Localize(lang, phrase.T("simulation.office"))
}

func sentences(lang string, all []phrase.Text) phrase.Text {
	return phrase.Literal(i18n.LocalizeAll(lang, all))
}
