package setup

import (
	"testing"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/examples/lesznowola"
	"okienko/internal/machine/config"
	"okienko/office/officetest"
	"okienko/office/plan"
)

// large is the example so many times: its 26 matters, its 12 desks, and 15 people.
func large(t testing.TB, times int) plan.Plan {
	example, err := config.ReadOfficeText("office.yaml", lesznowola.Office)
	if err != nil {
		t.Fatal(err)
	}
	p := officetest.Staffed(officetest.Large(example, times), 15*times)
	if wrong := p.Check(); len(wrong) > 0 {
		t.Fatalf("the large office is invalid: %+v", wrong[:1])
	}
	return p
}

// TestWhatChangesInALargeOffice looks closer only at what was changed. Memory is counted, which
// is the same on a busy machine.
func TestWhatChangesInALargeOffice(t *testing.T) {
	p := large(t, 20)
	w := newManager(t, p)
	w.open("services")
	w.write("services[0].minutes", "7")
	w.press(changesID)
	if each := testing.AllocsPerRun(3, func() { w.page() }) / float64(len(p.Services)); each > 60 {
		t.Errorf("showing one change costs %.0f allocations for each service, want at most 60", each)
	}
}

func BenchmarkALargeOffice(b *testing.B) {
	for part, field := range map[string]string{"services": "name.pl", "desks": "room", "departments": "room", "people": "name"} {
		w := newManager(b, large(b, 20))
		w.open(part)
		b.Run(part+"/letter", func(b *testing.B) {
			for b.Loop() {
				w.write(part+"[0]."+field, "a")
			}
		})
		b.Run(part+"/page", func(b *testing.B) {
			for b.Loop() {
				w.page()
			}
		})
	}
}

// BenchmarkComparingAYear is what opening a review costs once.
func BenchmarkComparingAYear(b *testing.B) {
	for name, c := range map[string]struct{ times, leaves int }{"example": {1, 0}, "large": {20, 0}, "large with leave": {20, 240}} {
		p := large(b, c.times)
		for i, desk := range p.Desks[:c.leaves] {
			p.Absences = append(p.Absences, plan.Absence{Desk: desk.ID, From: january(1).AddDays(i), To: january(14).AddDays(i)})
		}
		w := newManager(b, p)
		w.open(forms.WeekPart)
		w.write("office.hours.mon", "7-19")
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				w.m.review().Days(nil)
			}
		})
	}
}
