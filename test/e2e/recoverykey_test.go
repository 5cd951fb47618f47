package e2e

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/internal/feed"
	"okienko/internal/secrets"
	"okienko/office"
	staff "okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/lab"
	"okienko/test/loopback"
)

// keyedOffice is an open office with PINs, and the sheet with its recovery key.
type keyedOffice struct {
	t       *testing.T
	ctx     context.Context
	lab     *lab.Lab
	program string // okienko-member
	paper   string
	file    string       // of the manager's computer
	member  *lab.Process // its member
}

const zofiasFirstPIN = "735281"

// newKeyedOffice founds the office. join adds further computers, while that needs no PIN.
func newKeyedOffice(t *testing.T, join func(o *keyedOffice)) *keyedOffice {
	t.Helper()
	o := &keyedOffice{t: t, program: filepath.Join(programs(t), "okienko-member"), lab: newLab(t)}
	t.Cleanup(o.lab.Close)
	o.lab.Hurry()
	ctx, cancel := context.WithTimeout(t.Context(), 6*time.Minute)
	t.Cleanup(cancel)
	o.ctx, o.file, o.paper = ctx, emptyComputer(t, o.lab, "first"), filepath.Join(o.lab.Dir, "paper")
	example, err := os.ReadFile(officeFile(t))
	must(t, err)
	must(t, os.WriteFile(filepath.Join(filepath.Dir(o.file), "office.yaml"), append(example, people...), 0o600))
	does(t, ctx, o.program, "new", "-anyway", "-name", "Archiwum", "-recovery-file", o.paper, o.file)
	o.member, err = o.lab.Start("first", nil, o.program, "run", o.file)
	must(t, err)
	w, identity := o.client(o.file)
	defer w.Close()
	w.Until("the pepper", func(s *office.State) bool { return s.People.Pepper.Shared() })
	w.OpenDay()
	join(o)
	pin, err := secrets.New(identity.SealingKey()).SetPIN("zofia", w.State().People.Pepper, zofiasFirstPIN)
	must(t, err)
	w.Must(pin)
	return o
}

func (o *keyedOffice) client(file string) (*clustertest.Window, *cluster.Identity) {
	o.t.Helper()
	identity, papers, err := cluster.LoadJoined(joining.FolderIn(filepath.Join(filepath.Dir(file), "data")))
	must(o.t, err)
	return clustertest.Watch(o.t, cluster.ClientConfig{Identity: identity, Members: cluster.MembersOf(papers)}), identity
}

// servesATicket waits for the voters to settle. Then a person signs in at a computer and serves somebody.
func (o *keyedOffice) servesATicket(file string, who plan.PersonID, pin string) {
	o.t.Helper()
	must(o.t, lab.UntilSettled(o.ctx, o.program, file, 1))
	w, identity := o.client(file)
	w.UntilContact("the office", func(c feed.Contact) bool { return c.Current })
	s := w.State()
	known, _ := s.People.PIN(who)
	proof, err := secrets.New(identity.SealingKey()).SignIn(known, s.People.Pepper, pin, identity.Machine, w.Name())
	must(o.t, err)
	if _, in := w.Must(proof)[0].(staff.SignedIn); !in {
		o.t.Fatalf("the PIN of %s does not work", who)
	}
	person, _ := s.Queue.Plan.Person(who)
	desk, issue := s.Queue.Plan.Desks[0], clustertest.Issue()
	issue.Service = desk.Services[0]
	w.Must(queue.TakeDesk{Desk: desk.ID, Clerk: person.Name})
	w.Must(issue)
	w.Must(queue.CallNext{Desk: desk.ID})
	w.Must(queue.StartServing{Desk: desk.ID})
}

// TestTheManagersComputerIsLost follows the handbook's section of that name. The lost computer was the
// only voter and held all secrets; a kiosk's member is all that is left.
func TestTheManagersComputerIsLost(t *testing.T) {
	t.Parallel()
	var kiosk string
	address := loopback.Address()
	o := newKeyedOffice(t, func(o *keyedOffice) {
		kiosk = emptyComputer(t, o.lab, "kiosk")
		must(t, os.WriteFile(kiosk, []byte("listen: "+address+"\n"), 0o600))
		_, err := o.lab.Start("invite", nil, o.program, "invite", "-name", "Biletomat", "-role", "kiosk", o.file)
		must(t, err)
		does(t, o.ctx, o.program, "join", "-invitation", said(t, o.ctx, o.lab.Log("invite"), "(OKIENKO:[0-9A-Z-]+)"), kiosk)
		_, err = o.lab.Start("kiosk", nil, o.program, "supervise", kiosk)
		must(t, err)
	})
	copied, _ := o.client(kiosk)
	copied.Until("the kiosk has the PIN", func(s *office.State) bool { return len(s.People.PINs) == 1 })
	current(t, o.ctx, o.program, kiosk)
	copied.Close()
	o.member.Kill()
	must(t, os.RemoveAll(filepath.Dir(o.file)))

	manager := sitAt(t, o.ctx, o.lab, "admin", "")
	manager.sees("z kluczem odzyskiwania")
	manager.presses("Down", "Down", "Down", "Return")
	manager.sees("Wpisz klucz odzyskiwania")
	key, err := os.ReadFile(o.paper)
	must(t, err)
	manager.types(strings.TrimSpace(string(key)))
	manager.presses("Tab", "Tab")
	manager.types(address)
	manager.presses("Return")
	manager.sees("od: Archiwum")
	manager.points(words("bykey.do_without"))
	manager.sees("Teraz usuń utracony")
	manager.presses("Return")

	manager.sees("Kto tu pracuje")
	manager.signsInWithPIN("Zofia", zofiasFirstPIN)
	manager.sees("Wybierz teraz")
	manager.presses("Escape") // later
	manager.sees("dodano komputer")
	manager.sees(words("admin.do_add"), "F6")
	manager.sees("Nie odpowiada: Archiwum")
	manager.points("Zarządzanie")                                // its row; the warning has its name too
	manager.presses("Tab", "Tab", "Tab", "Tab", "Tab", "Return") // the last button, Remove…
	manager.sees("Usunięcie: Archiwum")
	manager.types("Archiwum")
	manager.presses("Return")
	manager.sees(words("admin.do_add"))
	copied, _ = o.client(manager.file)
	copied.Until("the lost computer is removed", func(s *office.State) bool { return !s.Machines.Machines[0].Belongs() })
	o.servesATicket(manager.file, "zofia", zofiasFirstPIN)
}

// TestTheOnlyManagerHasForgottenThePIN follows the handbook's section of that name.
func TestTheOnlyManagerHasForgottenThePIN(t *testing.T) {
	t.Parallel()
	o := newKeyedOffice(t, func(*keyedOffice) {})
	manager := &newcomer{t: t, ctx: o.ctx, lab: o.lab, name: "admin", file: o.file}
	var err error
	manager.Display, err = o.lab.Display("admin", 1100, 720)
	must(t, err)
	manager.start()
	manager.sees("Kto tu pracuje")
	manager.signsInWithPIN("Zofia", "111222")
	manager.sees("4 pr")
	manager.presses("Escape")
	manager.sees("Anna Nowak")
	manager.points("Nie pamiętasz")
	manager.typesKey(o.paper)
	manager.sees("Kto będzie")
	manager.presses("Return")
	manager.sees("nikt nie zgadnie")
	manager.types("580317")
	manager.presses("Return")
	manager.sees("jeszcze raz")
	manager.types("580317")
	manager.presses("Return")
	manager.sees("nadano PIN osobie Zofia")
	o.servesATicket(o.file, "zofia", "580317")
}
