package member_test

import (
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/machines"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

// No computer that survives knows of the removal.
func TestAManagementThatTheBackupLacksHasToJoinAgain(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := foundFormer(t)
		desk := o.add("desk", machines.Desk)
		visit := bookVisit(t, o.w, 10)
		text := backedUp(t, o.w)
		late := o.add("late", machines.Admin)
		until(t, "the late computer has the key", func() bool { return keysOn(late) > 0 })
		id := machines.ID(late.Credentials().Machine)
		for _, f := range []*clustertest.Formed{late, desk, o.manager} {
			f.Stop()
		}

		fresh := o.startRestored(text, member.Restoring{})
		for _, f := range []*clustertest.Formed{desk, late} {
			f.Start()
			follows(t, f)
		}

		identity, _ := late.Joined()
		client := cluster.Open(cluster.ClientConfig{Identity: withKnownIncarnation(t, identity, late), Members: cluster.MembersOf(fresh.Credentials())})
		defer client.Close()
		go func() {
			_, _ = client.Do(t.Context(), machines.RenameMachine{Machine: machines.ID(desk.Credentials().Machine), Name: "taken"})
		}()
		failsWith(t, late.Member, feed.Removed)
		if keysOn(late) == 0 {
			t.Errorf("the key to the contact of %s is erased, although nobody has removed the computer", visit.Code)
		}

		w := fresh.Window()
		w.Until("the office", afterIncarnation(0))
		w.Must(machines.RenameMachine{Machine: machines.ID(fresh.Credentials().Machine), Name: "restored"})
		for _, entry := range w.State().Machines.Machines {
			if entry.ID == id || entry.Name == "taken" {
				t.Errorf("the register has %+v", entry)
			}
		}

		if _, err := member.AdmitWithKey(t.Context(), member.KeyAdmission{
			Network: virtual.NetworkOf(t),
			Folder:  clustertest.Machine(t).Folder, Key: o.key, Name: "by key", At: []string{fresh.Address},
		}); err != nil {
			t.Errorf("the recovery key admits nobody: %v", err)
		}
	})
}

func TestAManagementThatIsRemovedAfterARestoreErasesItsKeys(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		l := newLoss(foundFormer(t), machines.Admin)
		time.Sleep(time.Minute)
		l.backup = backedUp(t, l.w)
		l.bookAndFail()

		w := l.startRestored(l.backup, member.Restoring{}).Window()
		w.Until("the office is restored", takesBookings)
		l.survivor.Start()
		follows(t, l.survivor)
		w.Must(machines.RevokeMachine{Machine: machines.ID(l.id)})
		failsWith(t, l.survivor.Member, feed.Removed)
		if n := keysOn(l.survivor); n > 0 {
			t.Errorf("the removed computer has %d keys, want none", n)
		}
	})
}

func TestAnOldMemberRepeatsTheRemovalsThatARestoreForgot(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := foundFormer(t)
		desk, gone := o.add("desk", machines.Desk), o.add("gone", machines.Admin)
		text, id := backedUp(t, o.w), machines.ID(gone.Credentials().Machine)
		removed := func(s *office.State) bool {
			entry, known := s.Machines.Machine(id)
			return known && !entry.Belongs()
		}
		gone.Stop()
		o.w.Must(machines.RevokeMachine{Machine: id})
		o.book()
		awaitHealth(t, o.w, "the desk knows of it", following(desk.Credentials().Machine))
		desk.Stop()
		o.manager.Stop()

		w := o.startRestored(text, member.Restoring{}).Window()
		desk.Start()
		follows(t, desk)
		w.Until("the computer is removed again", removed)
	})
}
