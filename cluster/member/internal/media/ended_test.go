package media

import (
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/office/signage"
)

const aWhile = 5 * time.Minute

// showing is an office of a staff computer and a public display, which both have the film of its only item.
type showing struct {
	staff, display fake
	film           signage.File
}

func startShowing(t *testing.T) showing {
	all := start(t, machines.Admin, machines.Hall)
	o := showing{staff: all[0], display: all[1]}
	o.display.Public.Store(true)
	o.staff.put(t, "a film")
	_, o.film = o.display.put(t, "a film")
	o.staff.show(o.film)
	return o
}

func (o showing) end() {
	o.staff.Read(func(s *office.State) { s.Signage.Items[0].Live.Schedule.Until = queue.At(o.staff.Now()) })
}

func (o showing) wantOnDisplay(t *testing.T, when string, want bool) {
	t.Helper()
	pass(aWhile)
	if o.display.Has(o.film) != want || want && o.display.IsLeftToStaff(o.film.Sum) || !o.staff.Has(o.film) {
		t.Errorf("%s: the display has the film: %t, want %t; the staff computer has it: %t", when, o.display.Has(o.film), want, o.staff.Has(o.film))
	}
}

func TestAPublicDisplayKeepsWhatMayStillBeShown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := startShowing(t)
		now := queue.At(o.staff.Now())
		edition := func(from, until queue.Moment) *signage.Edition {
			return &signage.Edition{Content: signage.Content{Media: []signage.Media{{File: o.film}}}, Schedule: signage.Schedule{From: from, Until: until}}
		}
		hangs := func(e *signage.Edition) signage.Item {
			return signage.Item{Version: signage.Version{Phase: signage.Published, Live: e}}
		}
		in := func(phase signage.Phase) signage.Item {
			return signage.Item{Version: signage.Version{Phase: phase, Draft: edition(0, 0)}}
		}
		replaced := hangs(&signage.Edition{})
		replaced.Before = &signage.Version{Phase: signage.Published, Live: edition(0, 0)}
		for _, c := range []struct {
			name  string
			items []signage.Item
			stays bool
		}{
			{"it has no end", []signage.Item{hangs(edition(0, 0))}, true},
			{"it has ended", []signage.Item{hangs(edition(0, now))}, false},
			{"a copy of the item hangs", []signage.Item{hangs(edition(0, 0)), hangs(edition(0, now))}, true},
			{"it was withdrawn", []signage.Item{in(signage.Withdrawn)}, false},
			{"it begins next year", []signage.Item{hangs(edition(now.Add(9000*time.Hour), now.Add(9100*time.Hour)))}, true},
			{"it was deleted", []signage.Item{in(signage.Deleted)}, false},
			{"it awaits approval", []signage.Item{in(signage.Submitted)}, true},
			{"it was replaced", []signage.Item{replaced}, false},
		} {
			o.staff.Read(func(s *office.State) { s.Signage.Items = c.items })
			o.wantOnDisplay(t, c.name, c.stays)
		}
		if got, staff := o.display.Copies(), o.staff.Copies(); got.Lacks != 1 || got.Left != 1 || got.LeftSum != staff.Sum {
			t.Errorf("the display counts %+v, want the film of %+v as left", got, staff)
		}
	})
}

func TestAnEndedFilmLeavesOnlyForAStaffComputerThatAnswers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := startShowing(t)
		o.end()
		o.staff.CutOff.Store(true)
		o.wantOnDisplay(t, "the other is off", true)
		o.staff.CutOff.Store(false)
		o.staff.Public.Store(true)
		o.wantOnDisplay(t, "the other is public too", true)
		o.staff.Public.Store(false)
		o.staff.Read(func(s *office.State) { s.Queue.Doubts = []queue.Doubt{{From: 1}} })
		o.wantOnDisplay(t, "the date is in doubt", true)
		o.staff.Read(func(s *office.State) { s.Queue.Doubts = nil })
		o.wantOnDisplay(t, "the other has it", false)
		o.staff.CutOff.Store(true)
		o.wantOnDisplay(t, "the other is off for the night", false)
		o.display.Public.Store(false)
		o.wantOnDisplay(t, "the display has moved to a staff room", true)
	})
}

func TestTheLastSoundCopyOfAnEndedFilmStays(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := startShowing(t)
		o.end()
		if err := os.Truncate(filepath.Join(o.staff.cfg.Dir, Folder, o.film.Sum+".blob"), 10); err != nil {
			t.Fatal(err)
		}
		for _, state := range []string{"damaged", "missing"} {
			withStaff := make(map[string]bool)
			o.display.leaveTo(t.Context(), o.staff.ID(), withStaff)
			if withStaff[o.film.Sum] || !o.display.Has(o.film) {
				t.Fatalf("the display has given up the film, although the other copy is %s", state)
			}
		}
		o.wantOnDisplay(t, "the other has fetched it anew", false)
	})
}
