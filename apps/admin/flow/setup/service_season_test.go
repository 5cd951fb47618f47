package setup

import (
	"testing"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/calendartext"
	"okienko/office/plan"
)

// addSeasonal adds a service for six weeks, four weeks ahead, and returns the field of its days.
func (w *manager) addSeasonal(name string) string {
	w.open("services")
	w.press(controls.AddID + "services")
	path := forms.ItemPath("services", len(w.draft().Services)-1)
	w.write(path+".season", calendartext.FormatDate(inWeeks(4).Bounds().From)+"-"+calendartext.FormatDate(inWeeks(10).Bounds().From))
	w.write(path+".name.pl", name)
	return path + ".season"
}

func TestANewServiceArrivesWithItsSeason(t *testing.T) {
	for name, meanwhile := range map[string]func(*manager){
		"at once":             func(*manager) {},
		"after a restart":     func(w *manager) { w.reopen(); w.open("services") },
		"after a colleague's": func(w *manager) { w.replaceFirst(); w.sync() },
	} {
		t.Run(name, func(t *testing.T) {
			w := withColleague(t)
			w.addSeasonal("Dodatek")
			w.addSeasonal("Bon")
			meanwhile(w)
			w.apply()
			p := &w.office.Queue.Plan
			for weeks, want := range map[int]bool{0: true, 4: false, 10: false, 11: true} {
				for _, id := range []plan.ServiceID{"dodatek", "bon"} {
					if got := p.On(inWeeks(weeks).Bounds().From).Service(id).Why; (got == plan.OutOfSeason) != want {
						t.Errorf("%s in %d weeks: got %v, want out of season: %t", id, weeks, got, want)
					}
				}
			}
			if len(p.Calendar) != 4 || w.m.HasChanges() {
				t.Errorf("got %+v and a draft: %t, want the colleague's two entries, two seasons and none", p.Calendar, w.m.HasChanges())
			}
		})
	}
}

func TestASeasonMustBeDaysToComeOrEmpty(t *testing.T) {
	w := withColleague(t)
	id := w.addSeasonal("Dodatek")
	for _, text := range []string{"zimą", "1-5.02.2020", "24.12 8:00-12:00"} {
		w.write(id, text)
		if !w.m.draft.HasProblems() {
			t.Errorf("%q is taken, want it refused", text)
		}
	}
	w.write(id, "")
	w.apply()
	w.wantCalendar("first", "leave")
}

func TestASeasonGoesWithItsNewService(t *testing.T) {
	w := withColleague(t)
	id := w.addSeasonal("Dodatek")
	w.press(removeID)
	w.press(controls.AddID + "services")
	if got := w.block(id).Value; got != "" {
		t.Errorf("the next new service has the days %q, want none", got)
	}
}
