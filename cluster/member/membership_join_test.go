package member_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/test/kit/virtual"
)

func TestAnOfficeIsFoundedAndJoined(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		first, recovery := clustertest.Found(t, officetest.Plan())
		w := first.Window()
		w.OpenDay()
		desk, hall := clustertest.Machine(t), clustertest.Machine(t)
		creds := desk.Join(w.Invite("desk 2", machines.Desk, false).Text)
		if creds.Role != "desk" || creds.Name != "desk 2" || creds.Keeps {
			t.Errorf("papers for %+v; want Role %q, Name %q and Keeps false", creds, "desk", "desk 2")
		}
		clerk := desk.Window()
		clerk.Must(clustertest.Issue())
		clerk.Until(tickets(1))
		hall.Join(w.Invite("hall", machines.Hall, true).Text)
		w.Until("the key is sealed to the hall, too", func(s *office.State) bool {
			sealed := s.Machines.Authorities[0].Sealed
			return slices.Equal(joining.SealedTo(sealed), []string{first.Keys.Recipient, hall.Keys.Recipient, s.Machines.Recovery})
		})
		m := w.State().Machines
		certs, err := joining.Certificates([][]byte{m.Authorities[0].Certificate})
		if err != nil {
			t.Fatal(err)
		}
		paper, _, err := joining.ParseRecoveryKey(recovery)
		if err != nil {
			t.Fatal(err)
		}
		for who, secret := range map[string]string{"the hall": hall.Keys.Sealing, "the paper": paper} {
			if _, err := joining.OpenAuthority(m.Authorities[0].Sealed, secret, certs); err != nil {
				t.Errorf("%s cannot open the office's key: %v", who, err)
			}
		}
		if _, err := joining.OpenAuthority(m.Authorities[0].Sealed, desk.Keys.Sealing, certs); err == nil {
			t.Error("a machine that keeps no log opens the office's key")
		}
	})
}

func TestTwoMachinesShowTheSameDigits(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		first, _ := clustertest.Found(t, officetest.Plan())
		w := first.Window()
		invited := w.Invite("entrance", machines.Kiosk, true)
		code, err := joining.ParseShortCode(invited.Code)
		if err != nil {
			t.Fatal(err)
		}

		kiosk := clustertest.Machine(t)
		shown := make(chan string, 1)
		joined := make(chan error, 1)
		n := kiosk.Newcomer()
		n.Digits = func(d string) { shown <- d }
		go func() {
			creds, err := n.ByCode(t.Context(), code, invited.Addresses...)
			if err == nil {
				err = kiosk.Folder.Keep(creds)
			}
			joined <- err
		}()

		there, err := w.AwaitNewcomer(t.Context(), invited.ID)
		if err != nil {
			t.Fatal(err)
		}
		if d := <-shown; d != there.Digits {
			t.Errorf("the screens show %s and %s", d, there.Digits)
		}
		if w.State().Machines.Invitations[0].Machine != "" {
			t.Error("it was admitted before anybody has confirmed")
		}

		if err := w.Confirm(t.Context(), invited.ID, there.Machine, true); err != nil {
			t.Fatal(err)
		}
		if err := <-joined; err != nil {
			t.Fatal(err)
		}
		if s := w.State().Machines.Authorities[0].Sealed; slices.Contains(joining.SealedTo(s), kiosk.Keys.Recipient) {
			t.Error("the office's key is sealed to a kiosk")
		}
	})
}

func TestAnInvitationLetsOneMachineIn(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		first, _ := clustertest.Found(t, officetest.Plan())
		w := first.Window()
		invited := w.Invite("desk", machines.Desk, false)
		desk := clustertest.Machine(t)
		creds := desk.Join(invited.Text)
		if again := desk.Join(invited.Text); again.Machine != creds.Machine {
			t.Errorf("who asks again becomes %s, want %v", again.Machine, creds.Machine)
		}
		i, err := joining.ParseInvitation(invited.Text)
		if err != nil {
			t.Fatal(err)
		}
		_, err = clustertest.Machine(t).Newcomer().ByInvitation(t.Context(), i)
		if joining.CodeOf(err) != joining.CodeUsed {
			t.Errorf("another machine: %v", err)
		}
		i.Secret[0]++
		_, err = clustertest.Machine(t).Newcomer().ByInvitation(t.Context(), i)
		if joining.CodeOf(err) != joining.WrongCode {
			t.Errorf("a secret that nobody was given: %v", err)
		}
		if n := len(w.State().Machines.Machines); n != 2 {
			t.Errorf("%d machines are registered, want 2", n)
		}
	})
}

// A kiosk's certificate cannot create invitations or see waiting newcomers.
func TestOnlyManagersInvite(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		first, _ := clustertest.Found(t, officetest.Plan())
		w := first.Window()
		kiosk := clustertest.Machine(t)
		kiosk.Join(w.Invite("entrance", machines.Kiosk, false).Text)
		stolen := kiosk.Window()
		_, err := stolen.Client.Invite(t.Context(), cluster.Wanted{Name: "x", Role: machines.Admin})
		if err == nil || !strings.Contains(err.Error(), "not_allowed") {
			t.Errorf("a kiosk invites: %v", err)
		}
	})
}

// A kiosk's member serves every window while it leads, but never holds the office's key.
func TestAManagerInvitesWhileAKioskLeads(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		first, _ := clustertest.FoundTuned(t, officetest.Plan(), hasten)
		w := first.Window()
		kiosk, hall := clustertest.Machine(t), clustertest.Machine(t)
		kiosk.Tune, hall.Tune = hasten, hasten
		entrance := kiosk.Join(w.Invite("entrance", machines.Kiosk, true).Text).Machine
		kiosk.Start()
		hall.Join(w.Invite("hall", machines.Hall, true).Text)
		hall.Start()
		awaitHealth(t, w, "three vote", func(h cluster.Health) bool { return h.Tolerated == 1 })
		awaitHealth(t, w, "the kiosk leads", func(h cluster.Health) bool {
			_ = first.Member.HandOver(entrance) // tried again
			return slices.ContainsFunc(h.Machines, func(m cluster.MachineHealth) bool { return m.Leads && string(m.Machine) == entrance })
		})
		identity, creds := first.Joined()
		kioskFirst := append([]cluster.Member{{ID: entrance, Address: kiosk.Address}}, cluster.MembersOf(creds)...)
		clustertest.Watch(t, cluster.ClientConfig{Identity: identity, Members: kioskFirst}).Invite("desk", machines.Desk, false)
	})
}

func TestARevokedMachineIsPutOut(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		first, _ := clustertest.Found(t, officetest.Plan())
		w := first.Window()
		desk := clustertest.Machine(t)
		creds := desk.Join(w.Invite("desk", machines.Desk, false).Text)
		clerk := desk.Window()
		clerk.UntilContact("the office", isCurrent)
		w.Must(machines.RevokeMachine{Machine: machines.ID(creds.Machine)})
		clerk.UntilContact("it is put out", isLost)
		_, err := desk.Newcomer().Renew(t.Context(), creds.Authorities, first.Address)
		if joining.CodeOf(err) != joining.MachineGone {
			t.Errorf("a revoked machine renews: %v", err)
		}
	})
}

// A machine can renew with only its key, as it must after its certificate has expired.
func TestAMachineThatWasOffForLongComesBack(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		first, _ := clustertest.Found(t, officetest.Plan())
		w := first.Window()
		desk := clustertest.Machine(t)
		desk.Join(w.Invite("desk", machines.Desk, false).Text)
		creds, err := desk.Folder.Credentials()
		if err != nil {
			t.Fatal(err)
		}
		later, err := desk.Newcomer().Renew(t.Context(), creds.Authorities, creds.Members[0].Address)
		if err != nil {
			t.Fatal(err)
		}
		was, is := leaf(t, creds), leaf(t, later)
		if was.SerialNumber.Cmp(is.SerialNumber) == 0 {
			t.Error("the certificate is the old one")
		}
		w.Until("the register knows the new one", func(s *office.State) bool {
			m, _ := s.Machines.Machine(machines.ID(creds.Machine))
			return m.Serial == is.SerialNumber.Text(16)
		})
	})
}

// A member renews automatically and presents the new certificate without a restart.
func TestAMemberRenewsBeforeItsCertificateEnds(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		first, _ := clustertest.Found(t, officetest.Plan())
		w := first.Window()
		w.OpenDay()
		w.Until("the first machine", func(s *office.State) bool { return len(s.Machines.Machines) > 0 })
		before, err := first.Folder.Credentials()
		if err != nil {
			t.Fatal(err)
		}
		first.Stop()
		later := func() time.Time { return time.Now().AddDate(0, 11, 0) }
		first.Tune = func(c *member.Config) { c.Clock, c.Identity.Clock = later, later }
		first.Start()
		w.Until("the register knows a new certificate", func(s *office.State) bool {
			return s.Machines.Machines[0].Serial != leaf(t, before).SerialNumber.Text(16)
		})
		until(t, "the papers are kept", func() bool {
			creds, err := first.Folder.Credentials()
			return err == nil && leaf(t, creds).SerialNumber.Text(16) == w.State().Machines.Machines[0].Serial
		})
		identity, creds := first.Joined()
		identity.Clock = later
		clustertest.Watch(t, cluster.ClientConfig{Identity: identity, Members: cluster.MembersOf(creds)}).UntilContact("the office", isCurrent)
	})
}

func TestTheOfficeChangesItsAuthority(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		first, _ := clustertest.Found(t, officetest.Plan())
		w := first.Window()
		w.Until("the office has begun", hasBegun)
		old := w.State().Machines.Authorities[0].Certificate
		if err := first.Member.ChangeAuthority(t.Context()); err != nil {
			t.Fatal(err)
		}
		w.Until("the old authority is dropped", func(s *office.State) bool {
			a := s.Machines.Authorities
			return len(a) == 1 && !slices.Equal(a[0].Certificate, old)
		})
		desk := clustertest.Machine(t)
		desk.Join(first.Window().Invite("desk", machines.Desk, false).Text)
		desk.Window().UntilContact("the office", isCurrent)
	})
}

// The first computer is often set up before it has a network.
func TestAnOfficeBeginsWithoutANetwork(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		f := clustertest.Machine(t)
		if _, err := cluster.Found(f.Folder, cluster.Founding{Machine: "back office"}, time.Now()); err != nil {
			t.Fatal(err)
		}
		f.Start()
		identity, creds := f.Joined()
		w := clustertest.Watch(t, cluster.ClientConfig{Identity: identity, Members: []cluster.Member{{ID: creds.Machine, Address: f.Address}}})
		w.Until("the machine has told the address that it has by now", func(s *office.State) bool {
			return len(s.Machines.Machines) == 1 && len(s.Machines.Machines[0].Addresses) == 1
		})
	})
}
