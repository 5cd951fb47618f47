package member_test

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"sync"
	"testing"
	"time"

	"filippo.io/age"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

// fromKeyFiles starts n members as the program does with keys from MakeKeys, and waits until all
// are registered. m1 has office.key.
func fromKeyFiles(t *testing.T, n int, tune func(*member.Config)) (*clustertest.Office, *clustertest.Window) {
	o := clustertest.Prepare(t, n, officetest.Plan())
	return o, startWithKeyFiles(t, o, tune)
}

func startWithKeyFiles(t *testing.T, o *clustertest.Office, tune func(*member.Config)) *clustertest.Window {
	n := len(o.Members)
	for _, m := range o.Members {
		o.Tune(m.ID, func(c *member.Config) {
			store, err := cluster.LoadRenewed(c.Identity, c.Dir, true)
			if err == nil && c.ID == "m1" {
				c.Authority, err = cluster.LoadAuthority(o.Keys)
			}
			if err := errors.Join(err, c.UseCredentials(store)); err != nil {
				t.Fatal(err)
			}
			c.Rehearsal.DutyEvery = 50 * time.Millisecond
			tune(c)
		})
		o.Start(m.ID)
	}
	w := renewing(t, o, "window")
	w.Until("all are registered and the office's key is in the log", func(s *office.State) bool {
		return len(s.Machines.Machines) == n+1 && len(joining.SealedTo(s.Machines.SealedKey())) == n
	})
	return w
}

// renewing opens a client on a machine without a member.
func renewing(t *testing.T, o *clustertest.Office, machine string) *clustertest.Window {
	identity := o.Identity(machine)
	store, err := cluster.LoadRenewed(identity, o.Dir(machine), false)
	if err != nil {
		t.Fatal(err)
	}
	r := &cluster.Renewal{CredentialStore: store, Identity: identity, Log: slog.New(slog.DiscardHandler)}
	ctx, cancel := context.WithCancel(t.Context())
	var done sync.WaitGroup
	done.Go(func() { r.Run(ctx) })
	t.Cleanup(func() { cancel(); done.Wait() })
	return clustertest.Watch(t, cluster.ClientConfig{Identity: identity, Members: o.Members, News: r.News, Contact: r.Contact})
}

func confirmRecoveryKey(t *testing.T, w *clustertest.Window) {
	//lint:ignore SA1019 stored keys and older members use X25519
	key, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	w.Must(machines.ConfirmRecoveryKey{Recovery: key.Recipient().String()})
}

// changeWithRecoveryKey gives the office a recovery key and has m1 change the authority.
func changeWithRecoveryKey(t *testing.T, o *clustertest.Office, w *clustertest.Window) (err error) {
	confirmRecoveryKey(t, w)
	until(t, "m1 knows the recovery key", func() bool {
		err = o.Running("m1").ChangeAuthority(t.Context())
		return !isRefusal(err, cluster.NoRecoveryKey)
	})
	return err
}

func isRefusal(err error, code string) bool {
	refused, ok := errors.AsType[*cluster.RefusedError](err)
	return ok && refused.Code == code
}

// hasRenewed reports whether a member would start with a renewed certificate.
func hasRenewed(o *clustertest.Office, id string) bool {
	return o.Config(id).Identity.Self().Serial != o.Identity(id).Self().Serial
}

func TestKeyFilesFollowAChangeOfAuthority(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, w := fromKeyFiles(t, 3, func(*member.Config) {})
		old := w.State().Machines.Authorities[0].Certificate
		o.Stop("m3")
		if err := changeWithRecoveryKey(t, o, w); err != nil {
			t.Fatal(err)
		}
		until(t, "the running members renew", func() bool { return hasRenewed(o, "m1") && hasRenewed(o, "m2") })
		o.Window().UntilContact("a window that knows only office.pem connects", isCurrent)

		o.Start("m3")
		w.Until("the old authority is dropped", func(s *office.State) bool {
			a := s.Machines.Authorities
			return len(a) == 1 && !bytes.Equal(a[0].Certificate, old)
		})
		until(t, "the original certificate is rejected", func() bool {
			_, err := cluster.Ask(t.Context(), o.Identity("window"), o.Members[0])
			return err != nil
		})
		until(t, "m3 has stored its certificate", func() bool { return hasRenewed(o, "m3") })
		for _, m := range o.Members {
			o.Stop(m.ID)
		}
		for _, m := range o.Members {
			o.Start(m.ID)
		}
		renewing(t, o, "window").UntilContact("the office works after a restart", isCurrent)
	})
}

func TestKeyFilesAreRenewedBeforeTheyExpire(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		clock := time.Now
		o, _ := fromKeyFiles(t, 1, func(c *member.Config) { c.Clock, c.Identity.Clock = clock, clock })
		o.Stop("m1")
		if hasRenewed(o, "m1") {
			t.Error("a new certificate was renewed")
		}
		clock = func() time.Time { return time.Now().AddDate(8, 6, 0) }
		o.Start("m1")
		until(t, "m1 renews", func() bool { return hasRenewed(o, "m1") })
	})
}

func TestKeyFilesChangeTheirAuthorityDuringAnUpgrade(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, w := fromKeyFiles(t, 2, func(c *member.Config) { c.Version = "version of " + c.ID })
		if err := changeWithRecoveryKey(t, o, w); err != nil {
			t.Fatal(err)
		}
		until(t, "both renew", func() bool { return hasRenewed(o, "m1") && hasRenewed(o, "m2") })
	})
}

// The manager does what the warning says, a month before office.pem ends.
func TestAnOfficeThatChangesItsKeysOutlivesItsKeyFiles(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := clustertest.Prepare(t, 1, officetest.Plan())
		end := o.Identity("m1").Proof().Roots[0].NotAfter
		time.Sleep(time.Until(end.AddDate(0, -1, 0)))
		w := startWithKeyFiles(t, o, func(*member.Config) {})
		until(t, "m1 renews", func() bool { return hasRenewed(o, "m1") })
		awaitHealth(t, w, "the new certificate ends with office.pem", func(h cluster.Health) bool { return h.Machines[0].CertEnds.Time().Equal(end) })
		confirmRecoveryKey(t, w)
		w.Must(machines.ChangeSecrets{})
		w.Until("only the new authority is left", func(s *office.State) bool {
			return s.Machines.Exposure.Count > 0 && !s.Machines.IsExposed(s.Machines.Authorities[0])
		})
		o.Stop("m1")

		later := func() time.Time { return time.Now().AddDate(30, 0, 0) }
		tuned := o.Tuned("m1")
		o.Tune("m1", func(c *member.Config) { tuned(c); c.Clock, c.Identity.Clock = later, later })
		o.Start("m1")
		window := o.Identity("window")
		if _, err := cluster.LoadRenewed(window, o.Dir("window"), false); err != nil {
			t.Fatal(err)
		}
		window.Clock = later
		until(t, "the window is answered thirty years later", func() bool {
			_, err := cluster.Ask(t.Context(), window, o.Members[0])
			return err == nil
		})
	})
}
