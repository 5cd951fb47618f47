package member_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/queue"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

// officeKey returns the office key, which can stand in for the recovery key in an office set up
// from files.
func officeKey(t *testing.T, o *clustertest.Office) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(o.Keys, "office.key"))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// incarnate signs the successor of the incarnation that a stopped member knows.
func incarnate(t *testing.T, o *clustertest.Office, id string) joining.Incarnation {
	t.Helper()
	return incarnateOn(t, o, id, id)
}

func incarnateOn(t *testing.T, o *clustertest.Office, id, machine string) joining.Incarnation {
	t.Helper()
	known, err := member.Inspect(o.Config(id))
	if err != nil {
		t.Fatal(err)
	}
	authority, err := cluster.OpenOffice(&known.State.Machines, officeKey(t, o))
	if err != nil {
		t.Fatal(err)
	}
	in, err := authority.Incarnate(known.Next(), machine, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	return in
}

// recoverOn starts the office's next incarnation on a stopped member.
func recoverOn(t *testing.T, o *clustertest.Office, id string) {
	t.Helper()
	old, err := member.Recover(o.Config(id), incarnate(t, o, id))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(filepath.Join(old, "log.db")); err != nil {
		t.Errorf("the old store is gone: %v", err)
	}
}

// lastOfThree is like startThree, but then drops the first two machines.
func lastOfThree(t *testing.T) (*clustertest.Office, int) {
	t.Helper()
	o, given := startThree(t)
	o.Drop("m1")
	o.Drop("m2")
	return o, given
}

// startThree returns a three-member office with a few tickets, and their count.
func startThree(t *testing.T, tune ...func(*clustertest.Office)) (*clustertest.Office, int) {
	t.Helper()
	o := clustertest.Prepare(t, 3, officetest.Plan())
	for _, m := range o.Members {
		probeOften(o, m.ID)
	}
	for _, change := range tune {
		change(o)
	}
	for _, m := range o.Members {
		o.Start(m.ID)
	}

	w := o.Window("m3")
	w.OpenDay()
	for range 5 {
		w.Must(clustertest.Issue())
	}
	w.Until("everything is there", hasTickets(5))

	// Recovery only looks for machines that were registered before the quorum was lost.
	for _, m := range o.Members {
		w.Until(registered(machines.ID(m.ID)))
	}
	return o, 5
}

func hasTickets(n int) func(*office.State) bool {
	return func(s *office.State) bool { return len(s.Queue.Tickets) == n }
}

func incarnation(n int) func(*office.State) bool {
	return func(s *office.State) bool { return s.Machines.Incarnation == n }
}

// comeBack restarts a member, as its program does, until it runs. A store of an older incarnation
// is quarantined, and the machine is readmitted.
func comeBack(t *testing.T, o *clustertest.Office, id string) {
	t.Helper()
	for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); time.Sleep(pollEvery) {
		cfg := o.Config(id)
		if _, err := member.Mend(cfg.Dir, func(order string) error { return member.DoOrder(order, cfg.Dir) }); err != nil {
			if _, err := member.SetAside(cfg.Dir, id, err, time.Now()); err != nil {
				t.Fatal(err)
			}
		}
		if member.Readmit(t.Context(), cfg) == nil && o.TryStart(id) == nil {
			return
		}
	}
	t.Fatalf("%s does not come back", id)
}

// endsOutlived waits until a running member exits on learning of a newer incarnation.
func endsOutlived(t *testing.T, o *clustertest.Office, id string) {
	t.Helper()
	select {
	case f := <-o.Running(id).Failed():
		if f.Trouble != feed.BeingRepaired {
			t.Errorf("%s ends with %v, want Trouble %v", id, f, feed.BeingRepaired)
		}
	case <-time.After(time.Minute):
		t.Fatalf("%s goes on in an incarnation that is over", id)
	}
	o.Stop(id)
}

// Two of three machines are destroyed. The third keeps all data and issues more tickets, and the
// other two catch up from empty stores.
func TestTheLastOneGoesOnAlone(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, given := lastOfThree(t)
		o.Stop("m3")
		recoverOn(t, o, "m3")
		o.Start("m3")
		w := o.Window("m3")
		w.Until("the next life has begun", incarnation(1))
		w.Must(clustertest.Issue())
		w.Until("nothing is lost", hasTickets(given+1))
		// A machine with an empty disk, under its old name.
		for _, id := range []string{"m1", "m2"} {
			if err := os.RemoveAll(o.Dir(id)); err != nil {
				t.Fatal(err)
			}
			o.Tune(id, combine(o.Tuned(id), func(c *member.Config) { c.Joined = true }))
			o.Start(id)
		}
		awaitHealth(t, w, "all are part of it again", belong("m1", "m2", "m3"))
		o.Window("m1").Until("a new machine has everything", hasTickets(given+1))
	})
}

// combine combines configuration changes, applied in order.
func combine(all ...func(*member.Config)) func(*member.Config) {
	return func(c *member.Config) {
		for _, f := range all {
			f(c)
		}
	}
}

// cutOffAt is like startThree, but only m3 stands for election, and it is cut off when the first command
// that satisfies is reaches any log. That command is never acknowledged to m3. The context then ends
// as if the command had timed out.
func cutOffAt(t *testing.T, is func(office.Command) bool) (*clustertest.Office, context.Context) {
	t.Helper()
	ctx, cancel := context.WithCancelCause(t.Context())
	o, _ := startThree(t, func(o *clustertest.Office) {
		setRaftTimeouts(o, endlessTimeout, "m1", "m2")
		cut := sync.OnceFunc(func() { o.Cut("m3"); cancel(cluster.ErrNoAnswer) })
		for _, m := range o.Members {
			o.Tune(m.ID, combine(o.Tuned(m.ID), func(c *member.Config) {
				member.BeforeStoring(c, func(command office.Command) {
					if is(command) {
						cut()
					}
				})
			}))
		}
	})
	return o, ctx
}

// powerCut drops all members, and joins m3 to the others again.
func powerCut(o *clustertest.Office) {
	for _, m := range o.Members {
		o.Drop(m.ID)
	}
	o.Join("m3")
}

// As far as this machine knows, its last entry is uncommitted. Recovery applies it, because it may
// have been answered.
func TestRecoveryAppliesUncommittedEntries(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		issue := clustertest.Issue()
		o, ctx := cutOffAt(t, func(c office.Command) bool {
			issued, is := c.(queue.IssueTicket)
			return is && issued.Ticket == issue.Ticket
		})
		w := o.Reaching("m3")
		if a, err := w.Do(ctx, issue); !errors.Is(err, cluster.ErrNoAnswer) {
			t.Fatalf("without a majority: got %+v, %v; want %v", a, err, cluster.ErrNoAnswer)
		}
		powerCut(o)
		recoverOn(t, o, "m3")
		o.Start("m3")
		w.Until("the ticket is there", func(s *office.State) bool {
			_, known := s.Queue.Ticket(issue.Ticket)
			return known && incarnation(1)(s)
		})
	})
}

// The machine's old store is quarantined, and it reloads everything from the recovered office.
func TestAMachinePresumedLostRejoins(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, given := lastOfThree(t)
		o.Stop("m3")
		recoverOn(t, o, "m3")
		o.Start("m3")
		w := o.Window("m3")
		w.Must(clustertest.Issue())
		o.Start("m1")
		endsOutlived(t, o, "m1")
		comeBack(t, o, "m1")
		if _, err := os.Stat(filepath.Join(o.Dir("m1"), "replaced-"+time.Now().UTC().Format("2006-01-02")+"-1", "log.db")); err != nil {
			t.Errorf("its old store is gone: %v", err)
		}
		o.Window("m1").Until("it has everything", hasTickets(given+1))
		awaitHealth(t, w, "it belongs to the office", belong("m1"))
	})
}

// belong returns the condition that these machines are in the office and responding.
func belong(ids ...machines.ID) func(cluster.Health) bool {
	return func(h cluster.Health) bool {
		there := 0
		for _, m := range h.Machines {
			if slices.Contains(ids, m.Machine) && m.Listed && m.Reachable {
				there++
			}
		}
		return there == len(ids)
	}
}

// Both lost machines return together and form a quorum of their own. They may keep working until
// they meet the recovered office. A window that has seen the recovered office never goes back to
// them.
func TestAnOldMajorityIsTurnedAway(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, given := lastOfThree(t)
		o.Stop("m3")
		recoverOn(t, o, "m3")
		o.Start("m3")
		seen := o.Window()
		seen.Until("it knows the new life", incarnation(1))
		o.Cut("m3") // from the other members; windows reach it
		o.Start("m1")
		o.Start("m2")
		old := o.Window("m1", "m2")
		old.Until("the old majority serves whom nobody has told", hasTickets(given))
		old.Must(clustertest.Issue())
		old.Until("it goes on", hasTickets(given+1))
		o.Stop("m3") // windows can now reach only the old majority
		seen.UntilContact("it has nobody", func(c feed.Contact) bool { return !c.Current })
		// They learn of the new incarnation as soon as the window dials them.
		endsOutlived(t, o, "m1")
		endsOutlived(t, o, "m2")
		if s := seen.State(); s.Machines.Incarnation != 1 || len(s.Queue.Tickets) != given {
			t.Errorf("the window went back to incarnation %d with %d tickets; want 1 and %d", s.Machines.Incarnation, len(s.Queue.Tickets), given)
		}
		o.Join("m3")
		o.Start("m3")
		seen.UntilContact("m3 leads, after waiting for any member that it has listed", isCurrent)
		seen.Must(clustertest.Issue())
		comeBack(t, o, "m1")
		comeBack(t, o, "m2")
		old.Until("the other window is with the new office", incarnation(1))
		awaitHealth(t, seen, "all of them are with the new office", belong("m1", "m2", "m3"))
	})
}

// Tries another office's key and a proof signed by another office.
func TestTheWrongKeyChangesNothing(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, given := lastOfThree(t)
		o.Stop("m3")
		known, err := member.Inspect(o.Config("m3"))
		if err != nil {
			t.Fatal(err)
		}
		stranger := clustertest.Prepare(t, 1, officetest.Plan())
		if _, err := cluster.OpenOffice(&known.State.Machines, officeKey(t, stranger)); !errors.Is(err, cluster.ErrWrongKey) {
			t.Errorf("another office's key opens this one: got %v, want %v", err, cluster.ErrWrongKey)
		}
		theirs, err := joining.NewAuthority("", time.Now())
		if err != nil {
			t.Fatal(err)
		}
		in, err := theirs.Incarnate(1, "m3", time.Now())
		if err != nil {
			t.Fatal(err)
		}
		if _, err := member.Recover(o.Config("m3"), in); err == nil {
			t.Fatal("another office's signature counts")
		}
		if _, err := member.Recover(o.Config("m3"), incarnateOn(t, o, "m3", "m1")); err == nil {
			t.Fatal("an incarnation meant for another machine began on this one, want an error")
		}
		o.Start("m1")
		o.Start("m2")
		o.Start("m3")
		w := o.Window()
		w.Must(clustertest.Issue())
		w.Until("all is as it was", func(s *office.State) bool { return hasTickets(given+1)(s) && incarnation(0)(s) })
	})
}

// The printed recovery key, in either letter case, decrypts the office key. No other key does.
func TestTheRecoveryKeyOpensTheOffice(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		f, printed := clustertest.Found(t, officetest.Plan())
		w := f.Window()
		w.Until("the office has begun", hasBegun)
		s := w.State().Machines
		if _, err := cluster.OpenOffice(&s, printed); err != nil {
			t.Errorf("it does not open: %v", err)
		}
		other, _, err := joining.NewSealingKey()
		if err != nil {
			t.Fatal(err)
		}
		if _, err := cluster.OpenOffice(&s, joining.PrintedRecoveryKey(other)); !errors.Is(err, cluster.ErrWrongKey) {
			t.Errorf("another key: got %v, want %v", err, cluster.ErrWrongKey)
		}
		wrong := "Q"
		if strings.HasSuffix(strings.ToUpper(printed), wrong) {
			wrong = "P"
		}
		if _, err := cluster.OpenOffice(&s, printed[:len(printed)-1]+wrong); err == nil || errors.Is(err, cluster.ErrWrongKey) {
			t.Errorf("a typing mistake is no other key: %v", err)
		}
	})
}

// Recovery should use the machine with the newest log, and not at all while the office has a
// quorum.
func TestRecoveryPrefersTheNewestLog(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := clustertest.New(t, 3, officetest.Plan())
		w := o.Window("m3")
		w.OpenDay()
		o.Lead("m1")
		o.Stop("m2")
		w.Must(clustertest.Issue())
		found := cluster.Survey(t.Context(), o.Identity("window"), o.Members)
		if !cluster.HasQuorum(found) || len(found) != 2 {
			t.Errorf("two of three answer, and it has to be recovered: %+v", found)
		}
		o.Drop("m1")
		o.Drop("m3")
		o.Start("m2")
		alone := cluster.Survey(t.Context(), o.Identity("window"), o.Members)
		o.Start("m3")
		o.Cut("m2")
		until(t, "m3, which knows more than m2, is the newest", func() bool {
			return cluster.Newest(cluster.Survey(t.Context(), o.Identity("window"), o.Members)).Machine == "m3"
		})
		if s := alone[machines.ID("m2")]; len(alone) != 1 || cluster.HasQuorum(alone) || s.At == 0 || len(s.Voters) != 3 {
			t.Errorf("m2 alone is %+v", alone)
		}
	})
}

// Before the commit point the old store is untouched. After it, the next start finishes installing
// the new one.
func TestARecoveryThatIsKilledAnywhere(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, given := lastOfThree(t)
		o.Stop("m3")
		in := incarnate(t, o, "m3")
		data, kept := o.Dir("m3"), o.Dir("kept")
		if err := os.Rename(data, kept); err != nil {
			t.Fatal(err)
		}
		var steps []string
		for k := 0; k == 0 || k <= len(steps); k++ {
			if err := errors.Join(os.RemoveAll(data), os.CopyFS(data, os.DirFS(kept))); err != nil {
				t.Fatal(err)
			}
			if k == 0 { // the uninterrupted run
				if err := member.RecoverInSteps(o.Config("m3"), in, func(s string) { steps = append(steps, s) }); err != nil {
					t.Fatal(err)
				}
				wantInFolder(t, o, 1, given)
				continue
			}
			killedAt(t, o, in, k)
			if decided := slices.Index(steps, "decide") + 1; k <= decided {
				wantInFolder(t, o, 0, given)
				recoverOn(t, o, "m3")
			}
			wantInFolder(t, o, 1, given)
			if _, err := member.CarryOut(o.Config("m3")); err != nil {
				t.Errorf("killed before %q: %v", steps[k-1], err)
			}
			wantInFolder(t, o, 1, given)
		}
		o.Start("m3")
		o.Window("m3").Must(clustertest.Issue())
	})
}

// killedAt aborts a recovery before step n.
func killedAt(t *testing.T, o *clustertest.Office, in joining.Incarnation, n int) {
	t.Helper()
	defer func() {
		if recover() == nil {
			t.Fatalf("there is no step %d", n)
		}
	}()
	_ = member.RecoverInSteps(o.Config("m3"), in, func(string) {
		n--
		if n == 0 {
			panic("killed")
		}
	})
}

// wantInFolder asserts the incarnation number and ticket count in m3's folder.
func wantInFolder(t *testing.T, o *clustertest.Office, number, given int) {
	t.Helper()
	k, err := member.Inspect(o.Config("m3"))
	if err != nil {
		t.Fatal(err)
	}
	if k.Incarnation != number || len(k.State.Queue.Tickets) != given {
		t.Fatalf("it knows %d tickets of incarnation %d", len(k.State.Queue.Tickets), k.Incarnation)
	}
}

// A running member receives a recovery order, which can be signed only with the recovery key.
func TestAnOrderIsCarriedOutAtTheNextStart(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, given := lastOfThree(t)
		at := cluster.Member{ID: "m3", Address: o.Address("m3")}
		ask := func(in joining.Incarnation) error {
			return cluster.AskMember(t.Context(), o.Identity("window"), at, cluster.AboutRecover, cluster.Recover{Proof: in.Proof()}, nil)
		}

		w := o.Window("m3")
		w.Until("the office", hasTickets(given))
		register := wholeRegister(o, w)
		authority, err := cluster.OpenOffice(&register, officeKey(t, o))
		if err != nil {
			t.Fatal(err)
		}

		theirs, err := joining.NewAuthority("", time.Now())
		if err != nil {
			t.Fatal(err)
		}
		for what, a := range map[string]struct {
			by      joining.Authority
			machine string
		}{"of another office": {theirs, "m3"}, "for another machine": {authority, "m1"}} {
			in, err := a.by.Incarnate(1, a.machine, time.Now())
			if err != nil {
				t.Fatal(err)
			}
			if err := ask(in); err == nil {
				t.Errorf("it follows an order %s", what)
			}
		}

		in, err := authority.Incarnate(1, "m3", time.Now())
		if err != nil {
			t.Fatal(err)
		}

		// At first the member still believes there is a quorum. Eventually it exits, perhaps before
		// answering.
		ordered := make(chan struct{})
		go func() {
			defer close(ordered)
			for t.Context().Err() == nil && ask(in) != nil && !hasRecoveryOrder(o.Dir("m3")) {
			}
		}()
		endsOutlived(t, o, "m3")
		<-ordered

		if _, err := member.CarryOut(o.Config("m3")); err != nil {
			t.Fatal(err)
		}
		o.Start("m3")
		w.Until("it goes on", func(s *office.State) bool { return incarnation(1)(s) && hasTickets(given)(s) })
		w.Must(clustertest.Issue())
	})
}

// hasRecoveryOrder reports whether a folder holds a recovery order.
func hasRecoveryOrder(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "incarnation-order.pem"))
	return err == nil
}

// The manager's window sends the order. The member exits and is restarted, as by its supervisor.
func TestAWindowRescuesTheOffice(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, given := lastOfThree(t)
		w := o.Window("m3")
		register := wholeRegister(o, w)
		kept := make(chan struct{})
		go func() {
			defer close(kept)
			select {
			case <-o.Running("m3").Failed():
			case <-t.Context().Done():
				return
			}
			o.Stop("m3")
			if _, err := member.CarryOut(o.Config("m3")); err != nil {
				t.Error(err)
			}
			if err := o.TryStart("m3"); err != nil {
				t.Error(err)
			}
		}()
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		err := cluster.ErrOfficeLives
		for errors.Is(err, cluster.ErrOfficeLives) { // until it notices the loss
			err = cluster.Rescue(ctx, o.Identity("window"), &register, o.Members, "m3", officeKey(t, o))
		}
		if err != nil {
			t.Fatal(err)
		}
		<-kept
		w.Until("it goes on", func(s *office.State) bool { return incarnation(1)(s) && hasTickets(given)(s) })
		w.Must(clustertest.Issue())
	})
}

func TestAnOfficeThatWorksIsNotRecovered(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := clustertest.New(t, 3, officetest.Plan())
		w := o.Window("m1")
		w.Until("the office has begun", hasBegun)
		register := w.State().Machines
		authority, err := cluster.OpenOffice(&register, officeKey(t, o))
		if err != nil {
			t.Fatal(err)
		}
		in, err := authority.Incarnate(1, "m1", time.Now())
		if err != nil {
			t.Fatal(err)
		}
		o.Leader()
		at := cluster.Member{ID: "m1", Address: o.Address("m1")}
		if err := cluster.Rescue(t.Context(), o.Identity("window"), &register, o.Members, "m1", officeKey(t, o)); !errors.Is(err, cluster.ErrOfficeLives) {
			t.Errorf("a window rescues it: got %v, want %v", err, cluster.ErrOfficeLives)
		}
		err = cluster.AskMember(t.Context(), o.Identity("window"), at, cluster.AboutRecover, cluster.Recover{Proof: in.Proof()}, nil)
		if refused, ok := errors.AsType[*cluster.RefusedError](err); !ok || refused.Code != "office_lives" {
			t.Errorf("it says %v", err)
		}
		if _, err := member.Inspect(o.Config("m1")); err == nil {
			t.Error("the folder of a member that runs is opened")
		}
	})
}

// A compromised machine presents a forged incarnation. Its connections are refused, and no member
// exits.
func TestAForgedIncarnationIsRejected(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := clustertest.New(t, 1, officetest.Plan())
		theirs, err := joining.NewAuthority("", time.Now())
		if err != nil {
			t.Fatal(err)
		}
		in, err := theirs.Incarnate(7, "m1", time.Now())
		if err != nil {
			t.Fatal(err)
		}
		turned := o.Identity("clerk")
		turned.SetIncarnation(in)
		var s cluster.Stored
		at := cluster.Member{ID: "m1", Address: o.Address("m1")}
		if err := cluster.AskMember(t.Context(), turned, at, cluster.AboutStored, nil, &s); err == nil {
			t.Error("it is spoken with")
		}
		w := o.Window()
		w.OpenDay()
		w.Must(clustertest.Issue())
	})
}

// A machine that joins after both events knows only the new authority, and still accepts the
// incarnation.
func TestAnIncarnationSurvivesAnAuthorityChange(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		f, printed := clustertest.Found(t, officetest.Plan())
		w := f.Window()
		w.Until("the office has begun", hasBegun)
		register := w.State().Machines
		authority, err := cluster.OpenOffice(&register, printed)
		if err != nil {
			t.Fatal(err)
		}
		in, err := authority.Incarnate(1, string(register.Machines[0].ID), time.Now())
		if err != nil {
			t.Fatal(err)
		}
		f.Stop()
		c := member.Config{Dir: f.Dir}
		if err := f.Configure(&c); err != nil {
			t.Fatal(err)
		}
		if _, err := member.Recover(c, in); err != nil {
			t.Fatal(err)
		}
		f.Start()
		w.Until("the next life", incarnation(1))
		if err := f.Member.ChangeAuthority(t.Context()); err != nil {
			t.Fatal(err)
		}
		w.Until("the old authority is dropped", func(s *office.State) bool {
			return len(s.Machines.Authorities) == 1 && string(s.Machines.Authorities[0].Certificate) != string(register.Authorities[0].Certificate)
		})
		n := clustertest.Machine(t)
		n.Join(f.Window().Invite("hall", machines.Hall, true).Text)
		n.Start()
		n.Window().Until("it has everything", incarnation(1))
	})
}

// The office is recovered on two machines independently. All pick the same winner, and the other
// machine reloads.
func TestTwoRecoveriesMeet(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, given := lastOfThree(t)
		o.Stop("m3")
		lives := map[string]joining.Incarnation{}
		for _, id := range []string{"m2", "m3"} {
			lives[id] = incarnate(t, o, id)
			if _, err := member.Recover(o.Config(id), lives[id]); err != nil {
				t.Fatal(err)
			}
		}
		later, earlier := "m2", "m3"
		if lives["m3"].Compare(lives["m2"]) > 0 {
			later, earlier = "m3", "m2"
		}
		o.Cut(later)
		o.Start(earlier)
		w := o.Window(earlier)
		w.Must(clustertest.Issue()) // while the window can reach no other incarnation
		o.Start(later)
		o.Join(later)
		endsOutlived(t, o, earlier)
		comeBack(t, o, earlier)
		w.Until("it is as on the other one", func(s *office.State) bool { return incarnation(1)(s) && hasTickets(given)(s) })
		o.Window(later).Must(clustertest.Issue())
	})
}

// wholeRegister waits until a new window has caught up with the register, which may be younger than the tickets.
func wholeRegister(o *clustertest.Office, w *clustertest.Window) machines.State {
	for _, m := range o.Members {
		w.Until(registered(machines.ID(m.ID)))
	}
	return w.State().Machines
}

// Two connections can both tell a newcomer of the office's incarnation, and the log can begin to
// arrive between them.
func TestAnIncarnationThatIsToldTwiceStopsNobody(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := clustertest.New(t, 1, officetest.Plan())
		if o.Running(o.Leader()).HearOwnIncarnation() {
			t.Error("the member has stopped")
		}
	})
}
