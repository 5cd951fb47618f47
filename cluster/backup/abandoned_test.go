package backup_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"okienko/cluster/backup"
	"okienko/office/queue"
	"okienko/office/signage"
)

func monthsLater(n int) time.Time { return evening.Time().AddDate(0, n, 0) }

// leaveNames leaves files that are named like a machine's backups of some later months.
func leaveNames(t *testing.T, dir, machine string, months ...int) backup.Folder {
	t.Helper()
	for _, n := range months {
		name := "okienko-" + machine + monthsLater(n).UTC().Format("-20060102T150405Z") + ".backup"
		if err := os.WriteFile(filepath.Join(dir, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return backup.Folder{Dir: dir, Machine: machine}
}

var aYear = []int{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12}

func TestARemovedComputersBackupGoesWhenTwelveMonthlyOnesAreNewer(t *testing.T) {
	for name, c := range map[string]struct {
		removed, own    []int
		removedIn, want int
	}{
		"eleven are newer":                {[]int{0}, aYear[:11], 0, 1},
		"twelve are newer":                {[]int{0}, aYear, 0, 0},
		"its own count too":               {[]int{-2, -1, 0}, aYear[:10], 0, 2},
		"the date leaps ten years":        {[]int{-1, 0}, []int{1, 120}, 0, 2},
		"the date falls back":             {slices.Concat([]int{0}, aYear), []int{-120}, 12, 13},
		"nobody has backed up since":      {slices.Concat([]int{0}, aYear), nil, 12, 13},
		"another office has its name now": {[]int{0}, aYear, -1, 1},
	} {
		dir := t.TempDir()
		removed, own := leaveNames(t, dir, "hall", c.removed...), leaveNames(t, dir, "new", c.own...)
		stranger := leaveNames(t, dir, "hall-2", slices.Concat([]int{-50}, aYear)...)
		err := own.PruneAbandoned([]backup.Abandoned{{Dir: dir, Machine: "hall", Until: queue.At(monthsLater(c.removedIn))}}, nil, time.UTC)
		left, _ := removed.List()
		others, _ := stranger.List()
		if err != nil || len(left) != c.want || len(others) != 13 {
			t.Errorf("%s: %d are left, and %d of another office (%v), want %d and 13", name, len(left), len(others), err, c.want)
		}
	}
}

func TestARemovedComputersPictureStaysWhileItIsNeeded(t *testing.T) {
	m := newMachine(t)
	poster := m.show(t, "a poster")
	m.night(t, 0)
	for _, step := range []struct {
		name   string
		months []int
		named  []signage.File
		want   int
	}{{"its backup names it", aYear[:11], nil, 1}, {"it is the last copy", aYear, poster, 1}, {"nothing names it", aYear, nil, 0}} {
		err := leaveNames(t, m.Dir, "new", step.months...).PruneAbandoned([]backup.Abandoned{{Dir: m.Dir, Machine: m.Machine, Until: evening}}, step.named, time.UTC)
		if got := m.copies(); err != nil || len(got) != step.want {
			t.Errorf("%s: got the copies %v (%v), want %d", step.name, got, err, step.want)
		}
	}
}
