package setup

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// differ reports whether two plans differ, ignoring their revisions.
func differ(a, b plan.Plan) bool {
	a.Revision = b.Revision
	a.Rules.Order, b.Rules.Order = orderOf(a.Rules), orderOf(b.Rules)
	return !reflect.DeepEqual(a, b)
}

// problems returns the draft's validation errors.
func (m Model) problems() []plan.Problem {
	p := m.draft // Check does not modify it
	p.Revision = max(1, p.Revision)
	all, has := askingForUnits(p.Check()), p.TooLong()
	if len(has) == 0 {
		return all
	}
	had := m.base.TooLong()
	return append(all, slices.DeleteFunc(has, func(long plan.Problem) bool {
		return slices.ContainsFunc(had, func(b plan.Problem) bool { return b.Path == long.Path && b.Text == long.Text })
	})...)
}

// visibleProblems returns the problems to show beside the form. It omits those of the field being edited and
// of a new item's unvisited fields.
func (m Model) visibleProblems() (due []plan.Problem) {
	fields := m.fields()
	for _, p := range m.problems() {
		if p.Fault == plan.TooLongText || !m.early(p, fields) {
			due = append(due, p)
		}
	}
	return due
}

func (m Model) early(p plan.Problem, fields []field) bool {
	for _, f := range fields {
		if f.at(p.Path) && f.id == m.writes {
			return true
		}
		if f.at(p.Path) && slices.Contains(m.passed, f.id) {
			return false
		}
	}
	return m.fresh != "" && strings.HasPrefix(p.Path+".", m.fresh+".")
}

// apply sends the draft to the office unless a problem blocks it. If the draft would turn
// residents away, it requires a second press.
func (m Model) apply(again bool) (Model, []Intent) {
	switch {
	case len(m.invalidInputs()) > 0:
		return m.leave().turn(home).say(page.Warning, phrase.T("setup.line_problems")), nil
	case !m.differs():
		return m, nil
	case len(m.problems()) > 0:
		return m.turn(home).say(page.Warning, phrase.T("setup.line_problems")), nil
	case neverOpen(m.draft):
		return m.turn(home).say(page.Warning, phrase.T("setup.line_never_open")), nil
	}
	for _, c := range Changes(&m.base, &m.draft, m.live, m.lang) {
		if c.Stops {
			return m.turn(home).say(page.Warning, c.Detail), nil
		}
	}
	if !again && slices.ContainsFunc(m.newLacks(), func(l lack) bool { return l.shut }) {
		return m.turn(home).ask(applyID, phrase.T("setup.line_apply_again")), nil
	}
	return m.save()
}

// ordered assigns IDs to new items and sorts closures, special days and absences.
func (m Model) ordered() Model {
	m.draft = edit.Clone(m.draft)
	edit.Name(&m.draft)
	inOrder(&m.draft.Hours)
	for i := range m.draft.Sites {
		inOrder(&m.draft.Sites[i].Hours)
	}
	for i := range m.draft.Units {
		inOrder(&m.draft.Units[i].Hours)
	}
	slices.SortStableFunc(m.draft.Absences, func(a, b plan.Absence) int { return before(a.From, b.From) })
	return m
}

// adopting returns the command that makes p the office's next plan.
func (m Model) adopting(p plan.Plan) queue.AdoptPlan {
	p.Revision = m.base.Revision + 1
	return queue.AdoptPlan{Plan: p}
}

func neverOpen(p plan.Plan) bool {
	return p.Hours.Week == (plan.Plan{}).Hours.Week && len(p.Hours.Special) == 0
}

// adopt sends p as the office's next plan. done is shown on success.
func (m Model) adopt(p plan.Plan, done phrase.Text) (Model, []Intent) {
	m.seq++
	m.pendingTag, m.done = "setup-"+strconv.Itoa(m.seq), done
	m.line = page.Line{Text: phrase.T("admin.line_running")}
	return m, []Intent{feed.Send{Tag: m.pendingTag, Command: m.adopting(edit.Clone(p))}}
}

// answered handles the result of AdoptPlan. The new plan itself arrives in feed.News.
func (m Model) answered(a feed.Answered) Model {
	if a.Tag != m.pendingTag || m.pendingTag == "" {
		return m
	}
	m.pendingTag = ""
	switch {
	case a.Lost:
		return m.say(page.Warning, phrase.T("admin.line_lost"))
	case a.Answer.Refusal != nil && a.Answer.Refusal.Code == queue.OldPlan:
		return m.say(page.Warning, phrase.T("setup.line_old"))
	case a.Answer.Refusal != nil:
		return m.say(page.Warning, refusal.Text(a.Answer.Refusal))
	}
	if m.at == undoing || m.at == guiding || m.at == displacing {
		m = m.turn(home)
	}
	return m.say(page.Info, m.done)
}

func (m Model) undoingDoes(id string) (Model, []Intent) {
	switch id {
	case backID:
		return m.turn(home), nil
	case nextID:
		return m.save()
	}
	return m, nil
}
