package member_test

import (
	"path/filepath"
	"testing"
	"time"

	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/office/audittrail"
	"okienko/office/officetest"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

func TestARestoreKnowsWhichHoursAreLost(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		const lost = 150 * time.Minute
		f, recovery := clustertest.FoundTuned(t, officetest.Plan(), func(cfg *member.Config) { cfg.BackupEvery = time.Hour })
		old := f.Window()
		old.OpenDay()
		old.Must(clustertest.Issue())
		text := backedUp(t, old)
		old.Close()
		f.Stop()
		time.Sleep(lost)
		dir := filepath.Join(t.TempDir(), "data")
		if err := restoreInto(t, dir, recovery, text); err != nil {
			t.Fatal(err)
		}
		w, _, _ := startRestoredFolder(t, dir)
		if got := w.Must(clustertest.Issue())[0].(queue.TicketIssued).Number; got != "A302" {
			t.Errorf("the first ticket after the restore is %s, want A302", got)
		}
		w.Until(tickets(2))
		var recorded time.Duration
		for _, e := range w.State().Queue.Traced {
			if gap, found := audittrail.GapOf(e); found {
				recorded += gap.To.Since(gap.From)
			}
		}
		if (recorded - lost).Abs() > time.Minute {
			t.Errorf("the history says that %v are lost, want %v", recorded, lost)
		}
	})
}
