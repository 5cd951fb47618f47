package setup

import (
	"testing"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/office/plan"
	"okienko/office/queue"
)

func TestTheManagerIsAskedOnceForHowManyPeopleAnOfferIs(t *testing.T) {
	for button, want := range []int{1, plan.MaxPeople} {
		p := offering()
		p.Privacy.Surnames = true
		w := newManager(t, p)
		asked := w.m.Warnings(w.env())
		if len(asked) != 1 || w.base().Appointments[0].People != 0 {
			t.Fatalf("got %d questions and the offer %+v, want one question that changes nothing", len(asked), w.base().Appointments[0])
		}
		if _, _, refusal := w.office.Queue.Apply(asked[0].Remedies[button].Command.(queue.AdoptPlan), morning); refusal != nil {
			t.Fatal(refusal)
		}
		w.sync()
		if got, again := w.base().Appointments[0].People, w.m.Warnings(w.env()); got != want || len(again) > 0 {
			t.Errorf("got %d people and %d further questions, want %d and none", got, len(again), want)
		}
	}
}

func TestANewOfferIsForOnePerson(t *testing.T) {
	w := newManager(t, town())
	w.open("appointments")
	w.press(controls.AddID + "appointments")
	if got := w.draft().Appointments[0].People; got != 1 {
		t.Errorf("got %d people, want 1", got)
	}
}
