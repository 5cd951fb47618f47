package office_test

import (
	"strings"
	"testing"
	"time"

	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
)

// write saves the entries of dayOff, and removes those named after a minus.
func (a authors) write(words string) authors {
	a.t.Helper()
	for word := range strings.FieldsSeq(words) {
		if id, isRemoval := strings.CutPrefix(word, "-"); isRemoval {
			a.remove(plan.EntryID(id))
		} else {
			a.save(word)
		}
	}
	return a
}

func atBackup(t *testing.T) authors { return foundWith(t, officetest.Plan()).write("a1 b2") }

func restoredFromBackup(t *testing.T) authors {
	a := atBackup(t)
	a.give(machines.BeginIncarnation{Incarnation: 1, Proof: []byte("signed")}, "")
	return a
}

func (a authors) lost() queue.LostCalendar { return a.LostCalendar(queue.LostCalendar{}, a.Now) }

func (a authors) bringBack(lost queue.LostCalendar) {
	a.t.Helper()
	for _, c := range a.LostChanges(lost, a.Now).Commands() {
		a.give(c, "")
	}
	if left := a.LostChanges(lost, a.Now).Commands(); left != nil {
		a.t.Fatalf("got %+v, want nothing left to bring back", left)
	}
}

func TestALostCalendarYieldsToWhatWasSaidSince(t *testing.T) {
	for name, c := range map[string]struct{ lost, since, want string }{
		"nothing":                   {"", "c3", "a1 b2 c3"},
		"entered, changed, removed": {"c3 a4 -b", "d7", "a4 d7 c3"},
		"entered and withdrawn":     {"c3 -c", "", "a1 b2"},
		"changed on both sides":     {"a3 a4 a7", "a8", "a8 b2"},
		"removed since":             {"a3", "-a", "b2"},
		"changed since its removal": {"a3 a4 -a", "a8", "a8 b2"},
		"typed again":               {"c3", "d3", "a1 b2 d3"},
	} {
		t.Run(name, func(t *testing.T) {
			a := restoredFromBackup(t).write(c.since)
			a.bringBack(atBackup(t).write(c.lost).lost())
			a.want(c.want)
		})
	}
}

func TestAnEntryIsBroughtBackOnlyOnce(t *testing.T) {
	a, lost := restoredFromBackup(t), atBackup(t).write("c3 d4 d7 d8 d9 d10 d11").lost()
	a.bringBack(lost)
	a.write("-c d14").bringBack(lost)
	a.want("a1 b2 d14")
}

func TestALostCalendarOutlastsASecondRestore(t *testing.T) {
	first, second := restoredFromBackup(t).write("d7"), restoredFromBackup(t)
	second.bringBack(first.LostCalendar(atBackup(t).write("c3 a4 -b").lost(), first.Now))
	second.want("a4 d7 c3")
}

func TestEndedEntriesAndThoseOfUnknownServicesStayLost(t *testing.T) {
	old, a := atBackup(t).write("c3 a4 -b"), restoredFromBackup(t)
	old.save("d21", "passport")
	a.adopt(withoutPassports(a.Plan))
	later := queue.At(time.Date(2026, 12, 14, 12, 0, 0, 0, time.UTC))
	if got := a.LostChanges(old.lost(), later).Commands(); got != nil {
		t.Errorf("got %+v, want nothing", got)
	}
}
