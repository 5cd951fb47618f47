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
	"okienko/internal/machine/secrets"
	"okienko/office"
	"okienko/office/booking"
	staff "okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/lab"
	"okienko/test/kit/loopback"
)

// troubled is an office that is about to need one of the handbook's pages about trouble. It is set up
// from the command line. What the page asks for is done by screen, and servesATicket ends the test.
type troubled struct {
	front
	t       *testing.T
	ctx     context.Context
	lab     *lab.Lab
	program string       // okienko-member
	paper   string       // the sheet with the recovery key
	file    string       // of the founding computer, "Archiwum"
	member  *lab.Process // its member
}

// beforeTrouble returns a lab without an office.
func beforeTrouble(t *testing.T) *troubled {
	t.Helper()
	o := &troubled{t: t, program: filepath.Join(programs(t), "okienko-member"), lab: newLab(t)}
	t.Cleanup(func() { readLogs(t, o.lab.Dir) })
	t.Cleanup(o.lab.Close)
	o.lab.SpeedUpVoterChanges()
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	t.Cleanup(cancel)
	o.ctx = ctx
	return o
}

// newTroubled returns an open office of one computer. more is added to its office file.
func newTroubled(t *testing.T, more string) *troubled {
	t.Helper()
	o := beforeTrouble(t)
	o.founds("first", more)
	return o
}

// founds founds the office "Lesznowola" in a folder of the lab, and opens its day.
func (o *troubled) founds(folder, more string) {
	o.t.Helper()
	o.file = o.emptyComputer(folder, "")
	o.paper = filepath.Join(o.lab.Dir, folder+"-paper")
	example, err := os.ReadFile(officeFile(o.t))
	must(o.t, err)
	text := strings.Replace(string(example), "Urząd Gminy ", "", 1) + more // a rescue asks for the name
	must(o.t, os.WriteFile(filepath.Join(filepath.Dir(o.file), "office.yaml"), []byte(text), 0o600))
	does(o.t, o.ctx, o.program, "new", "-anyway", "-name", "Archiwum", "-recovery-file", o.paper, o.file)
	o.member = o.runs(o.file)
	o.opensDay(o.file)
}

func (o *troubled) opensDay(file string) {
	o.t.Helper()
	identity, members := o.papers(file)
	observer := lab.Observe(identity, members)
	defer observer.Close()

	// In an office that was set up by screen, changing the day's hours needs its founder.
	must(o.t, observer.Do(o.ctx, queue.PassTime{})) // so that the state is current
	s, err := observer.State(o.ctx)
	must(o.t, err)
	if s.People.Protected(&s.Queue.Plan) {
		keyring := secrets.New(identity.SealingKey())
		signIn, err := keyring.SignIn(s.People.PINs[0], s.People.Pepper, managersPIN, string(identity.Self().Machine), observer.Client().Name())
		must(o.t, err)
		must(o.t, observer.Do(o.ctx, signIn))
	}

	must(o.t, (&lab.Office{Observer: observer}).OpenDay(o.ctx))
}

// emptyComputer returns the machine file of a computer that belongs to no office yet.
func (o *troubled) emptyComputer(folder, settings string) (file string) {
	o.t.Helper()
	file = filepath.Join(o.lab.Dir, folder, "machine.yaml")
	must(o.t, os.MkdirAll(filepath.Dir(file), 0o700))
	must(o.t, os.WriteFile(file, []byte("listen: "+loopback.Address()+"\n"+settings), 0o600))
	return file
}

// adds has one computer invite another, and returns the new one's machine file. flags are the invitation's.
func (o *troubled) adds(by, name, role, settings string, flags ...string) (file string) {
	o.t.Helper()
	file = o.emptyComputer(name, settings)
	does(o.t, o.ctx, o.program, "join", "-invitation", o.invitation(by, name, role, flags...), file)
	return file
}

func (o *troubled) invitation(by, name, role string, flags ...string) string {
	o.t.Helper()
	args := append([]string{"invite", "-name", name, "-role", role}, flags...)
	_, err := o.lab.Start("invite-"+name, nil, o.program, append(args, by)...)
	must(o.t, err)
	return said(o.t, o.ctx, o.lab.Log("invite-"+name), "(OKIENKO:[0-9A-Z-]+)")
}

// runs starts a computer's member, and waits until it has caught up.
func (o *troubled) runs(file string) *lab.Process {
	o.t.Helper()
	p, err := o.lab.Start("member-"+filepath.Base(filepath.Dir(file)), nil, o.program, "run", file)
	must(o.t, err)
	current(o.t, o.ctx, o.program, file)
	return p
}

// opens starts a computer's window.
func (o *troubled) opens(program, file string, width, height int) *newcomer {
	o.t.Helper()
	n := &newcomer{t: o.t, ctx: o.ctx, lab: o.lab, name: program, file: file, home: filepath.Join(o.lab.Dir, "home")}
	var err error
	n.Display, err = o.lab.Display(filepath.Base(filepath.Dir(file)), width, height)
	must(o.t, err)
	n.start()
	return n
}

func (o *troubled) manages(file string) *newcomer {
	o.t.Helper()
	return o.opens("admin", file, 1100, 720)
}

// addsFront adds and starts the kiosk and the desk, unless the test has its own. Neither keeps the log.
func (o *troubled) addsFront(by string) {
	o.t.Helper()
	if o.kiosk == nil {
		o.kiosk = o.opens("kiosk", o.adds(by, "Wejscie", "kiosk", kioskSettings, "-keeps-log=false"), kioskWidth, kioskHeight)
	}
	if o.desk == nil {
		o.desk = o.opens("desk", o.adds(by, "Pokoj", "desk", deskSettings, "-keeps-log=false"), deskWidth, deskHeight)
	}
}

func (o *troubled) papers(file string) (*cluster.Identity, []cluster.Member) {
	o.t.Helper()
	identity, creds, err := cluster.LoadJoined(joining.FolderIn(filepath.Join(filepath.Dir(file), "data")))
	must(o.t, err)
	return identity, cluster.MembersOf(creds)
}

// witness opens a client with a computer's identity.
func (o *troubled) witness(file string) *clustertest.Window {
	o.t.Helper()
	identity, members := o.papers(file)
	return clustertest.Watch(o.t, cluster.ClientConfig{Identity: identity, Members: members})
}

// books makes an appointment on the last day that has room. The contact may be empty.
func (o *troubled) books(service plan.ServiceID, contact booking.Contact) booking.Changed {
	o.t.Helper()
	w := o.witness(o.file)
	defer w.Close()
	return booksAt(o.t, w, service, contact)
}

// booksAt is like books, with a given client.
func booksAt(t *testing.T, w *clustertest.Window, service plan.ServiceID, contact booking.Contact) booking.Changed {
	t.Helper()
	var days []booking.Day
	w.Until("a free time", func(s *office.State) bool {
		days = s.Bookings.FreeDays(&s.Queue, booking.Search{Service: service, ByStaff: booking.ByStaff}, s.Queue.Now)
		return len(s.Bookings.Zone.Offsets) > 0 && len(days) > 0
	})
	c := booking.BookByStaff{Booking: booking.Token("resident").ID(), Service: service, At: days[len(days)-1].Free[0], Lang: "pl"}
	if contact != (booking.Contact{}) {
		contact.Token = "resident"
		var err error
		c.Contact, err = w.SealContact(t.Context(), contact)
		must(t, err)
	}
	return w.Must(c)[0].(booking.Changed)
}

const zofiasFirstPIN = "735281"

// requiresPINs gives the manager a PIN. Computers are added before, while that needs none.
func (o *troubled) requiresPINs() {
	o.t.Helper()
	w := o.witness(o.file)
	defer w.Close()
	w.Until("the pepper", func(s *office.State) bool {
		return s.People.Pepper.Shared() && len(s.People.Pepper.To) == len(staff.Entitled(&s.Machines))
	})
	identity, _ := o.papers(o.file)
	pin, err := secrets.New(identity.SealingKey()).SetPIN("zofia", w.State().People.Pepper, zofiasFirstPIN)
	must(o.t, err)
	w.Must(pin)
}

// burns destroys the founding computer.
func (o *troubled) burns() {
	o.t.Helper()
	o.member.Kill()
	must(o.t, os.RemoveAll(filepath.Dir(o.file)))
}
