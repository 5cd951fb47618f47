package office_test

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/property"
)

// staffWalk generates the log of an office with PINs: arbitrary commands, permitted or not, from
// three computers.
func staffWalk(t *rapid.T) []office.Envelope {
	w := staffWalker(t)
	for range rapid.IntRange(0, 40).Draw(t, "steps") {
		w.staffStep(t, w.staffCommand)
	}
	return w.log
}

// staffWalker begins a walk in an office whose people have PINs.
func staffWalker(t *rapid.T) *walker {
	s := guarded(t)
	return &walker{log: s.Log, state: s.State, now: s.State.Queue.Now, seq: map[string]uint64{}, day: 23, plan: 1, made: 50}
}

// staffStep applies a generated command from one of three computers.
func (w *walker) staffStep(t *rapid.T, draw func(t *rapid.T, window string) office.Command) {
	w.now = later(t, w.state, w.now)
	window := rapid.SampledFrom([]string{"pc1", "pc1", "pc2", "boss", "boss"}).Draw(t, "window")
	w.seq[window]++
	w.give(office.Envelope{
		At: w.now, Origin: window, Client: window, Seq: 1000 + w.seq[window], Level: office.Level,
		Own: rapid.IntRange(0, 5).Draw(t, "by itself") == 0, Command: draw(t, window),
	})
}

// staffCommand generates a command about people, computers or the office, or any other command.
func (w *walker) staffCommand(t *rapid.T, window string) office.Command {
	person := rapid.SampledFrom([]plan.PersonID{"anna", "jan", "ewa", "zofia", "zofia", "nobody"}).Draw(t, "person")
	pin := map[plan.PersonID]string{"anna": "246801", "jan": "918273", "ewa": "504030", "zofia": "735281"}[person]

	switch rapid.IntRange(0, 15).Draw(t, "staff kind") {
	case 0, 1, 2, 3:
		known, _ := w.state.People.PIN(person)
		return officetest.SignIn(known, person, window, window, rapid.SampledFrom([]string{pin, pin, pin, "", "000000"}).Draw(t, "digits"))
	case 4:
		return people.SignOut{}
	case 5:
		return officetest.SetPIN(person, w.state.People.Pepper.ID, pin)
	case 6:
		return people.ClearPIN{Person: person}
	case 7:
		return people.UnlockPIN{Person: person}
	case 8:
		return w.secret(t)
	case 9:
		return audittrail.RecordAuditView{Filter: audittrail.Filter{Person: "anna"}, Found: rapid.IntRange(-1, 3).Draw(t, "found")}
	case 10:
		return audittrail.RecordExport{What: rapid.SampledFrom([]string{audittrail.Figures, audittrail.PersonsFigures, "all"}).Draw(t, "what")}
	case 11:
		return w.machine(t)
	case 12:
		return w.staffPlan(t)
	}
	return w.command(t)
}

func (w *walker) secret(t *rapid.T) office.Command {
	c := people.ShareSecret{For: rapid.SampledFrom([]people.Use{people.ForPINs, people.ForNotes, "else"}).Draw(t, "use")}
	c.Secret = people.Secret{ID: strings.Repeat(rapid.SampledFrom([]string{"a", "b"}).Draw(t, "secret"), 32), Box: []byte("box")}
	c.Secret.To = rapid.SampledFrom([][]string{people.Entitled(&w.state.Machines), {"age-burnt"}, nil}).Draw(t, "to")
	if c.For == people.ForNotes {
		c.Secret.Date = w.state.Queue.Day.Date
	}
	return c
}

func (w *walker) machine(t *rapid.T) office.Command {
	id := rapid.SampledFrom([]machines.ID{"pc1", "pc2", "boss", "door", "none"}).Draw(t, "machine")
	switch rapid.IntRange(0, 5).Draw(t, "machine kind") {
	case 0:
		return machines.RevokeMachine{Machine: id}
	case 1:
		return machines.MarkStaysOn{Machine: id, StaysOn: rapid.Bool().Draw(t, "stays")}
	case 2:
		return machines.InviteMachine{Invitation: machines.Invitation{
			ID: strings.Repeat("9", 32), Secret: strings.Repeat("8", 64), Name: "new", Role: machines.Hall,
			By: "boss", Person: "zofia", Expires: w.now.Add(600_000_000_000),
		}}
	case 3:
		return machines.CountTry{Invitation: strings.Repeat("9", 32)}
	case 4:
		known, _ := w.state.Machines.Machine(id)
		p, _ := known.Process("desk-1")
		life := rapid.SampledFrom([]string{"5", "6", "7"}).Draw(t, "life")
		return machines.SeeProcess{Machine: id, Place: "desk-1", Life: strings.Repeat(life, 16), After: p.Count}
	}
	return machines.RenameMachine{Machine: id, Name: rapid.SampledFrom([]string{"", "x", "y"}).Draw(t, "name")}
}

// staffPlan generates a plan change that may leave out some people.
func (w *walker) staffPlan(t *rapid.T) office.Command {
	w.plan++
	p := officetest.Plan(officetest.WithPeople, rapid.SampledFrom([]func(*plan.Plan){
		func(*plan.Plan) {}, func(p *plan.Plan) { p.People = p.People[1:] }, func(p *plan.Plan) { p.People = p.People[:3] },
		func(p *plan.Plan) { p.Services[0].Minutes = 25 }, func(p *plan.Plan) { p.People = nil },
		func(p *plan.Plan) { p.Services[0], p.Services[1] = p.Services[1], p.Services[0] },
	}).Draw(t, "plan"))
	p.Revision = w.plan
	return queue.AdoptPlan{Plan: p}
}

// TestStaffReplayGivesTheSameBytes is TestReplayGivesTheSameBytes with people.
func TestStaffReplayGivesTheSameBytes(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		log := staffWalk(t)
		want := stateBytes(t, run(log, nil))
		if !bytes.Equal(stateBytes(t, run(roundTripped(t, log), nil)), want) {
			t.Fatal("the log that went through bytes gives another state")
		}
		cut := rapid.IntRange(0, len(log)).Draw(t, "cut")
		s := restored(t, run(log[:cut], nil))
		for _, e := range log[cut:] {
			s.Apply(e)
		}
		if !bytes.Equal(stateBytes(t, s), want) {
			t.Fatalf("a snapshot after %d and the rest give another state", cut)
		}
	})
}

// A refused command changes nothing but timers and the stored answer.
func TestRefusedStaffChangesNothing(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		s := office.New()
		for _, e := range staffWalk(t) {
			timers := restored(t, s)
			timers.Queue.Apply(queue.PassTime{}, e.At)
			step := s.Apply(e)
			if step.Fault != "" {
				t.Fatalf("the rules failed: %s", step.Fault)
			}
			if step.Answer.Refusal == nil || step.Repeat {
				continue
			}
			timers.Sessions, timers.Queue.ClockJumps, timers.Queue.RecentClockJumps = s.Sessions, s.Queue.ClockJumps, s.Queue.RecentClockJumps
			// Any register command drops expired ones.
			timers.Machines.Invitations = s.Machines.Invitations
			if !bytes.Equal(stateBytes(t, timers), stateBytes(t, s)) {
				t.Fatalf("refused %#v with %v, and changed something", e.Command, step.Answer.Refusal)
			}
		}
	})
}

// Members and windows retain parts of the state and read them while later commands are applied.
// They copy lists shallowly, so the data in entries must be replaced, never mutated.
func TestRetainedStateIsNotMutated(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		w := staffWalker(t)
		for range rapid.IntRange(1, 60).Draw(t, "steps") {
			kept := keep(w.state)
			before := inWords(t, kept)
			w.staffStep(t, func(t *rapid.T, window string) office.Command {
				if rapid.Bool().Draw(t, "of machines") {
					return w.machine(t)
				}
				return w.staffCommand(t, window)
			})
			if now := inWords(t, kept); now != before {
				t.Fatalf("%#v changed what was kept:\n%s", w.log[len(w.log)-1].Command, firstDifference(before, now))
			}
		}
	})
}

// keep retains parts of the state for later reading, as members and windows do.
func keep(s *office.State) any {
	register, staff := s.Machines, s.People
	register.Machines, register.Invitations = slices.Clone(register.Machines), slices.Clone(register.Invitations)
	register.Authorities = slices.Clone(register.Authorities)
	staff.PINs, staff.SignedIn = slices.Clone(staff.PINs), slices.Clone(staff.SignedIn)
	return []any{register, staff, s.Queue.Plan}
}

func inWords(t fataler, v any) string {
	b, err := json.Marshal(v)
	if err != nil {
		t.Fatalf("%v", err)
	}
	return string(b)
}

// Every state change, other than to a ticket, has a trace entry with who, where and when.
func TestEveryChangeIsTraced(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		log := staffWalk(t)
		if rapid.Bool().Draw(t, "without people") {
			log = walk(t)
		}
		s := office.New()
		for _, e := range log {
			at := max(e.At, s.Queue.Now)
			before, had := tracedState(t, s, at), slices.Clone(s.Queue.Traced)
			who := string(s.People.Who(e.Origin, e.Client, at))
			if e.Own {
				who = ""
			}
			step := s.Apply(e)
			after := tracedState(t, s, at)
			if before == after || step.Repeat {
				continue
			}
			var fresh []queue.Traced
			for i, entry := range s.Queue.Traced {
				if i >= len(had) || entry != had[i] { // frequent changes are merged into one entry
					fresh = append(fresh, entry)
				}
			}
			if _, opens := e.Command.(queue.OpenDay); opens || len(s.Queue.Traced) < len(had) {
				fresh = s.Queue.Traced // earlier entries left with their day
			}
			if len(fresh) == 0 {
				t.Fatalf("%#v changed this without a trace:\n%s", e.Command, firstDifference(before, after))
			}
			for _, entry := range fresh {
				_, signs := e.Command.(people.SignIn)
				_, invites := e.Command.(machines.InviteMachine)
				if entry.At == at && !signs && !invites && (entry.Machine != e.Origin || entry.Person != who) && entry.What == e.Command.Kind() {
					t.Fatalf("%#v by %q at %s is traced as %+v", e.Command, who, e.Origin, entry)
				}
			}
		}
	})
}

// firstDifference shows where two texts first differ.
func firstDifference(a, b string) string {
	i := 0
	for i < min(len(a), len(b)) && a[i] == b[i] {
		i++
	}
	from := max(0, i-100)
	return a[from:min(len(a), i+200)] + "\n" + b[from:min(len(b), i+200)]
}

// tracedState returns the state without tickets, data that has its own history, and the counters
// of proofs and program runs.
func tracedState(t fataler, s *office.State, at queue.Moment) string {
	q := s.Queue
	view := struct {
		Plan     plan.Plan
		Day      queue.Day
		Desks    []string
		Printers []queue.PrinterState
		Machines machines.State
		PINs     []people.PIN
		Signed   []people.Presence
		Secrets  [2]people.Secret
		Sealed   any
		Stops    []queue.Stop
		Helps    []queue.HelpCall
	}{Stops: without(q.Stops, func(s queue.Stop) bool { return s.Until != 0 && at >= s.Until }), Helps: q.HelpCalls, Plan: q.Plan, Day: q.Day, Printers: q.Printers, Machines: s.Machines, Signed: s.People.SignedIn,
		Secrets: [2]people.Secret{s.People.Pepper, s.People.DayKey}, Sealed: s.History.Sealed}

	view.Day.Sealed = false
	view.Day.Amended = nil // the entries that it records are traced, and so are the hours that follow
	for _, d := range q.Desks {
		view.Desks = append(view.Desks, string(d.ID)+d.Clerk+string(d.Break.What)+d.Break.Reason)
	}
	slices.Sort(view.Desks)

	view.PINs = slices.Clone(s.People.PINs)
	view.Machines.Machines = slices.Clone(s.Machines.Machines)
	for i := range view.Machines.Machines {
		view.Machines.Machines[i].Processes = nil
	}
	view.Machines.Invitations = without(s.Machines.Invitations, func(i machines.Invitation) bool { return at >= i.Expires })
	return inWords(t, view)
}

// without returns list without the elements for which gone is true, or nil if none are left.
func without[T any](list []T, gone func(T) bool) (left []T) {
	for _, one := range list {
		if !gone(one) {
			left = append(left, one)
		}
	}
	return left
}

// A new command needs a row in audittrail/rules.go.
func TestEveryCommandIsTracedOrSaysWhyNot(t *testing.T) {
	rows := make(map[string]int)
	for _, r := range audittrail.Rules() {
		rows[r.Command]++
	}
	oneRowEach(t, "office/audittrail/rules.go", rows, "say once what it changes, or why that is not traced")
}
