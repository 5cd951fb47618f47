package member_test

import (
	"errors"
	"log/slog"
	"slices"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/internal/machine/identity"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/machines"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

func identityOf(t *testing.T, f *clustertest.Formed) *cluster.Identity {
	t.Helper()
	id, _ := f.Joined()
	if err := identity.TrackIncarnation(id, f.Dir, slog.New(slog.DiscardHandler).Warn); err != nil {
		t.Fatal(err)
	}
	return id
}

func beaconOf(f *clustertest.Formed) joining.Beacon {
	return joining.Beacon{Machine: f.Credentials().Machine, Addresses: []string{f.Address}}
}

// The machine was off during the rehearsal, so only the others know that the office outlasted it.
func TestAMachineThatHasJustStartedDoesNotFollowARehearsal(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := foundFormer(t)
		asleep := o.add("asleep", machines.Desk)
		text := backedUp(t, o.w)
		asleep.Stop()

		until(t, "the office has worked for a whole second", func() bool {
			id := identityOf(t, o.manager)
			s, err := cluster.Sight(t.Context(), id.Via(), id.Proof().Roots, o.manager.Address)
			return err == nil && s.Spells[0].Until.After(s.Spells[0].From)
		})

		rehearsal, err := o.restore(text, member.Restoring{Network: unplugged{}})
		if err != nil {
			t.Fatal(err)
		}
		rehearsal.Tune = func(c *member.Config) { // it has not come to ask the office yet
			briskly(c)
			c.Identity.Network = unplugged{c.Identity.Via()}
		}
		rehearsal.Start()

		var own *cluster.Identity
		asleep.Tune = func(c *member.Config) { briskly(c); own = c.Identity }
		asleep.Start()
		window := identityOf(t, asleep)
		clustertest.Watch(t, cluster.ClientConfig{Identity: window, Members: cluster.MembersOf(asleep.Credentials())})

		for _, way := range []struct {
			name string
			from *cluster.Identity
			to   *clustertest.Formed
		}{
			{"its member hears the copy's beacon", own, rehearsal},
			{"its window hears the copy's beacon", window, rehearsal},
			{"the copy's window calls", identityOf(t, rehearsal), asleep},
		} {
			way.from.Greet(t.Context(), beaconOf(way.to))
			if known, err := joining.Known(asleep.Dir); err != nil || !known.First() {
				t.Fatalf("%s, and the machine follows incarnation %d: %v", way.name, known.Number, err)
			}
		}
		o.book()
		awaitHealth(t, o.w, "the office is whole", following(asleep.Credentials().Machine))

		o.manager.Stop() // without a working office, the same restore is a real one
		own.Greet(t.Context(), beaconOf(rehearsal))
		failsWith(t, asleep.Member, feed.BeingRepaired)
	})
}

// Every member that it knew has been removed, so it believes nobody and has to join again.
func TestAMemberThatKnowsNobodyIsReportedAndMayJoinAgain(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := foundFormer(t)
		off := o.add("off", machines.Desk)
		id := machines.ID(off.Credentials().Machine)
		o.w.Must(machines.MarkStaysOn{Machine: id})
		off.Stop()
		w := o.add("successor", machines.Admin).Window()
		w.UntilContact("the successor is current", isCurrent)
		w.Until("the successor has the key", func(s *office.State) bool { return len(joining.SealedTo(s.Machines.SealedKey())) == 4 })
		w.Must(machines.RevokeMachine{Machine: machines.ID(o.manager.Credentials().Machine)})
		o.manager.Stop()
		off.Start()
		awaitHealth(t, w, "the manager is told", func(h cluster.Health) bool {
			return slices.ContainsFunc(h.Machines, func(m cluster.MachineHealth) bool { return m.Machine == id && m.Adrift > time.Second })
		})
		if cluster.Accepted(t.Context(), identityOf(t, off), cluster.MembersOf(off.Credentials())) {
			t.Error("its window has contact, and does not offer to join again")
		}
		w.Must(machines.RevokeMachine{Machine: id})
	})
}

// A computer that is off keeps the old key among the trusted ones.
func TestAReplacedOfficeKeyOrdersNoRecovery(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := foundFormer(t)
		desk := o.add("desk", machines.Desk)
		off := clustertest.Machine(t)
		off.Join(o.w.Invite("off", machines.Admin, false).Text)

		recovery := func() joining.Incarnation {
			register := o.w.State().Machines
			key, err := cluster.OpenOffice(&register, o.key)
			if err != nil {
				t.Fatal(err)
			}
			in, err := key.Incarnate(1, desk.Credentials().Machine, time.Now())
			if err != nil {
				t.Fatal(err)
			}
			return in
		}

		byOldKey, at := recovery(), cluster.Member{ID: desk.Credentials().Machine, Address: desk.Address}
		o.w.Must(machines.ChangeSecrets{})
		o.w.Until("the new key", func(s *office.State) bool { return len(s.Machines.Authorities) == 2 })
		until(t, "the desk knows both keys", func() bool { return len(desk.Credentials().Authorities) == 2 })
		byNewKey := recovery()
		desk.Stop()
		o.manager.Stop()
		desk.Start()

		var refused *cluster.RefusedError
		err := cluster.AskMember(t.Context(), identityOf(t, off), at, cluster.AboutRecover, cluster.Recover{Proof: byOldKey.Proof()}, nil)
		if !errors.As(err, &refused) || refused.Code != "not_allowed" {
			t.Fatalf("an order by the old key is answered with: %v", err)
		}

		recovered := identityOf(t, off)
		recovered.SetIncarnation(byOldKey)
		if _, err := cluster.Ask(t.Context(), recovered, at); err == nil || len(desk.Member.Failed()) > 0 {
			t.Fatal("the desk follows a recovery by the old key")
		}

		if err := cluster.AskMember(t.Context(), identityOf(t, off), at, cluster.AboutRecover, cluster.Recover{Proof: byNewKey.Proof()}, nil); err != nil {
			t.Fatalf("the recovery key no longer rescues the office: %v", err)
		}
	})
}
