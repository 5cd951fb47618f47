package statistics

import (
	"strings"
	"testing"

	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/history"
	"okienko/office/plan"
)

// inSeptember returns a manager who looks at the town's first month, which began on the 14th.
func inSeptember(t *testing.T) *manager {
	g := open(t, town)
	g.s.Machines.Level = office.Level
	g.tell(feed.Update{State: g.s, Now: g.w.Now})
	g.pick(periodID, "2026-09-01/2026-09-30")
	return g
}

// acceptsBeginning lets the office store the beginning that was just sent, and returns its date.
func (g *manager) acceptsBeginning() string {
	g.Helper()
	send := only[feed.Send](g)
	g.town.Begins = send.Command.(history.BeginStatistics).Date
	g.town.Fill(g.s)
	g.tell(feed.Answered{Tag: send.Tag}, feed.Update{State: g.s, Now: g.w.Now})
	return g.town.Begins
}

func TestTheTrialDayIsLeftOutOfEveryReport(t *testing.T) {
	const stated = "Statistics are counted from 15.09.2026."
	g := inSeptember(t)
	all := g.m.shown.reports[parts].Days

	g.press(skipFirstDayID)
	g.press(beginSaveID)
	same(t, g.acceptsBeginning(), "2026-09-15")
	same(t, g.m.shown.reports[parts].Days, all-1)
	same(t, g.text("begins"), stated)
	if _, isOffered := g.page().Item(skipFirstDayID); isOffered {
		t.Error("the second day is offered as the first")
	}

	for name, text := range map[string]string{
		"report":   g.m.localize(g.m.summary().Basis),
		"tables":   i18n.LocalizeAll("en", g.m.tablesDocument().Notes),
		"workbook": i18n.LocalizeAll("en", g.m.workbook().Notes),
		"CSV":      i18n.LocalizeAll("en", g.m.csvDocument().Gaps),
	} {
		if !strings.Contains(text, stated) {
			t.Errorf("the %s says %q, want %q", name, text, stated)
		}
	}

	g.press(laterID)
	same(t, len(g.m.csvDocument().Gaps), 0)

	g.press(beginID)
	g.press(countAllID)
	same(t, g.acceptsBeginning(), "")
	g.press(earlierID)
	same(t, g.m.shown.reports[parts].Days, all)
}

func TestAMonthThatIsCutShortIsNoBasisForComparison(t *testing.T) {
	late := town
	late.Begins = "2026-10-19"
	g := open(t, late)
	same(t, g.m.localize(g.m.comparisonText()), "There is not enough data to compare with the previous period.")
}

func TestTheBeginningIsReadOrStaysInTheForm(t *testing.T) {
	for typed, want := range map[string]string{
		"1.10":       "2026-10-01",
		"1.01":       "2026-01-01",
		"1.12":       "2026-12-01",
		"jutro":      "2026-11-24",
		"1.03.2027":  "2027-03-01",
		"1.10.2062":  "1.10.2062 is over a year away. Check the year.",
		"31.11.2026": "That month does not have so many days. Check the date.",
		"":           "This date was not recognised. Enter it like 23.11.2026.",
	} {
		g := inSeptember(t)
		g.press(beginID)
		g.tell(page.Typed{ID: beginFieldID, Text: typed}, page.FocusLost{ID: beginFieldID})
		g.press(beginSaveID)
		if len(g.sent) > 0 {
			same(t, g.acceptsBeginning(), want)
			continue
		}
		field := g.block(beginFieldID)
		same(t, g.m.localize(field.Error), want)
		same(t, field.Value, typed)
	}
}

func TestOnlyAManagerOfAnUpgradedOfficeChoosesTheBeginning(t *testing.T) {
	supervisor, upgrading := inSeptember(t), inSeptember(t)
	supervisor.becomes(plan.Supervisor)
	upgrading.s.Machines.Level = office.Level - 1
	upgrading.tell(feed.Update{State: upgrading.s, Now: upgrading.w.Now})

	for _, g := range []*manager{supervisor, upgrading} {
		if _, isOffered := g.page().Item(beginID); isOffered || g.m.BeginningHits(g.w) != nil {
			t.Error("the choice of the beginning is offered, want it hidden")
		}
	}
}
