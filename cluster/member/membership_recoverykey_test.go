package member_test

import (
	"context"
	"errors"
	"net"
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
	"okienko/internal/machine/secrets"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

const zofiasPIN = "735281"

// managedOffice returns an open office with PINs: a manager's computer, and kiosks that hold no secrets.
func managedOffice(t *testing.T, kiosks int) (manager *clustertest.Formed, others []*clustertest.Formed, key string) {
	t.Helper()
	manager, key = clustertest.FoundTuned(t, officetest.Plan(officetest.WithPeople), hasten)
	w := manager.Window()
	w.OpenDay()

	for range kiosks {
		kiosk := clustertest.Machine(t)
		kiosk.Tune = hasten
		kiosk.Join(w.Invite("door", machines.Kiosk, true).Text)
		kiosk.Start()
		others = append(others, kiosk)
	}

	w.Must(booking.SetMailServer{Server: booking.MailServer{ // no mail is due, so nobody dials it
		Address: "mail.invalid:587", From: "urzad@mail.invalid", Password: booking.Sealed{Key: strings.Repeat("a", 32), Box: []byte("box")},
	}})
	w.Until("the level has risen", func(s *office.State) bool { return s.Machines.Level >= office.Needs(booking.SetSMSAccount{}) })
	w.Must(booking.SetSMSAccount{Account: booking.SMSAccount{Token: booking.Sealed{Key: strings.Repeat("b", 32), Box: []byte("box")}, Country: "48", Daily: 1}})

	w.Until("the secrets are shared", sealedTo(manager.Keys.Recipient))
	pin, err := secrets.New(manager.Keys.Sealing).SetPIN("zofia", w.State().People.Pepper, zofiasPIN)
	if err != nil {
		t.Fatal(err)
	}
	w.Must(pin)

	awaitHealth(t, w, "the voters have settled", func(h cluster.Health) bool { return h.Settled && h.Tolerated == kiosks/2 })
	w.Must(clustertest.Issue())
	for _, kiosk := range others {
		windowOnOwn(t, kiosk).Until("the kiosk has everything", hasTickets(1))
	}
	return manager, others, key
}

// windowOnOwn returns a window that begins with its own machine's member.
func windowOnOwn(t *testing.T, f *clustertest.Formed) *clustertest.Window {
	t.Helper()
	identity, creds := f.Joined()
	return clustertest.Watch(t, cluster.ClientConfig{Identity: identity, Members: []cluster.Member{{ID: creds.Machine, Address: f.Address}}})
}

func admitWithKey(f *clustertest.Formed, key string, rescue bool, at *clustertest.Formed) (member.KeyAdmitted, error) {
	return member.AdmitWithKey(f.T.Context(), member.KeyAdmission{
		Network: virtual.NetworkOf(f.T),
		Folder:  f.Folder, Key: key, Name: "new office", Addresses: []string{f.Address}, At: []string{at.Address}, Rescue: rescue,
	})
}

// manages starts an admitted machine. Its manager signs in with the old PIN, removes the lost
// computer and admits another, for which the machine needs the office's key.
func manages(t *testing.T, f, lost *clustertest.Formed) {
	t.Helper()
	f.Start()
	w := f.Window()
	w.Until("it has the secrets", func(s *office.State) bool { return slices.Contains(s.People.Pepper.To, f.Keys.Recipient) })

	s := w.State()
	if uses := s.Machines.KeyUses; len(uses) != 1 || string(uses[0].Machine) != f.Credentials().Machine {
		t.Errorf("the uses of the key are %+v", uses)
	}

	pin, _ := s.People.PIN("zofia")
	proof, err := secrets.New(f.Keys.Sealing).SignIn(pin, s.People.Pepper, zofiasPIN, f.Credentials().Machine, w.Name())
	if err != nil {
		t.Fatal(err)
	}
	if _, signedIn := w.Must(proof)[0].(people.SignedIn); !signedIn {
		t.Fatal("the old PIN does not work")
	}

	w.Must(machines.RevokeMachine{Machine: machines.ID(lost.Credentials().Machine)})
	invited := w.Invite("desk", machines.Desk, false)
	windowOnOwn(t, f).Until("its member knows the invitation", func(s *office.State) bool {
		_, known := s.Machines.Invitation(invited.ID)
		return known
	})
	clustertest.Machine(t).Join(invited.Text)

	w.Must(clustertest.Issue())
	w.Until("no ticket is lost", hasTickets(2))
}

// Two kiosks keep the queue going, and have neither the office's key nor the pepper.
func TestTheRecoveryKeyAdmitsAManagersComputer(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		lost, kiosks, key := managedOffice(t, 2)
		lost.Member.Drop()
		lost.Member = nil

		fresh := clustertest.Machine(t)
		other, _, err := joining.NewSealingKey()
		if err != nil {
			t.Fatal(err)
		}
		if _, err := admitWithKey(fresh, other, true, kiosks[0]); joining.CodeOf(err) != joining.WrongKey || fresh.Folder.Joined() {
			t.Fatalf("another key: got %v, want %v and a machine that has not joined", err, joining.WrongKey)
		}
		got, err := admitWithKey(fresh, key, false, kiosks[0])
		if err != nil || got.Rescued || !slices.Equal(got.Lacks, []member.Lack{member.LacksMailPassword, member.LacksSMSToken}) {
			t.Fatalf("%+v, %v", got, err)
		}
		manages(t, fresh, lost)
	})
}

// The lost computer was the only voter. The office goes on from the kiosk's copy, but only on request.
func TestTheRecoveryKeyRescuesWhatStandsStill(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		lost, kiosks, key := managedOffice(t, 1)
		kiosk, w := kiosks[0], windowOnOwn(t, kiosks[0])
		w.UntilContact("the kiosk has a leader", func(c feed.Contact) bool { return c.Current })
		lost.Member.Drop()
		lost.Member = nil

		fresh := clustertest.Machine(t)
		var stands *member.NoMajorityError
		w.UntilContact("the kiosk misses its leader", func(c feed.Contact) bool { return !c.Current })
		_, err := admitWithKey(fresh, key, false, kiosk)
		if !errors.As(err, &stands) || !slices.Equal(stands.Silent, []string{"back office"}) || stands.Newest == 0 || fresh.Folder.Joined() {
			t.Fatalf("without permission to rescue: got %v, want an error that names the silent member", err)
		}
		if want := []member.Lack{member.LacksMailPassword, member.LacksSMSToken}; !slices.Equal(stands.Lacks, want) {
			t.Errorf("before the rescue: got the lacks %v, want %v", stands.Lacks, want)
		}
		admitted := make(chan error, 1)
		go func() { _, err := admitWithKey(fresh, key, true, kiosk); admitted <- err }()
		select {
		case err := <-admitted:
			t.Fatalf("the kiosk was not asked to take over: %v", err)
		case f := <-kiosk.Member.Failed():
			if f.Trouble != feed.BeingRepaired {
				t.Fatal(f)
			}
		}
		restartRescued(t, kiosk)
		if err := <-admitted; err != nil {
			t.Fatal(err)
		}
		manages(t, fresh, lost)
	})
}

// beforeDial is a network with a hook.
type beforeDial struct {
	cluster.Network
	do func(address string)
}

func (n beforeDial) Dial(ctx context.Context, address string) (net.Conn, error) {
	n.do(address)
	return n.Network.Dial(ctx, address)
}

// The only voter dies after the kiosk has said that the office works.
func TestTheRecoveryKeyNoticesAMajorityLostMeanwhile(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		lost, kiosks, key := managedOffice(t, 1)
		windowOnOwn(t, kiosks[0]).UntilContact("the kiosk has a leader", func(c feed.Contact) bool { return c.Current })
		var dies sync.Once
		dead := make(chan struct{})
		network := beforeDial{virtual.NetworkOf(t), func(address string) {
			if address != lost.Address {
				return
			}
			dies.Do(func() {
				time.AfterFunc(500*time.Millisecond, func() { // the kiosk is asked meanwhile
					lost.Member.Drop()
					lost.Member = nil
					close(dead)
				})
			})
			<-dead
		}}
		fresh := clustertest.Machine(t)
		_, err := member.AdmitWithKey(t.Context(), member.KeyAdmission{
			Folder: fresh.Folder, Key: key, Name: "new office", Addresses: []string{fresh.Address}, At: []string{kiosks[0].Address}, Network: network,
		})
		if stands, ok := errors.AsType[*member.NoMajorityError](err); !ok || !slices.Equal(stands.Silent, []string{"back office"}) || stands.Newest == 0 || fresh.Folder.Joined() {
			t.Errorf("got %v", err)
		}
	})
}

// restartRescued starts a member that was told to go on alone, as its program does.
func restartRescued(t *testing.T, f *clustertest.Formed) {
	t.Helper()
	f.Stop()
	cfg := member.Config{Dir: f.Dir}
	if err := f.Configure(&cfg); err != nil {
		t.Fatal(err)
	}
	if _, err := member.CarryOut(cfg); err != nil {
		t.Fatal(err)
	}
	f.Start()
}

// The first attempt ends after the admission, before the credentials are stored.
func TestAnAdmissionWithTheKeyIsRepeated(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		manager, key := clustertest.Found(t, officetest.Plan())
		w := manager.Window()
		w.OpenDay()
		fresh := clustertest.Machine(t)
		for range 2 {
			if err := os.RemoveAll(filepath.Join(string(fresh.Folder), "papers.json")); err != nil {
				t.Fatal(err)
			}
			if _, err := admitWithKey(fresh, key, false, manager); err != nil {
				t.Fatal(err)
			}
		}
		w.Until("it is listed once, as a member", func(s *office.State) bool {
			all := s.Machines.Machines
			return len(s.Machines.KeyUses) == 2 && len(all) == 2 && all[1].Keeps && all[1].Name == "new office"
		})
	})
}

func TestAnAdmissionUnderATakenNameTellsTheRealOne(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		manager, _, key := managedOffice(t, 0)
		fresh, taken := clustertest.Machine(t), manager.Credentials().Name
		got, err := member.AdmitWithKey(t.Context(), member.KeyAdmission{
			Network: virtual.NetworkOf(t),
			Folder:  fresh.Folder, Key: key, Name: taken, Addresses: []string{fresh.Address}, At: []string{manager.Address},
		})
		if err != nil || got.Credentials.Name != taken+" 2" {
			t.Errorf("beside %q it is called %q: %v; want %q", taken, got.Credentials.Name, err, taken+" 2")
		}
	})
}

// The office stays at the previous level for one computer that has not been upgraded.
func TestTheRecoveryKeyNamesWhatAnUpgradeWaitsFor(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		const placeholder = "older-window"
		lost, key := clustertest.FoundTuned(t, officetest.Plan(), func(c *member.Config) {
			hasten(c)
			c.Found.Level = feature.RecoveryKeyCommands - 1
			c.Found.Machines = append(c.Found.Machines, machines.Machine{
				ID: placeholder, Name: placeholder, Role: machines.Desk, Key: strings.Repeat("0", 64), Level: c.Found.Level,
				Processes: []machines.Process{{Place: "desk-1", Life: strings.Repeat("0", 16), Count: 1}},
			})
		})

		w := lost.Window()
		left, older := clustertest.Machine(t), clustertest.Machine(t)
		for _, f := range []*clustertest.Formed{left, clustertest.Machine(t)} {
			f.Tune = hasten
			f.Join(w.Invite("door", machines.Kiosk, true).Text)
			f.Start()
		}
		awaitHealth(t, w, "three vote", func(h cluster.Health) bool { return h.Settled && h.Tolerated == 1 })

		invitation, err := joining.ParseInvitation(w.Invite("archive", machines.Desk, true).Text)
		if err != nil {
			t.Fatal(err)
		}
		newcomer := older.Newcomer()
		newcomer.Level = feature.RecoveryKeyCommands - 1
		creds, err := newcomer.ByInvitation(t.Context(), invitation)
		if err := errors.Join(err, older.Folder.Keep(creds)); err != nil {
			t.Fatal(err)
		}

		w.Must(machines.RevokeMachine{Machine: placeholder})
		w = windowOnOwn(t, left)
		w.Until("the kiosk knows who is left", func(s *office.State) bool {
			entry, known := s.Machines.Machine(placeholder)
			return known && !entry.Belongs()
		})

		lost.Member.Drop()
		lost.Member = nil

		fresh := clustertest.Machine(t)
		var upgrading *member.UpgradingError
		if _, err := admitWithKey(fresh, key, false, left); !errors.As(err, &upgrading) || !slices.Equal(upgrading.Older, []string{"archive"}) {
			t.Fatalf("admitting with the key: got %v, want an UpgradingError that names the archive", err)
		}

		older.Start() // with this release
		w.Until("the level rises without the lost computer", func(s *office.State) bool { return s.Machines.Level >= feature.RecoveryKeyCommands })
		if got, err := admitWithKey(fresh, key, false, left); err != nil || got.Rescued {
			t.Fatalf("got %+v, %v; want Rescued false", got, err)
		}
	})
}
