package office_test

import (
	"slices"
	"strings"
	"testing"

	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// placed is an office with PINs whose members are the manager's computer, a kiosk and a display.
type placed struct {
	*office.State
	t   *testing.T
	seq uint64
}

func newPlaced(t *testing.T) *placed {
	p := &placed{State: guarded(t).State, t: t}
	p.want("", "boss", machines.RegisterMachine{Machine: machines.Machine{
		ID: "hall", Role: machines.Hall, Keeps: true, Key: strings.Repeat("5", 64), Recipient: "age-hall",
	}})
	return p
}

func (p *placed) own(level int, from string, c office.Command) queue.Code {
	p.seq++
	step := p.Apply(office.Envelope{At: p.Queue.Now.Add(1e9), Origin: from, Client: "duty", Seq: p.seq, Level: level, Own: true, Command: c})
	if step.Answer.Refusal != nil {
		return step.Answer.Refusal.Code
	}
	return ""
}

// want sends a member's own command, and expects a refusal or "".
func (p *placed) want(code queue.Code, from string, c office.Command) {
	p.t.Helper()
	if got := p.own(office.Level, from, c); got != code {
		p.t.Fatalf("%s from %s: %q, not %q", c.Kind(), from, got, code)
	}
}

func (p *placed) file(change func(*plan.Plan)) queue.AdoptPlan {
	next := officetest.Plan(officetest.WithPeople, change)
	next.Revision = p.Queue.Plan.Revision + 1
	return queue.AdoptPlan{Plan: next}
}

func TestAPublicMemberDoesOnlyALeadersWork(t *testing.T) {
	p := newPlaced(t)
	p.want("", "boss", machines.SetPlace{Machine: "hall", Place: machines.PublicPlace})
	for _, from := range []string{"door", "hall"} {
		for _, c := range []office.Command{
			p.file(func(*plan.Plan) {}), people.ClearPIN{Person: "anna"}, people.ShareSecret{}, machines.RevokeMachine{Machine: "pc1"},
			machines.ReportMachine{Machine: "boss"}, machines.RegisterMachine{Machine: machines.Machine{ID: "new"}}, machines.InviteMachine{},
			machines.SealAuthority{}, machines.SetPlace{Machine: "hall", Place: machines.StaffRoom},
		} {
			p.want(office.NotAllowed, from, c)
		}
		p.want("", from, machines.ReportMachine{Machine: machines.ID(from), Level: office.Level})
		p.want("", from, queue.PassTime{})
	}
	if code := p.own(feature.PublicPlaces-1, "door", p.file(func(p *plan.Plan) { p.People = nil })); code != "" {
		t.Errorf("replaying an old log: got the refusal %s, want none", code)
	}
}

func TestAFileChangesNobodysRights(t *testing.T) {
	p := newPlaced(t)
	for _, change := range []func(*plan.Plan){
		func(p *plan.Plan) { p.People = nil },
		func(p *plan.Plan) { p.People[0].Grants = []plan.Grant{{Role: plan.Manager}} },
		func(p *plan.Plan) { p.Rules.LockMinutes = 99 },
	} {
		p.want(office.NotSignedIn, "boss", p.file(change))
	}
	p.want("", "boss", p.file(func(p *plan.Plan) { p.Name.PL = "Inny" }))
}

func TestTheLastHolderOfSecretsCannotBeDeclaredPublic(t *testing.T) {
	p := newPlaced(t)
	public := machines.SetPlace{Machine: "hall", Place: machines.PublicPlace}
	p.want(queue.WrongRequest, "boss", machines.SetPlace{Machine: "boss", Place: machines.PublicPlace})
	p.want("", "boss", machines.SealAuthority{Sealed: []byte(`{"to":["age-hall"]}`)})
	p.want(machines.LastHolder, "boss", public)
	p.want("", "boss", machines.SealAuthority{Sealed: []byte(`{"to":["age-boss","age-hall"]}`)})
	for _, to := range [][]string{{"age-hall", "age-pc1"}, {"age-hall", "age-boss"}} {
		pepper := p.People.Pepper
		pepper.To = to
		p.want("", "hall", people.ShareSecret{For: people.ForPINs, Secret: pepper})
		if !slices.Contains(to, "age-boss") {
			p.want(machines.LastHolder, "boss", public)
		}
	}
	p.want("", "boss", public)
	p.want(machines.LastMachine, "boss", machines.RevokeMachine{Machine: "boss"})
}

func TestMembersThatAnswerOneExposureAtOnceChangeEachSecretOnce(t *testing.T) {
	p := newPlaced(t)
	root, pepper := p.Machines.Authorities[0], p.People.Pepper
	successor := func(id string, of people.Secret, exposure int) people.ShareSecret {
		return people.ShareSecret{For: people.ForPINs, Secret: people.Secret{
			ID: strings.Repeat(id, 32), To: of.To, Box: []byte(id), Exposure: exposure, Former: []people.Former{{ID: of.ID}},
		}}
	}
	p.want(people.SecretKept, "boss", successor("b", pepper, 0))
	p.want("", "boss", machines.ChangeSecrets{})
	for _, id := range []string{"b", "c"} {
		p.want("", "boss", machines.ChangeAuthority{Authority: machines.Authority{Certificate: []byte(id), Sealed: []byte(id), Exposure: 1}})
	}
	p.want("", "hall", machines.SealAuthority{Sealed: []byte("the old key"), Since: root.Since})
	if all := p.Machines.Authorities; len(all) != 2 || string(p.Machines.SealedKey()) != "b" {
		t.Errorf("the authorities are %+v", all)
	}

	p.want("", "boss", successor("b", pepper, 1))
	p.want(people.SecretKept, "hall", successor("c", pepper, 1))
	p.want(people.SecretKept, "hall", people.ShareSecret{For: people.ForPINs, Secret: pepper})
	renewed := officetest.SetPIN("anna", p.People.Pepper.ID, "190283")
	renewed.Salt = slices.Repeat([]byte{1}, people.SaltSize)
	p.want("", "boss", renewed)
	p.want("", "boss", machines.ChangeSecrets{})
	p.want("", "boss", successor("d", p.People.Pepper, 2))
	for id, want := range map[plan.PersonID]int{"anna": 1, "jan": 2} {
		if pin, has := p.People.PIN(id); !has || p.People.Pepper.Generation(pin.Salt) != want {
			t.Errorf("the PIN of %s has lost its pepper: %+v", id, p.People.Pepper.Former)
		}
	}
}

func TestSwitchingPINsOffHasAnEntryOfItsOwn(t *testing.T) {
	s := guarded(t)
	off := func(e queue.Traced) bool { return e.What == audittrail.PINsOff && e.Person == "zofia" }
	for _, step := range []struct {
		line string
		off  bool
	}{{"boss: plan 2 is adopted without jan", false}, {"boss: plan 3 is adopted without people", true}} {
		if _, err := s.Run(step.line); err != nil {
			t.Fatal(err)
		}
		if slices.ContainsFunc(s.State.Queue.Traced, off) != step.off || (s.State.People.SwitchedOff > 0) != step.off {
			t.Errorf("%s: the entry and the notice are not %t", step.line, step.off)
		}
	}
}
