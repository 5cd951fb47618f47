package member_test

import (
	"bytes"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"testing"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/queue"
	"okienko/office/wire"
	"okienko/test/kit/virtual"
)

// withWeb starts an office with an open day, and waits until its web program is registered.
func withWeb(t *testing.T, members int) (o *clustertest.Office, w, web *clustertest.Window) {
	t.Helper()
	o = clustertest.New(t, members, officetest.Plan())
	w, web = o.Window(), o.Web("m1")
	w.OpenDay()
	w.Until(registered("web"))
	return o, w, web
}

// connectWeb opens a bare connection with the web program's certificate.
func connectWeb(t *testing.T, o *clustertest.Office, after uint64) *cluster.Connection {
	t.Helper()
	c, err := cluster.Dial(t.Context(), o.Identity("web"), o.Members[0])
	if err == nil {
		t.Cleanup(c.Close)
		err = c.Send(cluster.FollowFrame(after, cluster.Process{}))
	}
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// submitAs sends envelopes on a connection, and returns all frames up to the last one's result.
func submitAs(t *testing.T, c *cluster.Connection, all ...office.Envelope) (frames []cluster.Frame) {
	t.Helper()
	for i, e := range all {
		body, err := wire.EncodeEnvelope(e)
		if err == nil {
			err = c.Send(cluster.Frame{Kind: cluster.FrameSubmit, Number: uint64(i), Body: body})
		}
		if err != nil {
			t.Fatal(err)
		}
	}

	for open := len(all); open > 0; {
		f, err := c.Receive(false)
		if err != nil {
			t.Fatal(err)
		}
		frames = append(frames, f)
		if f.Kind == cluster.FrameAnswer || f.Kind == cluster.FrameRetry || f.Kind == cluster.FrameRejected {
			open--
		}
	}
	return frames
}

// framesOf counts the frames of one kind.
func framesOf(frames []cluster.Frame, kind cluster.FrameKind) (n int) {
	for _, f := range frames {
		if f.Kind == kind {
			n++
		}
	}
	return n
}

func postponing(client string, seq int) office.Envelope {
	return office.Envelope{Client: client, Seq: uint64(seq), Command: queue.Postpone{Ticket: clustertest.NewTicket()}}
}

func TestTheWebProgramGetsNoLog(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, w, _ := withWeb(t, 1)
		w.Until("a secret is in the register", func(s *office.State) bool { return s.Machines.Machines[0].Recipient != "" })
		for i, after := range []uint64{0, 1, cluster.FollowNothing} {
			c := connectWeb(t, o, after)
			w.Must(clustertest.Issue())
			frames := submitAs(t, c, postponing("one", i+1))
			for _, f := range frames {
				if !slices.Contains([]cluster.FrameKind{cluster.FrameBeat, cluster.FrameOutline, cluster.FrameAnswer}, f.Kind) {
					t.Errorf("following %d, it gets a frame of kind %d", after, f.Kind)
				}
				for _, private := range []string{"window", "age1", "sealed", w.State().Machines.Machines[0].Key} {
					if bytes.Contains(f.Body, []byte(private)) {
						t.Errorf("it learns %q from %s", private, f.Body)
					}
				}
			}
			if framesOf(frames, cluster.FrameOutline) == 0 {
				t.Errorf("following %d, it gets no outline", after)
			}
		}
	})
}

func TestTheWebProgramAsksOnlyPublicQuestions(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, _, web := withWeb(t, 1)
		public := []string{
			cluster.AboutPublic, cluster.AboutFreeTimes, cluster.AboutBooking, cluster.AboutSealContact, cluster.AboutKeyHolders,
			cluster.AboutStatus, cluster.AboutResult, cluster.AboutCode, cluster.AboutPhoneCode, cluster.AboutOwnContact,
			cluster.AboutConfirmation, cluster.AboutNewAddress,
		}
		for _, about := range o.Running("m1").Topics() {
			err := web.Ask(t.Context(), about, 7, nil)
			if refusedWith(err, "not_allowed") == slices.Contains(public, about) {
				t.Errorf("about %s: %v", about, err)
			}
		}
		if err := web.Ask(t.Context(), cluster.AboutStatus, remote.Status{Program: "kiosk"}, nil); !refusedWith(err, string(queue.WrongRequest)) {
			t.Errorf("it reports as a kiosk: %v", err)
		}
	})
}

func TestTheWebProgramSendsOnlyItsCommands(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, _, _ := withWeb(t, 1)
		c := connectWeb(t, o, cluster.FollowNothing)
		for i, command := range office.Commands() {
			if office.May("web", machines.Web, command) {
				continue
			}
			frames := submitAs(t, c, office.Envelope{Origin: "m1", Own: true, Client: "one", Seq: uint64(i + 1), Command: command})
			if a, err := wire.DecodeAnswer(frames[len(frames)-1].Body); err != nil || a.Refusal == nil || a.Refusal.Code != office.NotAllowed {
				t.Errorf("%s: %+v, %v", command.Kind(), a, err)
			}
		}
	})
}

func TestTheWebProgramCannotReadAnotherClientsAnswers(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, w, _ := withWeb(t, 1)
		frames := submitAs(t, connectWeb(t, o, 0), postponing(w.Name(), 1)) // the number of OpenDay
		if a, err := wire.DecodeAnswer(frames[len(frames)-1].Body); err != nil || len(a.Events) > 0 || a.Refusal == nil {
			t.Errorf("it is told %+v, %v", a, err)
		}
	})
}

func TestTheWebProgramIsBounded(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, w, web := withWeb(t, 1)
		web.Close()
		c := connectWeb(t, o, 0)
		large := office.Envelope{Client: "one", Command: queue.Postpone{Ticket: queue.TicketID(strings.Repeat("a", 5000))}}
		if frames := submitAs(t, c, large, postponing(strings.Repeat("a", 33), 1)); framesOf(frames, cluster.FrameRejected) != 2 {
			t.Error("a large command or a long name is taken")
		}
		var names, flood []office.Envelope
		for i := range 100 {
			names = append(names, postponing(fmt.Sprint("client-", i), 1))
		}
		if n := framesOf(submitAs(t, c, names...), cluster.FrameRetry); n < 30 {
			t.Errorf("only %d of 100 new clients have to wait, want at least 30", n)
		}
		for i := range 1000 {
			flood = append(flood, postponing("client-0", i+2))
		}
		until(t, "a flood is slowed down", func() bool { return framesOf(submitAs(t, c, flood...), cluster.FrameRetry) > 0 })
		w.Must(clustertest.Issue())

		served := 1
		for range 20 {
			if _, err := connectWeb(t, o, 0).Receive(false); err == nil {
				served++
			}
		}
		if served > 16 {
			t.Errorf("%d connections are served, want at most 16", served)
		}
	})
}

// Not even a machine file that lists the web program's machine as a member makes it one.
func TestTheWebProgramIsNeverAMember(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := clustertest.Prepare(t, 1, officetest.Plan())
		o.Tune("m1", func(c *member.Config) {
			c.Bootstrap, c.Members = o.Members, append(slices.Clone(o.Members), cluster.Member{ID: "web", Address: o.Address("m1")})
		})
		o.Start("m1")
		w := o.Window()
		o.Web()
		w.Until(registered("web"))
		if m, _ := w.State().Machines.Machine("web"); m.Keeps {
			t.Error("it is registered as a member")
		}
		for _, protocol := range []string{cluster.ProtocolRaft, cluster.ProtocolBlob} {
			c, err := dialTLS(t, o, o.Identity("web").Dialling("m1", protocol))
			if err != nil {
				t.Fatal(err)
			}
			awaitClosed(t, protocol, c)
		}
		var fault *member.Fault
		if _, err := member.Open(member.Config{ID: "web", Identity: o.Identity("web")}); !errors.As(err, &fault) || fault.Trouble != feed.WrongSettings {
			t.Errorf("a member with its certificate starts: %v", err)
		}
	})
}

func TestNobodyTakesTheWebProgramForAMember(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		f, _ := clustertest.Found(t, officetest.Plan())
		w := f.Window()
		if _, err := w.Client.Invite(t.Context(), cluster.Wanted{Name: "pages", Role: machines.Web, Keeps: true}); err == nil {
			t.Error("it is invited to keep the log")
		}
		web := clustertest.Machine(t)
		creds := web.Join(w.Invite("pages", machines.Web, false).Text)
		chain, err := joining.Chain(creds.Certificate, creds.Authorities)
		if err != nil {
			t.Fatal(err)
		}
		posing := joining.Accepting(tls.Certificate{Certificate: chain, PrivateKey: web.Keys.Machine})
		posing.NextProtos = append(posing.NextProtos, cluster.ProtocolRaft)
		listener, err := virtual.NetworkOf(t).Listen(web.Address)
		if err != nil {
			t.Fatal(err)
		}
		defer listener.Close()
		go shakeHands(tls.NewListener(listener, posing))

		founder, _ := f.Joined()
		if _, err := founder.DialTLS(t.Context(), web.Address, creds.Machine, cluster.ProtocolRaft); err == nil || !strings.Contains(err.Error(), "web program") {
			t.Errorf("a member would send it the log: %v", err)
		}
		i, err := joining.ParseInvitation(w.Invite("desk", machines.Desk, false).Text)
		if err != nil {
			t.Fatal(err)
		}
		i.Addresses = []string{web.Address}
		if _, err := clustertest.Machine(t).Newcomer().ByInvitation(t.Context(), i); joining.CodeOf(err) != joining.OtherOffice {
			t.Errorf("a new machine would show it its invitation: %v", err)
		}
	})
}

// shakeHands completes the handshake of each connection, and closes it.
func shakeHands(l net.Listener) {
	for c, err := l.Accept(); err == nil; c, err = l.Accept() {
		_ = c.(*tls.Conn).Handshake()
		c.Close()
	}
}

func TestTheWebProgramOutlivesItsMemberAndARecovery(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, _ := startThree(t)
		w, web := o.Window("m3"), o.Web("m1")
		web.Until("it knows all members", func(s *office.State) bool { return len(cluster.MembersIn(&s.Machines)) == 3 })
		givesUp := func() {
			t.Helper()
			ticket := clustertest.Issue()
			w.Must(ticket)
			web.Must(queue.GiveUpOnline{Ticket: ticket.Ticket})
		}
		o.Drop("m1")
		givesUp()
		o.Drop("m2")
		web.UntilContact("the majority is away", isLost)
		o.Stop("m3")
		recoverOn(t, o, "m3")
		o.Start("m3")
		givesUp()
		w.Until(registered("web"))
		w.Must(machines.RevokeMachine{Machine: "web"})
		web.UntilContact("it was removed", isRemoved)
	})
}

func TestTheWebProgramFollowsAChangeOfAuthority(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, w := fromKeyFiles(t, 1, func(*member.Config) {})
		web := renewing(t, o, "web")
		w.Until(registered("web"))
		old := w.State().Machines.Authorities[0].Certificate
		if err := changeWithRecoveryKey(t, o, w); err != nil {
			t.Fatal(err)
		}
		web.Until("all have renewed, and the old authority is dropped", func(s *office.State) bool {
			a := s.Machines.Authorities
			return len(a) == 1 && !bytes.Equal(a[0].Certificate, old)
		})
	})
}
