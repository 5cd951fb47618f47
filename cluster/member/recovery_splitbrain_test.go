package member_test

import (
	"crypto/tls"
	"testing"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/machines"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

func TestACopyFromBeforeAChangeOfSecretsIsToldOnBothSides(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := foundFormer(t)
		text := backedUp(t, o.w)
		o.w.Must(machines.ChangeSecrets{})
		o.w.Until("the old key is dropped", func(s *office.State) bool {
			return len(s.Machines.Authorities) == 1 && s.Machines.Authorities[0].Exposure > 0
		})
		until(t, "the member trusts only the new key", func() bool { return len(o.manager.Credentials().Authorities) == 1 })
		o.w.Must(clustertest.Issue())

		restored := o.startRestored(text, member.Restoring{Network: unplugged{}})
		identity, creds := restored.Joined()
		w := clustertest.Watch(t, cluster.ClientConfig{Identity: withKnownIncarnation(t, identity, restored), Members: cluster.MembersOf(creds)})
		o.w.UntilContact("the office tells of the copy", func(c feed.Contact) bool {
			return c.Twice.Here.Ticket == "A001" && c.Twice.There.Name == "fresh"
		})
		w.UntilContact("the copy tells of the office", func(c feed.Contact) bool { return c.Twice.There.Ticket == "A001" && c.Twice.There.Used })
		o.w.Must(clustertest.Issue())
	})
}

func TestAnotherOfficeIsNoSideOfThisOne(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		own, other := foundFormer(t), foundFormer(t)
		stranger := identityOf(t, other.manager)
		shown := stranger.Proof().Pair
		for _, o := range []*formerOffice{other, own} { // the certificates of authorities are public
			for _, a := range o.w.State().Machines.Authorities {
				shown.Certificate = append(shown.Certificate, a.Certificate)
			}
		}
		config := stranger.SidesConfig(shown)
		config.VerifyConnection = nil
		raw, err := stranger.Via().Dial(t.Context(), own.manager.Address)
		if err != nil {
			t.Fatal(err)
		}
		defer raw.Close()
		if side, _, err := cluster.ExchangeSides(tls.Client(raw, config), cluster.Side{}); err == nil {
			t.Errorf("a machine of another office was told %+v, want a refusal", side)
		}
	})
}
