package member_test

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/cluster/vault"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

// formerOffice is an office that is about to be restored.
type formerOffice struct {
	t       *testing.T
	key     string
	manager *clustertest.Formed
	w       *clustertest.Window
}

// briskly is hasten for an office that is restored: duties are quick, and backups are made only on
// request.
func briskly(c *member.Config) {
	hasten(c)
	c.Rehearsal.DutyEvery = 50 * time.Millisecond
	c.Rehearsal.OwnTime = true
	c.BackupEvery = time.Hour
}

func foundFormer(t *testing.T) *formerOffice {
	o := &formerOffice{t: t}
	o.manager, o.key = clustertest.FoundTuned(t, officetest.Plan(withOffer), briskly)
	o.w = o.manager.Window()
	o.w.Until("appointments can be booked", takesBookings)
	return o
}

// add joins a member and waits until it has caught up.
func (o *formerOffice) add(name string, role machines.Role) *clustertest.Formed {
	f := clustertest.Machine(o.t)
	f.Tune = briskly
	id := f.Join(o.w.Invite(name, role, true).Text).Machine
	f.Start()
	awaitHealth(o.t, o.w, name+" has caught up", following(id))
	return f
}

// following returns the condition that these members have caught up with the leader.
func following(ids ...string) func(cluster.Health) bool {
	return func(h cluster.Health) bool {
		return !slices.ContainsFunc(ids, func(id string) bool {
			return !slices.ContainsFunc(h.Machines, func(m cluster.MachineHealth) bool {
				return string(m.Machine) == id && m.Listed && m.Reachable && m.Index > 0 && m.Behind == 0
			})
		})
	}
}

// book makes an appointment with a contact, on the first day that has room.
func (o *formerOffice) book() booking.ID {
	token := newToken()
	sealed, err := o.w.SealContact(o.t.Context(), booking.Contact{Mail: residentMail, Phone: residentPhone, Token: token})
	for day := 2; err == nil && day < 14; day++ {
		y, m, d := time.Now().AddDate(0, 0, day).Date()
		at, _ := o.w.State().Bookings.Zone.Moment(calendar.Date{Year: y, Month: m, Day: d}, 10*60)
		a, failed := o.w.Do(o.t.Context(), booking.BookByStaff{Booking: token.ID(), Service: "id-card", At: at, Lang: "en", Contact: sealed})
		err = failed
		if err == nil && a.Refusal == nil {
			return token.ID()
		}
	}
	o.t.Fatal("nothing was booked:", err)
	return ""
}

// unplugged is the network of a computer on which a restore is rehearsed.
type unplugged struct{ cluster.Network }

func (unplugged) Dial(context.Context, string) (net.Conn, error) { return nil, errors.New("no cable") }

// restore returns a fresh machine with the restored office, not started yet.
func (o *formerOffice) restore(text []byte, r member.Restoring) (*clustertest.Formed, error) {
	f := clustertest.Machine(o.t) // with keys, as after a failed join
	f.Tune = briskly
	r.Dir = f.Dir
	r.Key = o.key
	r.Machine = "fresh"
	r.Addresses = []string{f.Address}
	r.Now = time.Now()
	if r.Network == nil {
		r.Network = virtual.NetworkOf(o.t)
	}
	_, _, err := member.Restore(bytes.NewReader(text), r)
	return f, err
}

func (o *formerOffice) startRestored(text []byte, r member.Restoring) *clustertest.Formed {
	o.t.Helper()
	f, err := o.restore(text, r)
	if err != nil {
		o.t.Fatal(err)
	}
	f.Start()
	return f
}

// follows waits until a running member has heard of a newer incarnation, and restarts it as its program would.
func follows(t *testing.T, f *clustertest.Formed) {
	t.Helper()
	failsWith(t, f.Member, feed.BeingRepaired)
	f.Stop()
	comesBack(t, f)
}

// comesBack starts a member whose store is outlived.
func comesBack(t *testing.T, f *clustertest.Formed) {
	t.Helper()
	cfg := member.Config{Dir: f.Dir, Log: slog.New(slog.DiscardHandler)}
	err := f.Configure(&cfg)
	if _, outlived := member.Mend(f.Dir, func(order string) error { return member.DoOrder(order, f.Dir) }); outlived != nil && err == nil {
		_, err = member.SetAside(f.Dir, cfg.ID, outlived, time.Now())
	}
	if err == nil {
		_, err = member.CarryOut(cfg)
	}
	if err != nil {
		t.Fatal(err)
	}
	until(t, "it is taken in", func() bool { return member.ComeBack(t.Context(), cfg, member.CheckStore) == nil })
	f.Start()
}

// keysOn counts a machine's keys to contact data.
func keysOn(f *clustertest.Formed) int {
	files, _ := filepath.Glob(filepath.Join(f.Dir, vault.Folder, "*"))
	return len(files)
}

// One old member is in the backup. The other joined after it, and hears of the restore from the first.
func TestOldMembersFollowARestoreOnAnotherMachine(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := foundFormer(t)
		desk := o.add("desk", machines.Desk)
		kept := o.book()
		text := backedUp(t, o.w)
		late := o.add("late", machines.Desk)
		lost := o.book()
		until(t, "both have both keys", func() bool { return keysOn(desk) == 2 && keysOn(late) == 2 })

		window := desk.Window()
		window.Until("it knows the office", takesBookings)
		for _, f := range []*clustertest.Formed{late, desk, o.manager} {
			f.Stop()
		}

		fresh := o.startRestored(text, member.Restoring{})
		desk.Start()
		follows(t, desk)
		window.Until("the old window follows", afterIncarnation(0))
		late.Start()
		follows(t, late)
		w := fresh.Window()
		awaitHealth(t, w, "both have caught up and vote", func(h cluster.Health) bool {
			return following(desk.Credentials().Machine, late.Credentials().Machine)(h) && len(votersOf(h)) == 3
		})

		register := w.State().Machines
		if entry, _ := register.Machine(machines.ID(late.Credentials().Machine)); entry.Name != "late" || entry.Expires == 0 {
			t.Errorf("the late machine is registered as %+v", entry)
		}
		awaitHealth(t, w, "the desk tells of its newer data", func(h cluster.Health) bool {
			return slices.ContainsFunc(h.Machines, func(m cluster.MachineHealth) bool {
				_, err := os.Stat(filepath.Join(desk.Dir, m.Replaced.Folder, "log.db"))
				return string(m.Machine) == desk.Credentials().Machine && m.Replaced.Backup > 0 && m.Replaced.Until > m.Replaced.Backup && err == nil
			})
		})

		until(t, "the keys are handed over", func() bool { return keysOn(fresh) == 2 })
		wantContacts(t, w, []booking.ID{kept, lost}, kept, lost)

		fresh.Stop()
		o.w = window
		o.book()
	})
}

// The old member has only heard of the restore when the restored computer is switched off.
func TestAnOldMemberNamesTheRestoredComputer(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := foundFormer(t)
		desk := o.add("desk", machines.Desk)
		text := backedUp(t, o.w)
		desk.Stop()
		o.manager.Stop()
		fresh, err := o.restore(text, member.Restoring{})
		if err != nil {
			t.Fatal(err)
		}
		in, err := joining.Known(fresh.Dir)
		if err := errors.Join(err, joining.Hear(desk.Dir, in)); err != nil {
			t.Fatal(err)
		}
		comesBack(t, desk)
		identity, creds := desk.Joined()
		until(t, "it asks for the restored computer, and reports no damage", func() bool {
			beat, err := cluster.Ask(t.Context(), withKnownIncarnation(t, identity, desk), cluster.Member{ID: creds.Machine, Address: desk.Address})
			return err == nil && beat.Awaits == "fresh" && beat.Trouble == feed.NoTrouble
		})
		fresh.Start()
		awaitHealth(t, fresh.Window(), "it has followed", following(creds.Machine))
	})
}

func TestADisplayThatTheBackupLacksReturnsWithoutSecrets(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := foundFormer(t)
		desk := o.add("desk", machines.Desk)
		text := backedUp(t, o.w)
		display := o.add("display", machines.Hall)
		for _, f := range []*clustertest.Formed{display, desk, o.manager} {
			f.Stop()
		}

		w := o.startRestored(text, member.Restoring{}).Window()
		for _, f := range []*clustertest.Formed{desk, display} {
			f.Start()
			follows(t, f)
		}
		id := display.Credentials().Machine
		awaitHealth(t, w, "the display has caught up", following(id))
		w.Until(registered(machines.ID(id)))
		if entry, _ := w.State().Machines.Machine(machines.ID(id)); !entry.Keeps || entry.Trusted() {
			t.Errorf("the display is registered as %+v", entry)
		}
	})
}

// The member that was off knows nobody who votes, only a stand-by.
func TestAMemberFollowsALeaderThatJoinedWhileItWasOff(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := foundFormer(t)
		off, standBy := o.add("off", machines.Desk), o.add("stand-by", machines.Desk)
		for _, f := range []*clustertest.Formed{off, standBy} {
			o.w.Must(machines.MarkStaysOn{Machine: machines.ID(f.Credentials().Machine)})
		}
		awaitHealth(t, o.w, "one votes", func(h cluster.Health) bool { return len(votersOf(h)) == 1 })
		off.Stop()
		w := o.add("successor", machines.Admin).Window()
		w.UntilContact("the successor is current", isCurrent)
		w.Must(machines.RevokeMachine{Machine: machines.ID(o.manager.Credentials().Machine)})
		off.Start()
		awaitHealth(t, w, "it has caught up", following(off.Credentials().Machine))
	})
}

// A restored office begins at its backup's term, which may be far behind the members that return without a vote.
func TestTheLeaderTakesAMuchLaterTermFromAMemberWithoutAVote(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := foundFormer(t)
		standBy := o.add("desk", machines.Desk)
		awaitHealth(t, o.w, "it has caught up", following(standBy.Credentials().Machine))
		standBy.Member.AdoptTerm(5000)
		clustertest.Eventually(t, "the leader has a later term", func() bool { return o.manager.Member.Term() > 5000 })
		o.book()
		awaitHealth(t, o.w, "it follows again", following(standBy.Credentials().Machine))
	})
}

func TestARestoreNoticesTheOffice(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := foundFormer(t)
		desk := o.add("desk", machines.Desk)
		text := backedUp(t, o.w)
		o.book()
		refused := func(want error) {
			t.Helper()
			f, err := o.restore(text, member.Restoring{})
			if entries, _ := os.ReadDir(f.Dir); !errors.Is(err, want) || len(entries) != 1 {
				t.Fatalf("%v, and the folder holds %v", err, entries)
			}
		}
		refused(cluster.ErrOfficeRuns)
		o.book()
		if s := o.w.State().Machines; len(s.Machines) != 2 || s.Incarnation != 0 {
			t.Errorf("the attempt has left a trace: %+v", s.Machines)
		}
		o.manager.Member.Drop()
		o.manager.Member = nil
		o.w.UntilContact("the office stands", func(c feed.Contact) bool { return !c.Current })
		refused(cluster.ErrNewerData)

		o.manager.Start()
		o.w.UntilContact("it works again", isCurrent)
		fresh := o.startRestored(text, member.Restoring{Anyway: true})
		follows(t, o.manager)
		follows(t, desk)
		awaitHealth(t, fresh.Window(), "the working office has yielded", following(o.manager.Credentials().Machine, desk.Credentials().Machine))
	})
}

// The technician is warned that the office runs, pulls the cable, and insists.
func TestInsistingOverridesOnlyAnOfficeThatAnswers(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := foundFormer(t)
		text := backedUp(t, o.w)
		soon := []cluster.Spell{{From: time.Now().Add(time.Hour), Until: time.Now().Add(2 * time.Hour)}}
		for isUnplugged, network := range map[bool]cluster.Network{true: unplugged{}, false: nil} {
			spare, err := o.restore(text, member.Restoring{Anyway: true, Network: network})
			if err != nil {
				t.Fatal(err)
			}
			in, err := joining.Known(spare.Dir)
			if stays := cluster.Outlasted(in, soon); err != nil || stays != isUnplugged {
				t.Errorf("unplugged: %v; the office keeps its data: %v, %v", isUnplugged, stays, err)
			}
		}
	})
}

// The restore is rehearsed without a network, and its computer is then plugged in.
func TestAWorkingOfficeDoesNotYieldToARehearsal(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := foundFormer(t)
		asleep := o.add("asleep", machines.Desk)
		text := backedUp(t, o.w)
		asleep.Stop()

		roots, err := joining.Roots(o.manager.Credentials().Authorities)
		if err != nil {
			t.Fatal(err)
		}
		until(t, "the office has worked for a whole second", func() bool {
			s, err := cluster.Sight(t.Context(), virtual.NetworkOf(t), roots, o.manager.Address)
			return err == nil && s.Spells[0].Until.After(s.Spells[0].From)
		})

		rehearsal, err := o.restore(text, member.Restoring{Network: unplugged{}})
		if err != nil {
			t.Fatal(err)
		}
		asleep.Start() // it has no memory of work, so only the copy's silence protects it
		rehearsal.Start()
		identity, creds := rehearsal.Joined()
		members := cluster.MembersOf(creds)
		until(t, "the copy stands apart", func() bool {
			beat, err := cluster.Ask(t.Context(), withKnownIncarnation(t, identity, rehearsal), members[0])
			return err == nil && beat.Trouble == feed.Apart
		})

		o.book()
		awaitHealth(t, o.w, "the office is whole", following(asleep.Credentials().Machine))
		if s := o.w.State(); s.Machines.Incarnation != 0 || len(o.manager.Member.Failed())+len(asleep.Member.Failed()) > 0 {
			t.Fatal("the office changed its incarnation, or a member stopped, want neither")
		}

		// The person decides for the copy after all.
		w := clustertest.Watch(t, cluster.ClientConfig{Identity: identity, Members: members})
		w.Until("the copy", afterIncarnation(0))
		register, rescued := w.State().Machines, make(chan error, 1)
		go func() {
			rescued <- cluster.Rescue(t.Context(), identity, &register, cluster.MembersIn(&register), machines.ID(creds.Machine), o.key)
		}()

		failsWith(t, rehearsal.Member, feed.BeingRepaired)
		rehearsal.Stop()
		cfg := member.Config{Dir: rehearsal.Dir}
		err = rehearsal.Configure(&cfg)
		if err == nil {
			_, err = member.CarryOut(cfg)
		}
		rehearsal.Start()
		if err := errors.Join(err, <-rescued); err != nil {
			t.Fatal(err)
		}

		follows(t, o.manager)
		o.w.Until("the old window follows", afterIncarnation(register.Incarnation))
	})
}

func afterIncarnation(n int) func(*office.State) bool {
	return func(s *office.State) bool { return s.Machines.Incarnation > n }
}

// withKnownIncarnation gives an identity what a window reads from its machine's data folder.
func withKnownIncarnation(t *testing.T, id *cluster.Identity, f *clustertest.Formed) *cluster.Identity {
	known, err := joining.Known(f.Dir)
	if err != nil {
		t.Fatal(err)
	}
	id.SetIncarnation(known)
	id.RememberIn(f.Dir)
	return id
}

// Two of three voters answer, but cannot reach each other.
func TestAMajorityWithoutALeaderIsRescued(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, given := startThree(t)
		w := o.Window("m3")
		w.Until("the office", hasTickets(given))
		register := wholeRegister(o, w)
		o.Drop("m1")
		o.Cut("m3")
		until(t, "a majority answers without a leader", func() bool {
			found := cluster.Survey(t.Context(), o.Identity("window"), o.Members)
			return cluster.HasQuorum(found) && !cluster.Works(found)
		})
		rescued := make(chan error, 1)
		go func() {
			rescued <- cluster.Rescue(t.Context(), o.Identity("window"), &register, o.Members, "m3", officeKey(t, o))
		}()
		select {
		case err := <-rescued:
			t.Fatal(err)
		case <-o.Running("m3").Failed():
		}
		o.Stop("m3")
		if _, err := member.CarryOut(o.Config("m3")); err != nil {
			t.Fatal(err)
		}
		o.Start("m3")
		if err := <-rescued; err != nil {
			t.Fatal(err)
		}
		w.Must(clustertest.Issue())
		w.Until("nothing is lost", func(s *office.State) bool { return incarnation(1)(s) && hasTickets(given+1)(s) })
	})
}
