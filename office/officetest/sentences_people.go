package officetest

import (
	"crypto/ed25519"
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// WithPeople adds four people to a plan: Anna serves in "civil", Jan in "tax", Ewa supervises
// everywhere, and Zofia manages the office.
func WithPeople(p *plan.Plan) {
	p.People = []plan.Person{
		{ID: "anna", Name: "Anna", Grants: []plan.Grant{{Role: plan.Clerk, Departments: []plan.DepartmentID{"civil"}}}},
		{ID: "jan", Name: "Jan", Grants: []plan.Grant{{Role: plan.Clerk, Departments: []plan.DepartmentID{"tax"}}}},
		{ID: "ewa", Name: "Ewa", Grants: []plan.Grant{{Role: plan.Supervisor}}},
		{ID: "zofia", Name: "Zofia", Grants: []plan.Grant{{Role: plan.Manager}}},
	}
}

// officeWithMachines holds the machines for scenarios about people. All except "door" have a sealing key.
var officeWithMachines = machines.FoundOffice{
	Office: strings.Repeat("0", 32), Level: 1, Authority: machines.Authority{Certificate: []byte("root")},
	Machines: []machines.Machine{
		{ID: "pc1", Role: machines.Desk, Key: strings.Repeat("1", 64), Recipient: "age-pc1"},
		{ID: "pc2", Role: machines.Desk, Key: strings.Repeat("2", 64), Recipient: "age-pc2"},
		{ID: "boss", Role: machines.Admin, Keeps: true, Key: strings.Repeat("3", 64), Recipient: "age-boss"},
		{ID: "door", Role: machines.Kiosk, Keeps: true, Key: strings.Repeat("4", 64)},
	},
}

const (
	aPerson = `(anna|jan|ewa|zofia-2|zofia|nobody)`
	digits  = `(\d{6})`
)

// peopleSentences lists the sentences about staff. A prefix such as "pc1: " selects the sending machine.
var peopleSentences = []sentence{
	newSentence("people work here", (*Script).setUpPeople),
	officeSentence("plan (\\d+) is adopted(?: without (\\w+))?(?: and (.+))?", (*Script).adoptPeople),
	automaticSentence("an office file brings plan (\\d+)(?: without (\\w+))?(?: and (.+))?", (*Script).adoptPeople),
	automaticSentence("a secret (\\w) is shared for (pins|notes)(?: with (\\S+))?", (*Script).shareSecret),
	officeSentence(aPerson+" gets the PIN "+digits, func(s *Script, w []string) office.Command { return s.setPIN(w[0], w[1]) }),
	officeSentence(aPerson+" is prepared the PIN "+digits, func(s *Script, w []string) office.Command {
		c := SetPIN(plan.PersonID(w[0]), s.State.People.Pepper.ID, w[1])
		c.Prepared = true
		return c
	}),
	officeSentence(aPerson+" sets the first PIN "+digits, func(s *Script, w []string) office.Command {
		return SetFirstPIN(plan.PersonID(w[0]), "", s.State.People.Pepper.ID, w[1])
	}),
	officeSentence("PINs are required(?: from "+aTime+")?", func(_ *Script, w []string) office.Command {
		if w[0] == "" {
			return people.RequirePINs{}
		}
		return people.RequirePINs{From: parseClock(w[0])}
	}),
	officeSentence("PINs are called off", func(*Script, []string) office.Command { return people.RequirePINs{Cancel: true} }),
	officeSentence(aPerson+" signs in(?: with "+digits+")?(?: as before)?", func(s *Script, w []string) office.Command { return s.signIn(w[0], w[1]) }),
	officeSentence(aPerson+"'s proof of (pc\\d|boss) for use (\\d+) with "+digits, (*Script).stolenProof),
	officeSentence(aPerson+`'s last day is (\S+)`, (*Script).setLastDay),
	automaticSentence("an office file makes "+aPerson+`'s last day (\S+)`, (*Script).setLastDay),
	officeSentence("signs out", func(*Script, []string) office.Command { return people.SignOut{} }),
	officeSentence(aPerson+" has no PIN any more", func(_ *Script, w []string) office.Command {
		return people.ClearPIN{Person: plan.PersonID(w[0])}
	}),
	officeSentence(aPerson+" is unlocked", func(_ *Script, w []string) office.Command { return people.UnlockPIN{Person: plan.PersonID(w[0])} }),
	officeSentence("(pc\\d|boss|door) is put out", func(_ *Script, w []string) office.Command {
		return machines.RevokeMachine{Machine: machines.ID(w[0])}
	}),
	officeSentence("the trace is searched for "+aPerson, func(_ *Script, w []string) office.Command {
		return audittrail.RecordAuditView{Filter: audittrail.Filter{Person: w[0]}, Found: 3}
	}),
	officeSentence("the figures are taken away", func(*Script, []string) office.Command {
		return audittrail.RecordExport{What: audittrail.Figures, From: "2026-11-01", To: "2026-11-23"}
	}),
	newSentence("the trace", (*Script).formatAudit),
	newSentence("who is signed in", (*Script).formatSignedIn),
	newSentence("secrets", (*Script).formatSecrets),
}

// officeSentence returns a sentence that applies any office command.
func officeSentence(form string, c func(s *Script, groups []string) office.Command) sentence {
	return newSentence(form, func(s *Script, groups []string) (string, error) { return Tell(s.Do(c(s, groups))), nil })
}

// automaticSentence returns a sentence for a command that a machine sends automatically.
func automaticSentence(form string, c func(s *Script, groups []string) office.Command) sentence {
	return newSentence(form, func(s *Script, groups []string) (string, error) {
		e := s.envelope(firstNonEmpty(s.sender, "boss"), "member", c(s, groups))
		e.Own = true
		return Tell(s.send(e)), nil
	})
}

// senderPrefix matches the prefix that selects a line's sending machine.
var senderPrefix = regexp.MustCompile(`^(pc\d|boss|door|tv): (.+)$`)

// setUpPeople sets up an office with registered machines and with people in its plan.
func (s *Script) setUpPeople([]string) (string, error) { return "", s.foundOffice(officeWithMachines) }

// foundOffice applies c, adopts a plan with people, and opens the first day.
func (s *Script) foundOffice(c machines.FoundOffice) error {
	s.now = max(s.now, parseClock("8:00"))
	return s.mustApply(c, queue.AdoptPlan{Plan: Plan(WithPeople)}, openDay(s, []string{"2026-11-23", "", ""}))
}

// adoptPeople returns a command that adopts a changed copy of the present plan. Its groups are the
// new revision, the person to remove ("people" removes all), and one of the changes below.
func (s *Script) adoptPeople(groups []string) office.Command {
	p := s.State.Queue.Plan
	_, _ = fmt.Sscan(groups[0], &p.Revision)
	p.Services = slices.Clone(p.Services)
	p.Series = slices.Clone(p.Series)
	p.Halls = slices.Clone(p.Halls)

	p.People = without(p.People, func(v plan.Person) bool { return string(v.ID) == groups[1] || groups[1] == "people" })
	indexOf := func(id plan.PersonID) int {
		return slices.IndexFunc(p.People, func(v plan.Person) bool { return v.ID == id })
	}

	switch groups[2] {
	case "tax takes longer":
		p.Services[2].Minutes += 10
	case "passports take longer":
		p.Services[1].Minutes += 10
	case "tax opens later":
		p.Services[2].Hours, _ = calendar.ParseWeek(map[time.Weekday]string{time.Monday: "10:00-15:00"})
	case "another series":
		p.Series[1].Last++
	case "another reason":
		p.BreakReasons = append(slices.Clone(p.BreakReasons), plan.BreakReason{ID: "lunch", Name: plan.Names{PL: "Obiad"}})
	case "another hall":
		p.Halls[0].Name.PL += " A"
	case "zofia is zofia-2":
		p.People[indexOf("zofia")].ID = "zofia-2"
	case "ewa manages":
		p.People[indexOf("ewa")].Grants = []plan.Grant{{Role: plan.Manager}}
	case "anna manages civil":
		anna := &p.People[indexOf("anna")]
		anna.Grants = append(slices.Clone(anna.Grants), plan.Grant{Role: plan.Manager, Departments: []plan.DepartmentID{"civil"}})
	}
	return queue.AdoptPlan{Plan: p}
}

// setLastDay returns a command that gives a person a last day. Any text but a date removes it.
func (s *Script) setLastDay(groups []string) office.Command {
	p := s.State.Queue.Plan
	p.Revision++
	p.People = slices.Clone(p.People)
	person(&p, groups[0]).LastDay, _ = calendar.ParseDate(groups[1])
	return queue.AdoptPlan{Plan: p}
}

func (s *Script) shareSecret(groups []string) office.Command {
	c := people.ShareSecret{For: people.Use(groups[1]), Secret: people.Secret{
		ID: strings.Repeat(groups[0], 32), To: people.Entitled(&s.State.Machines), Box: []byte("sealed"),
	}}
	if groups[2] != "" {
		c.Secret.To = []string{groups[2]}
	}
	if c.For == people.ForNotes {
		c.Secret.Date = s.State.Queue.Day.Date
	}
	return c
}

// keyOf derives a test key from a PIN.
func keyOf(person, pin string) ed25519.PrivateKey {
	sum := sha256.Sum256([]byte(person + pin))
	return ed25519.NewKeyFromSeed(sum[:])
}

func (s *Script) setPIN(person, pin string) office.Command {
	return SetPIN(plan.PersonID(person), s.State.People.Pepper.ID, pin)
}

// SetPIN returns a command that sets a person's PIN, using a test key.
func SetPIN(person plan.PersonID, pepper, pin string) people.SetPIN {
	return people.SetPIN{
		Person: person, Pepper: pepper, Salt: make([]byte, people.SaltSize),
		Verifier: keyOf(string(person), pin).Public().(ed25519.PublicKey),
	}
}

// SetFirstPIN returns a command that protects the office, using a test key. newName is set only for a
// person who is not in the plan.
func SetFirstPIN(person plan.PersonID, newName, pepper, pin string) people.SetFirstPIN {
	c := SetPIN(person, pepper, pin)
	return people.SetFirstPIN{Person: person, Name: newName, Pepper: pepper, Salt: c.Salt, Verifier: c.Verifier}
}

func (s *Script) signIn(person, pin string) office.Command {
	p, _ := s.State.People.PIN(plan.PersonID(person))
	return SignIn(p, plan.PersonID(person), s.sender, s.sender, pin)
}

// SignIn returns a command that signs a person in, using a test key. With an empty pin, it carries
// no proof.
func SignIn(known people.PIN, person plan.PersonID, machine, client, pin string) people.SignIn {
	c := people.SignIn{Person: person, Use: known.Uses}
	if pin != "" {
		c.Proof = ed25519.Sign(keyOf(string(person), pin), people.Statement(person, machine, client, known.Uses))
	}
	return c
}

// stolenProof returns a sign-in whose proof was made on a machine other than the sender.
func (s *Script) stolenProof(groups []string) office.Command {
	known := people.PIN{}
	_, _ = fmt.Sscan(groups[2], &known.Uses)
	return SignIn(known, plan.PersonID(groups[0]), groups[1], groups[1], groups[3])
}

func (s *Script) formatSignedIn([]string) (string, error) {
	parts := []string{}
	for _, v := range s.State.People.SignedIn {
		if s.State.People.Who(v.Machine, v.Client, s.now) != "" {
			parts = append(parts, fmt.Sprintf("%s at %s", v.Person, v.Machine))
		}
	}
	return strings.Join(append(parts, "."), " "), nil
}

// formatAudit formats the audit entries added since the last call, one per line.
func (s *Script) formatAudit([]string) (string, error) {
	all := s.State.Queue.Traced
	if len(all) < s.auditReported {
		s.auditReported = 0 // earlier entries were archived with their day
	}
	text := ""
	for _, e := range all[s.auditReported:] {
		text += fmt.Sprintf("\n    -> %s %s at %s: %s: %s, %q to %q", formatClock(e.At), firstNonEmpty(e.Person, "nobody"),
			firstNonEmpty(e.Machine, "no computer"), e.What, e.About, e.From, e.To)
	}
	s.auditReported = len(all)
	return firstNonEmpty(text, "nothing new"), nil
}

func (s *Script) formatSecrets([]string) (string, error) {
	parts := []string{}
	for _, v := range []people.Secret{s.State.People.Pepper, s.State.People.DayKey} {
		if v.Shared() {
			parts = append(parts, fmt.Sprintf("%s for %s", v.ID[:1], strings.Join(v.To, " ")))
		}
	}
	return strings.Join(append(parts, "."), " "), nil
}

// formatPeople formats an event about people.
func formatPeople(e queue.Event) string {
	switch e := e.(type) {
	case people.PINSet:
		return fmt.Sprintf("%s has %s PIN", e.Person, either(e.Given, "a given", "an own"))
	case people.PINCleared:
		return string(e.Person) + " has no PIN"
	case people.PINUnlocked:
		return string(e.Person) + " may try again"
	case people.SignedIn:
		return string(e.Person) + " is signed in" + textIf(e.Given, ", and is to choose a PIN")
	case people.SignInFailed:
		if e.Until > 0 {
			return fmt.Sprintf("wrong PIN of %s, locked until %s", e.Person, formatClock(e.Until))
		}
		return fmt.Sprintf("wrong PIN of %s, %d tries left", e.Person, e.Left)
	case people.SignedOut:
		return string(e.Person) + " is signed out"
	case people.SecretShared:
		return fmt.Sprintf("secret %s shared for %s", e.ID[:1], e.For)
	case machines.MachineRevoked:
		return string(e.Machine) + " is out"
	}
	return formatDecision(e) // the next in the chain of formatters
}
