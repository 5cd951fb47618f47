package member_test

import (
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/member"
	"okienko/internal/status/feed"
	"okienko/internal/sys/statefile"
	"okienko/office/machines"
	"okienko/test/kit/virtual"
)

// workedUntil records a long spell on the manager's computer.
func (o *formerOffice) workedUntil(at time.Time) {
	o.t.Helper()
	err := statefile.Open[cluster.Spell](o.manager.Dir, "worked").Update(func(s *cluster.Spell) {
		*s = cluster.Spell{From: at.Add(-time.Hour), Until: at}
	})
	if err != nil {
		o.t.Fatal(err)
	}
}

// The spare computer lies in a cupboard for months. The desk has no record of that time, and must ask.
func TestAForcedRestoreDoesNotReplaceMonthsOfLaterWork(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := foundFormer(t)
		desk := o.add("desk", machines.Desk)
		spare, err := o.restore(backedUp(t, o.w), member.Restoring{Anyway: true})
		if err != nil {
			t.Fatal(err)
		}
		o.workedUntil(time.Now().AddDate(0, 3, 0))
		spare.Start()
		identity, creds := spare.Joined()
		until(t, "the copy stands apart", func() bool {
			beat, err := cluster.Ask(t.Context(), withKnownIncarnation(t, identity, spare), cluster.MembersOf(creds)[0])
			return err == nil && beat.Trouble == feed.Apart
		})
		if _, err := cluster.Ask(t.Context(), identity, cluster.MembersOf(o.manager.Credentials())[0]); err == nil {
			t.Error("the office answers a window of the copy")
		}
		o.book()
		awaitHealth(t, o.w, "the office is whole", following(desk.Credentials().Machine))
		if o.w.State().Machines.Incarnation != 0 || len(o.manager.Member.Failed())+len(desk.Member.Failed()) > 0 {
			t.Error("the office changed its incarnation, or a member stopped, want neither")
		}
	})
}

func TestAForcedRestoreReplacesAnOfficeWhoseClockWasAhead(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := foundFormer(t)
		text := backedUp(t, o.w)
		o.workedUntil(time.Now().AddDate(0, 3, 0))
		fresh := o.startRestored(text, member.Restoring{Anyway: true})
		follows(t, o.manager)
		awaitHealth(t, fresh.Window(), "the office has yielded", following(o.manager.Credentials().Machine))
	})
}
