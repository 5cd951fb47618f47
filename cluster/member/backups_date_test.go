package member_test

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"okienko/cluster/backup"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/office/officetest"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

// A computer that was off for a month starts with a new version. Its backup must not pass for the newest.
func TestABackupOfOldDataIsDatedByThem(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		var later atomic.Bool
		f, _ := clustertest.FoundTuned(t, officetest.Plan(), func(cfg *member.Config) {
			cfg.Version, cfg.BackupEvery = "1.0", time.Hour
			if later.Load() {
				cfg.Version, cfg.Clock = "1.1", func() time.Time { return time.Now().AddDate(0, 1, 0) }
			}
		})
		w := f.Window()
		began := time.Now()
		w.OpenDay()
		w.Must(clustertest.Issue())
		f.Stop()
		later.Store(true)
		f.Start()
		list := backupsOf(t, f)
		if len(list) == 0 || !list[len(list)-1].Update {
			t.Fatalf("the backups are %v", list)
		}
		if made := list[len(list)-1].Made.Time(); made.Before(began.Truncate(time.Second)) || made.After(time.Now()) {
			t.Errorf("it is dated %v, and holds everything until about %v", made, began)
		}
	})
}

func TestABackupByAClockThatWasAheadIsReplaced(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		var c clock
		f, _ := clustertest.FoundTuned(t, officetest.Plan(), func(cfg *member.Config) { cfg.Clock, cfg.BackupEvery = c.now, time.Second })
		w := f.Window()
		w.OpenDay()
		for _, off := range []time.Duration{9 * 24 * time.Hour, 0} {
			c.off.Store(int64(off))
			time.Sleep(time.Minute) // until it believes its clock
			w.Must(queue.PassTime{})
			until(t, fmt.Sprint("the newest backup is ahead by ", off), func() bool {
				all := backupsOf(t, f)
				return len(all) > 0 && (time.Until(slices.MaxFunc(all, func(a, b backup.File) int { return cmp.Compare(a.Made, b.Made) }).Made.Time())-off).Abs() < time.Hour
			})
		}
	})
}

// A clock with a flat battery makes every true backup look as if it came from the future.
func TestAClockThatIsBehindDeletesNoBackup(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		var c clock
		f, _ := clustertest.FoundTuned(t, officetest.Plan(), func(cfg *member.Config) { cfg.Clock, cfg.BackupEvery = c.now, time.Second })
		w := f.Window()
		w.OpenDay()
		until(t, "there is a backup", func() bool { return len(backupsOf(t, f)) > 0 })
		first := backupsOf(t, f)[0]
		f.Stop()
		c.off.Store(int64(-3 * time.Hour))
		f.Start()
		until(t, "the backup has given way", func() bool { return !slices.Contains(backupsOf(t, f), first) })
		aside := filepath.Join(filepath.Dir(first.Path), "misdated", filepath.Base(first.Path))
		if _, err := os.Stat(aside); err != nil {
			t.Fatalf("the backup was not kept: %v", err)
		}

		f.Stop()
		for _, old := range backupsOf(t, f) { // as a year of nights would
			if err := os.Remove(old.Path); err != nil {
				t.Fatal(err)
			}
		}
		c.off.Store(int64(3 * time.Hour))
		f.Start()
		until(t, "it has gone, since all others are newer", func() bool {
			_, err := os.Stat(aside)
			return os.IsNotExist(err)
		})
	})
}
