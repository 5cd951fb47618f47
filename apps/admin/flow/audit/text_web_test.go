package audit

import (
	"testing"

	"okienko/office/audittrail"
	"okienko/office/officetest"
	"okienko/office/signage"
)

func TestTurningTheWebOnNamesTheUnit(t *testing.T) {
	s := officetest.NewScript()
	run(t, s, "people work here\nat 9:00")
	s.Do(signage.SetWeb{On: true})
	entry := s.State.Queue.Traced[len(s.State.Queue.Traced)-1]
	m := New(warsaw)
	m.plan, m.lang = &s.State.Queue.Plan, "pl"
	if got, want := m.subjectOf(entry), (subject{"Urząd Gminy Próbna", "internet i biletomat"}); got != want {
		t.Errorf("got %v, want %v", got, want)
	}
	from, to := m.localize(m.valueText(entry, entry.From)), m.localize(m.valueText(entry, entry.To))
	if from != "wyłączone" || to != "włączone" || audittrail.KindOf(entry) != audittrail.OfScreens {
		t.Errorf("got %q to %q among %s, want off to on among the screens", from, to, audittrail.KindOf(entry))
	}
}
