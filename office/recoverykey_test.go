package office_test

import (
	"slices"
	"strings"
	"testing"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// keyed is an office with PINs and a recovery key.
type keyed struct {
	*testing.T
	s   *office.State
	key string
	seq uint64
}

func withRecoveryKey(t *testing.T) *keyed {
	k := &keyed{T: t, s: guarded(t).State}
	k.key, k.s.Machines.Recovery = newRecoveryKey(t)
	return k
}

func newRecoveryKey(t *testing.T) (secret, recipient string) {
	secret, recipient, err := joining.NewSealingKey()
	if err != nil {
		t.Fatal(err)
	}
	return secret, recipient
}

func (k *keyed) sign(key string, terms []string) []byte {
	proof, err := cluster.SignWithRecoveryKey(key, k.s.Machines.KeyStatement(terms))
	if err != nil {
		k.Fatal(err)
	}
	return proof
}

// send returns the code of the refusal, if any, of a command from a window of the manager's computer.
func (k *keyed) send(window string, c office.Command) queue.Code {
	k.seq++
	step := k.s.Apply(office.Envelope{At: k.s.Queue.Now, Origin: "boss", Client: window, Seq: k.seq, Level: office.Level, Command: c})
	if step.Answer.Refusal == nil {
		return ""
	}
	return step.Answer.Refusal.Code
}

func (k *keyed) pin(key string, person plan.PersonID, name string) people.SetPINWithKey {
	pin := officetest.SetPIN(person, k.s.People.Pepper.ID, "580317")
	c := people.SetPINWithKey{Person: person, Name: name, Pepper: pin.Pepper, Salt: pin.Salt, Verifier: pin.Verifier}
	c.Proof = k.sign(key, c.Terms("boss", "w"))
	return c
}

func (k *keyed) traced(what, about string) bool {
	return slices.ContainsFunc(k.s.Queue.Traced, func(e queue.Traced) bool { return e.What == what && strings.HasPrefix(e.About, about) })
}

// Half of all keys need their scalar negated.
func TestEveryRecoveryKeySigns(t *testing.T) {
	k := &keyed{T: t, s: office.New()}
	for range 64 {
		k.key, k.s.Machines.Recovery = newRecoveryKey(t)
		proof := k.sign(k.key, []string{"a", "b"})
		if k.s.Machines.ProveKey([]string{"a", "b"}, proof) != nil || k.s.Machines.ProveKey([]string{"a b"}, proof) == nil {
			t.Fatalf("the key of %s does not sign its terms, or signs others too", k.s.Machines.Recovery)
		}
	}
	for _, recipient := range []string{"", "age-boss", "age1" + strings.Repeat("b", 58), "age1" + strings.Repeat("ż", 29)} {
		k.s.Machines.Recovery = recipient
		if k.s.Machines.ProveKey(nil, make([]byte, 64)) == nil {
			t.Errorf("%q has signed", recipient)
		}
	}
}

func TestTheRecoveryKeyGivesALockedOutManagerAPIN(t *testing.T) {
	k := withRecoveryKey(t)
	for range people.Tries {
		known, _ := k.s.People.PIN("zofia")
		k.send("w", officetest.SignIn(known, "zofia", "boss", "w", "000001"))
	}
	revision, c := k.s.Queue.Plan.Revision, k.pin(k.key, "zofia", "")
	if code := k.send("w", c); code != "" {
		t.Fatal(code)
	}
	if k.s.People.Who("boss", "w", k.s.Queue.Now) != "zofia" || k.s.People.Who("boss", "boss", k.s.Queue.Now) != "" {
		t.Errorf("signed in are %+v", k.s.People.SignedIn)
	}
	known, _ := k.s.People.PIN("zofia")
	k.send("x", officetest.SignIn(known, "zofia", "boss", "x", "580317"))
	if k.s.People.Who("boss", "x", k.s.Queue.Now) != "zofia" {
		t.Error("the new PIN does not work")
	}
	if !k.traced(c.Kind(), "person/zofia/pin") || len(k.s.Machines.KeyUses) != 1 || k.s.Queue.Plan.Revision != revision {
		t.Errorf("the use is not told, or has changed the plan: %+v", k.s.Machines.KeyUses)
	}
}

func TestTheRecoveryKeyAppointsASuccessor(t *testing.T) {
	for person, name := range map[plan.PersonID]string{"anna": "", "piotr": "Piotr Wójcik"} {
		k := withRecoveryKey(t)
		c := k.pin(k.key, person, name)
		if code := k.send("w", c); code != "" {
			t.Fatal(person, code)
		}
		if code := k.send("w", people.ClearPIN{Person: "zofia"}); code != "" || !k.s.People.Guarded(&k.s.Queue.Plan) {
			t.Errorf("%s cannot take over: %s", person, code)
		}
		if !k.traced(c.Kind(), "plan/people/"+string(person)) {
			t.Errorf("the audit trail lacks the rights of %s", person)
		}
	}
}

func TestOnlyAFreshProofOfTheKeyCounts(t *testing.T) {
	k := withRecoveryKey(t)
	other, _ := newRecoveryKey(t)
	c := k.pin(k.key, "zofia", "")
	changed, unsigned := c, c
	changed.Person, unsigned.Proof = "anna", nil
	refused := func(why, window string, c office.Command) {
		before := len(k.s.Machines.KeyUses)
		if code := k.send(window, c); code != machines.WrongRecoveryKey || len(k.s.Machines.KeyUses) != before {
			t.Errorf("%s: got %q", why, code)
		}
	}
	refused("another key", "w", k.pin(other, "zofia", ""))
	refused("another person", "w", changed)
	refused("no proof, from a manager who is signed in", "boss", unsigned)
	refused("another window", "x", c)
	k.s.Machines.Incarnation++
	refused("a proof from before a restore", "w", c)
	k.s.Machines.Incarnation--
	if code := k.send("w", c); code != "" {
		t.Fatal(code)
	}
	refused("a repetition", "w", c)

	admit := machines.AdmitWithKey{Machine: "new", Name: "Sekretariat", Key: strings.Repeat("9", 64), Recipient: "age-new"}
	admit.Proof = k.sign(k.key, admit.Terms())
	stolen := admit
	stolen.Recipient = "age-thief"
	refused("another machine's sealing key", "x", stolen)
	if code := k.send("x", admit); code != "" || !k.traced(admit.Kind(), "machine/new") {
		t.Fatalf("the admission: got %q, or is not in the audit trail", code)
	}
	refused("a repeated admission", "x", admit)
	for _, role := range machines.Roles() {
		if may := office.May("a", role, c) || office.May("a", role, admit); may != (role == machines.Admin) {
			t.Errorf("a %s may send them: %v", role, may)
		}
	}
}

func TestAnOfficeThatHasLostPINAndKeyGetsBackIn(t *testing.T) {
	for name, k := range map[string]*keyed{"the first PIN": protected(t), "PINs required": {T: t, s: guarded(t).State}} {
		var oldKey, recipient string
		oldKey, k.s.Machines.Recovery = newRecoveryKey(t)
		k.key, recipient = newRecoveryKey(t)

		if code := k.send(subcommand, machines.ReplaceRecoveryKey{Machine: "boss", Recovery: recipient}); code != "" {
			t.Fatalf("%s: the new key got %q", name, code)
		}
		if code := k.send("w", k.pin(oldKey, "zofia", "")); code != machines.WrongRecoveryKey {
			t.Errorf("%s: the old key got %q, want %s", name, code, machines.WrongRecoveryKey)
		}
		if code := k.send("w", k.pin(k.key, "piotr", "Piotr Wójcik")); code != "" {
			t.Errorf("%s: the successor got %q", name, code)
		}

		// The new manager cannot erase the record with yet another key.
		if code := k.send("w", machines.ConfirmRecoveryKey{Recovery: "age1another"}); code != "" {
			t.Errorf("%s: another key got %q", name, code)
		}
		want := machines.KeyReplacement{At: k.s.Queue.Now, Machine: "boss"}
		if got := k.s.Machines.KeyReplacement; got != want || !k.traced("replace_recovery_key", "office/recovery") {
			t.Errorf("%s: got the record %+v, want %+v and an entry in the audit trail", name, got, want)
		}
	}
}

func TestOnlyATrustedMemberReplacesTheKeyWithoutAPIN(t *testing.T) {
	for _, c := range []struct {
		name    string
		machine machines.Machine
		named   machines.ID
		want    bool
	}{
		{"a desk", machines.Machine{Role: machines.Desk, Keeps: true}, "it", true},
		{"a display in a staff room", machines.Machine{Role: machines.Hall, Keeps: true, Place: machines.StaffRoom}, "it", true},
		{"a display in public", machines.Machine{Role: machines.Hall, Keeps: true, Place: machines.PublicPlace}, "it", false},
		{"a kiosk", machines.Machine{Role: machines.Kiosk, Keeps: true}, "it", false},
		{"a manager's laptop without data", machines.Machine{Role: machines.Admin}, "it", false},
		{"that laptop in a member's name", machines.Machine{Role: machines.Admin}, "boss", false},
		{"a removed member", machines.Machine{Role: machines.Admin, Keeps: true, Revoked: 1}, "it", false},
	} {
		s := withRecoveryKey(t).s
		c.machine.ID = "it"
		c.machine.Recipient = "age-it"
		s.Machines.Machines = append(s.Machines.Machines, c.machine)

		command := machines.ReplaceRecoveryKey{Machine: c.named, Recovery: "age1new"}
		step := s.Apply(office.Envelope{At: s.Queue.Now, Origin: "it", Client: subcommand, Seq: 1, Level: office.Level, Command: command})
		isReplaced := s.Machines.Recovery == "age1new"
		isRecorded := s.Machines.KeyReplacement.At != 0
		if isReplaced != c.want || isRecorded != c.want {
			t.Errorf("%s got %v, replaced: %t, recorded: %t; want %t", c.name, step.Answer.Refusal, isReplaced, isRecorded, c.want)
		}
		if c.want && !office.May("it", c.machine.Role, command) {
			t.Errorf("%s may not send the command", c.name)
		}
	}
}
