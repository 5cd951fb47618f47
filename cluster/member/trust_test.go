package member_test

import (
	"bytes"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/backup"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/cluster/member/voters"
	"okienko/cluster/vault"
	"okienko/internal/machine/secrets"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

const (
	privateLink = "http://127.0.0.1/ical/private-9b1c44e07a5d3f62/basic.ics" // members refuse to ask their own machine
	managerPIN  = "735281"
)

// guardedOffice is the advised one: a manager's computer, a display and a kiosk, with every kind of secret.
type guardedOffice struct {
	t                 *testing.T
	pc, display, door *clustertest.Formed
	w                 *clustertest.Window
	recovery          string
	note              []byte
	booked            []booking.ID
}

func withQuickDuties(cfg *member.Config) {
	cfg.Rehearsal.DutyEvery, cfg.Voters = 20*time.Millisecond, voters.Scaled(time.Second)
	member.GoodDisk(cfg)
}

// aroundNoon makes an office that takes appointments every day, in the zone where it is noon now.
func aroundNoon(p *plan.Plan) {
	withOffer(p)
	every := make(map[time.Weekday]string)
	for day := range time.Weekday(7) {
		every[day] = "09:00-17:00"
	}
	week, _ := calendar.ParseWeek(every)
	p.Hours, p.Appointments[0].Hours = calendar.Calendar{Week: week}, week
	p.Zone = fmt.Sprintf("Etc/GMT%+d", time.Now().UTC().Hour()-12)
}

func startGuardedOffice(t *testing.T, place machines.Place) *guardedOffice {
	t.Helper()
	o := &guardedOffice{t: t}
	o.pc, o.recovery = clustertest.FoundTuned(t, officetest.Plan(officetest.WithPeople, aroundNoon), withQuickDuties)
	o.w = o.pc.Window()
	o.display, o.door = o.add(cluster.Wanted{Role: machines.Hall, Place: place}), o.add(cluster.Wanted{Role: machines.Kiosk})
	o.w.Until("there are secrets", func(s *office.State) bool {
		return s.People.Pepper.Shared() && s.People.DayKey.Shared() && takesBookings(s)
	})
	o.w.Must(signage.SetSource{Origin: signage.Origin{ID: "mayor", Name: "Mayor", Format: signage.ICalendar, Address: privateLink}})
	o.book()
	var err error
	if o.note, err = o.keeper().SealNote(o.w.State().People.DayKey, "t", "words"); err != nil {
		t.Fatal(err)
	}
	o.setPIN(managerPIN)
	o.signIn(managerPIN)
	return o
}

func (o *guardedOffice) add(wanted cluster.Wanted) *clustertest.Formed {
	o.t.Helper()
	wanted.Name, wanted.Keeps, wanted.StaysOn = string(wanted.Role), true, true
	o.w.Until("the office has begun", hasBegun)
	invited, err := o.w.Client.Invite(o.t.Context(), wanted)
	if err != nil {
		o.t.Fatal(err)
	}
	f := clustertest.Machine(o.t)
	f.Join(invited.Text)
	f.Tune = withQuickDuties
	f.Start()
	return f
}

func idOf(f *clustertest.Formed) machines.ID { return machines.ID(f.Credentials().Machine) }

func (o *guardedOffice) keeper() *secrets.Keyring { return secrets.New(o.pc.Keys.Sealing) }

func (o *guardedOffice) setPIN(digits string) {
	o.t.Helper()
	c, err := o.keeper().SetPIN("zofia", o.w.State().People.Pepper, digits)
	if err != nil {
		o.t.Fatal(err)
	}
	o.w.Must(c)
	o.w.Until("the PIN", func(s *office.State) bool { p, _ := s.People.PIN("zofia"); return bytes.Equal(p.Salt, c.Salt) })
}

func (o *guardedOffice) signIn(digits string) people.SignedIn {
	o.t.Helper()
	s := o.w.State()
	pin, _ := s.People.PIN("zofia")
	c, err := o.keeper().SignIn(pin, s.People.Pepper, digits, string(idOf(o.pc)), o.w.Name())
	if err != nil {
		o.t.Fatal(err)
	}
	in, is := o.w.Must(c)[0].(people.SignedIn)
	if !is {
		o.t.Fatal("the manager is locked out")
	}
	o.w.Until("the sign-in", func(s *office.State) bool { p, _ := s.People.PIN("zofia"); return p.Uses > pin.Uses })
	return in
}

func (o *guardedOffice) book() {
	o.t.Helper()
	token := newToken()
	sealed, err := o.w.SealContact(o.t.Context(), booking.Contact{Mail: residentMail, Phone: residentPhone, Token: token})
	if err != nil {
		o.t.Fatal(err)
	}
	days, err := o.w.FreeTimes(o.t.Context(), booking.Search{Service: "id-card"})
	if err != nil || len(days) == 0 {
		o.t.Fatal("no free time: ", err)
	}
	o.w.Must(booking.BookByStaff{Booking: token.ID(), Service: "id-card", At: days[len(days)-1].Free[0], Lang: "en", Contact: sealed})
	o.booked = append(o.booked, token.ID())
}

// lead makes a member the leader.
func (o *guardedOffice) lead(f *clustertest.Formed) {
	o.t.Helper()
	until(o.t, "it leads", func() bool {
		var h cluster.Health
		_ = o.w.Ask(o.t.Context(), cluster.AboutHealth, nil, &h)
		i := slices.IndexFunc(h.Machines, func(m cluster.MachineHealth) bool { return m.Machine == idOf(f) && m.Votes })
		if i < 0 || !h.Settled || h.Machines[i].Leads {
			return i >= 0 && h.Machines[i].Leads
		}
		for _, from := range []*clustertest.Formed{o.pc, o.display, o.door} {
			_ = from.Member.HandOver(string(idOf(f))) // only the leader can
		}
		return false
	})
}

// keysIn counts a machine's keys to contact data.
func keysIn(f *clustertest.Formed) int {
	files, _ := filepath.Glob(filepath.Join(f.Dir, vault.Folder, "*"))
	return len(files)
}

// loot lists what the files of a machine give away, with the keys among them, in any of the given states.
func loot(t *testing.T, f *clustertest.Formed, states ...*office.State) (found []string) {
	t.Helper()
	keys, err := f.Folder.Keys()
	if err != nil {
		t.Fatal(err)
	}

	add := func(what string, is bool) {
		if is && !slices.Contains(found, what) {
			found = append(found, what)
		}
	}
	opens := func(box []byte) bool { _, err := joining.Open(box, keys.Sealing); return err == nil }

	for _, s := range states {
		for _, a := range s.Machines.Authorities {
			certs, _ := x509.ParseCertificates(a.Certificate)
			_, err := joining.OpenAuthority(a.Sealed, keys.Sealing, certs)
			add("office key", err == nil)
		}
		add("pepper", opens(s.People.Pepper.Box))
		add("note key", opens(s.People.DayKey.Box))
		add("link", opens(s.Signage.Sources[0].Link.Box))
	}

	add("contact keys", keysIn(f) > 0)
	_ = filepath.WalkDir(f.Dir, func(path string, _ fs.DirEntry, _ error) error {
		text, _ := os.ReadFile(path) // folders, and files that have just gone, have none
		add("link in the clear", bytes.Contains(text, []byte("private-9b1c")))
		_, _, err := backup.Read(bytes.NewReader(text), keys.Sealing, nil)
		add("backup", err == nil)
		return nil
	})
	return found
}

func TestAPublicDisplayHoldsNothingWhileItLeads(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := startGuardedOffice(t, machines.PublicPlace)
		before := o.w.State()
		o.lead(o.display)

		o.signIn(managerPIN)
		o.book()
		until(t, "staff see both contacts", func() bool {
			contacts, _ := o.w.OpenContacts(t.Context(), o.booked)
			return len(contacts) == 2
		})
		desk := o.add(cluster.Wanted{Role: machines.Desk})
		o.w.Until("the new desk has the secrets", func(s *office.State) bool { return slices.Contains(s.People.Pepper.To, desk.Keys.Recipient) })
		until(t, "and the keys of contacts", func() bool { return keysIn(desk) == 2 })

		for _, f := range []*clustertest.Formed{o.display, o.door} {
			w := f.Window()
			w.Until("it has caught up", func(s *office.State) bool { return len(s.Bookings.Bookings) == 2 })
			backedUp(t, w)
			openBackup(t, backupsOf(t, f)[0], o.recovery)
			if found := loot(t, f, before, o.w.State()); len(found) > 0 {
				t.Errorf("the folder of the %s gives away %q, want none", f.Credentials().Role, found)
			}
		}
		for _, c := range []office.Command{
			machines.RenameMachine{Machine: idOf(o.pc), Name: "mine"}, machines.SetPlace{Machine: idOf(o.display), Place: machines.StaffRoom},
			people.ClearPIN{Person: "zofia"},
		} {
			e := office.Envelope{Origin: string(idOf(o.display)), Client: c.Kind(), Seq: 1, Level: office.Needs(c), Own: true, Command: c}
			var f cluster.Frame
			until(t, "an answer", func() bool { f, _ = o.display.Member.Pass(t.Context(), e); return f.Kind == cluster.FrameAnswer })
			if !bytes.Contains(f.Body, []byte(office.NotAllowed)) {
				t.Errorf("its own %s is answered with %s", c.Kind(), f.Body)
			}
		}
	})
}

// secretsChanged reports whether all secrets are newer than the last exposure, and no older key is trusted.
func secretsChanged(s *office.State) bool {
	m := &s.Machines
	return m.Exposure.Count > 0 && len(m.Authorities) == 1 && !m.IsExposed(m.Authorities[0]) && !s.People.Exposed(m)
}

func TestADemotedDisplayForgetsAndNobodyIsLockedOut(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := startGuardedOffice(t, "")
		o.lead(o.display)
		until(t, "the display has the contact's key", func() bool { return keysIn(o.display) == 1 })
		backedUp(t, o.display.Window())
		before := o.w.State()
		if found := loot(t, o.display, before); len(found) != 6 {
			t.Fatalf("a trusted display gives away only %q, want 6 of them", found)
		}

		o.w.Must(machines.SetPlace{Machine: idOf(o.display), Place: machines.PublicPlace})
		o.w.Until("the secrets are changed, and the display has erased its own", func(s *office.State) bool {
			display, _ := s.Machines.Machine(idOf(o.display))
			return secretsChanged(s) && !display.MustErase()
		})
		after := o.w.State()
		if found := loot(t, o.display, before, after); len(found) > 0 {
			t.Errorf("its folder still gives away %q, want none", found)
		}
		openBackup(t, backupsOf(t, o.display)[0], o.recovery)
		if bytes.Equal(before.Machines.Authorities[0].Certificate, after.Machines.Authorities[0].Certificate) ||
			before.People.Pepper.ID == after.People.Pepper.ID || before.People.DayKey.ID == after.People.DayKey.ID {
			t.Error("a secret is the old one")
		}
		paper, _, _ := joining.ParseRecoveryKey(o.recovery)
		_, err := cluster.OpenOffice(&after.Machines, o.recovery)
		for _, box := range [][]byte{after.People.Pepper.Box, after.People.DayKey.Box, after.Signage.Sources[0].Link.Box} {
			_, closed := joining.Open(box, paper)
			err = errors.Join(err, closed)
		}
		if err != nil {
			t.Errorf("the recovery key no longer opens everything: %v", err)
		}

		if text, err := o.keeper().OpenNote(after.People.DayKey, "t", o.note); text != "words" {
			t.Errorf("the morning's note is lost: %v", err)
		}
		if !o.signIn(managerPIN).Given {
			t.Error("the manager is not asked for a new PIN")
		}
		o.setPIN("904172")
		if o.signIn("904172").Given || o.w.State().People.OldPINs() > 0 {
			t.Error("the new PIN counts as an old one")
		}
		wantContacts(t, o.w, o.booked, o.booked...)

		o.w.Must(machines.SetPlace{Machine: idOf(o.display), Place: machines.StaffRoom})
		until(t, "moved to a staff room, it holds secrets again", func() bool { return len(loot(t, o.display, o.w.State())) == 5 })
	})
}

func TestADemotedDisplayHandsOverTheKeysThatOnlyItHas(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		b := startBooked(t, nil, machines.Admin, machines.Hall, machines.Kiosk)
		b.admin.Until("both hold secrets", func(s *office.State) bool {
			return s.Machines.Level == office.Level && len(s.People.DayKey.To) == 2
		})
		id := b.bookAtDesk(b.admin, residentMail)
		b.untilKeys(1, "m1", "m2")
		b.Stop("m1")
		if err := vault.Erase(b.Dir("m1")); err != nil {
			t.Fatal(err)
		}
		b.admin.Must(machines.SetPlace{Machine: "m2", Place: machines.PublicPlace})
		b.admin.Must(queue.PassTime{})
		if len(b.keyFiles("m2")) != 1 {
			t.Fatal("the only key is gone")
		}
		b.Start("m1")
		b.untilKeys(0, "m2")
		wantContacts(t, b.admin, []booking.ID{id}, id)
	})
}

func TestAStolenKeyAdmitsNobodyOnceTheSecretsAreChanged(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := startGuardedOffice(t, machines.StaffRoom)
		stolen, err := cluster.OpenOffice(&o.w.State().Machines, o.recovery)
		if err != nil {
			t.Fatal(err)
		}
		away := o.add(cluster.Wanted{Role: machines.Desk})
		away.Stop() // so the old key stays trusted
		f := clustertest.Machine(t)
		creds := o.pc.Credentials()
		creds.Machine, creds.Keeps = "stranger", false
		cert, err := stolen.Issue(&f.Keys.Machine.PublicKey, joining.Subject{Machine: creds.Machine, Role: creds.Role, Office: creds.Office}, time.Now())
		if err != nil {
			t.Fatal(err)
		}
		creds.Certificate = cert.Raw
		if err := f.Folder.Keep(creds); err != nil {
			t.Fatal(err)
		}
		stranger, _ := f.Joined()

		o.w.Must(machines.ChangeSecrets{})
		o.w.Until("only the computer that is off has not renewed", func(s *office.State) bool {
			return len(s.Machines.Authorities) == 2 && len(s.Machines.NotRenewed()) == 1
		})
		if _, err := cluster.Ask(t.Context(), stranger, cluster.Member{ID: string(idOf(o.pc)), Address: o.pc.Address}); err == nil {
			t.Error("a certificate from the stolen key is served")
		}
		away.Start()
		o.w.Until("the old key is dropped", secretsChanged)
		if _, known := o.w.State().Machines.Machine("stranger"); known {
			t.Error("the stranger is in the register")
		}
	})
}
