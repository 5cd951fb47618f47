package audittrail

import (
	"fmt"
	"strings"
	"testing"

	"okienko/office/plan"
	"okienko/office/queue"
)

func TestTheHistoryOmitsTheReasonOfAnAbsence(t *testing.T) {
	block := plan.CalendarEntry{ID: "block", What: plan.Away, Who: plan.Subjects{Desks: []plan.DeskID{"d1"}}, Reason: "dentist"}
	without, with := plan.Plan{Revision: 1}, plan.Plan{Revision: 1, Calendar: []plan.CalendarEntry{block}}
	changes := func(before, after plan.Plan) (all string) {
		comparePlans(before, after, true, func(about, from, to string) { all += about + from + to })
		return all
	}
	for name, got := range map[string]string{
		"a command":         fmt.Sprint(calendarFacts(Office{Queue: &queue.State{Plan: with}}, block.ID)),
		"added by a plan":   changes(without, with),
		"removed by a plan": changes(with, without),
	} {
		if !strings.Contains(got, "d1") || strings.Contains(got, block.Reason) {
			t.Errorf("%s: got %s, want the desk without the reason", name, got)
		}
	}
}
