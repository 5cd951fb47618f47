package member

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"okienko/cluster/member/internal/service"
	"okienko/internal/mail"
	"okienko/internal/sys/clock"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/queue"
)

// The outbox's pauses, in checks (a second each).
const (
	turnEvery       = 10 // without progress, after which the next holder steps in
	firstReconnect  = 5
	latestReconnect = 600
)

// mailsPerCheck bounds the work on a long outbox that is stuck.
const mailsPerCheck = 100

// lostAfter is how long a mail waits for a key that only a computer which is off may have.
const lostAfter = 24 * time.Hour

// outbox is a member's memory between its rounds. Only sendMail uses it.
type outbox struct {
	server  booking.MailServer
	oldest  booking.Mail // of the due ones
	since   time.Time    // when it became that
	connect service.Backoff
	fetch   service.Backoff
}

// sendMail works the outbox. The claims in the log keep any mail from going out twice; taking turns
// only spares the server needless connections.
func (m *Member) sendMail(ctx context.Context) {
	every := m.cfg.Rehearsal.DutyEvery
	o := outbox{
		connect: service.Backoff{First: firstReconnect * every, Longest: latestReconnect * every},
		fetch:   service.Backoff{First: every, Longest: slowestFetch * every},
	}
	for ; m.holdsKeys() && ctx.Err() == nil; clock.Sleep(ctx, every) {
		if !m.current() {
			continue
		}
		due, server := m.dueMail()
		o.see(due, server)
		if len(due) > 0 && time.Since(o.since) >= time.Duration(m.mailTurn())*turnEvery*every {
			m.workOutbox(ctx, &o, due)
			clock.Sleep(ctx, time.Duration(len(due)/mailsPerCheck)*every)
		}
	}
}

// dueMail returns the mail to be sent: none while another machine is sending.
func (m *Member) dueMail() (due []booking.Mail, server booking.MailServer) {
	now := queue.At(m.officeTime())
	m.machine.withState(func(s *office.State) {
		server = s.Bookings.Server
		if !s.Bookings.OtherSending(m.cfg.ID, now) {
			due = s.Bookings.DueMail(now)
		}
	})
	return due, server
}

// see notes progress. New settings end the pause that the old ones caused.
func (o *outbox) see(due []booking.Mail, server booking.MailServer) {
	if passwordOwner(server) != passwordOwner(o.server) || server.From != o.server.From || server.Password.Key != o.server.Password.Key {
		o.connect.After(true)
	}
	o.server = server
	var oldest booking.Mail
	if len(due) > 0 {
		oldest = due[0]
	}
	if oldest != o.oldest {
		o.oldest, o.since = oldest, time.Now()
	}
}

// mailTurn returns how many holders come before this one: the leader, which is certainly on, and then by name.
func (m *Member) mailTurn() int {
	if m.leads() {
		return 0
	}
	holders := m.keyHolders()
	leader, _ := m.leader()
	turn := slices.Index(holders, m.cfg.ID)
	if slices.Index(holders, leader.ID) > turn {
		turn++
	}
	return turn
}

// workOutbox drops the mail that can never be sent, whether or not the server works, and sends the rest.
func (m *Member) workOutbox(ctx context.Context, o *outbox, due []booking.Mail) {
	var ready, keyless []booking.Mail
	for _, one := range due {
		switch l := m.letter(one); {
		case l.Stale():
			m.dropMail(ctx, one, "it is out of date")
		case m.lacksKey(l.Booking.Contact.Key):
			keyless = append(keyless, one)
		default:
			ready = append(ready, one)
		}
	}
	if len(ready) > 0 && o.connect.Over() {
		m.tryServer(ctx, o, ready)
	}
	if o.fetch.Over() {
		o.fetch.After(m.findKeys(ctx, keyless))
	}
}

func (m *Member) letter(of booking.Mail) (l mail.Letter) {
	now := queue.At(m.officeTime())
	m.machine.withState(func(s *office.State) { l = mail.LetterOf(of, &s.Bookings, &s.Queue.Plan, now) })
	return l
}

// findKeys fetches the keys of some mail, and drops that whose key is lost. It reports whether none is left waiting.
func (m *Member) findKeys(ctx context.Context, keyless []booking.Mail) (settled bool) {
	var names []string
	for _, one := range keyless {
		names = append(names, m.letter(one).Booking.Contact.Key)
	}
	allAnswered := m.fetchKeys(ctx, names)
	settled = true
	for i, one := range keyless {
		switch {
		case !m.lacksKey(names[i]):
		case allAnswered || m.officeTime().Sub(one.Due.Time()) > lostAfter:
			m.dropMail(ctx, one, "no computer has the key of its address")
		default:
			settled = false
		}
	}
	return settled
}

func (m *Member) dropMail(ctx context.Context, one booking.Mail, why string) {
	m.withClaim(ctx, one, func() (trouble booking.Trouble, again bool) {
		m.cfg.Log.Info("a mail is not sent", "mail", one.No, "kind", one.Kind, "why", why)
		return booking.MailDropped, false
	})
}

// withClaim calls send if this member gets the sole right to a mail, and then ends the claim.
func (m *Member) withClaim(ctx context.Context, one booking.Mail, send func() (trouble booking.Trouble, again bool)) (claimed bool) {
	if !m.claims.begin() {
		return false
	}
	defer m.claims.end()
	answer, err := m.submitAndApply(ctx, m.order(booking.ClaimMail{Mail: one.No}))
	if answer.Refusal != nil {
		return false
	}
	end := booking.EndMail{Mail: one.No, Again: true}
	if err == nil {
		end.Trouble, end.Again = send()
	}
	if m.level() < queue.WayBackLevel {
		end.Trouble = ""
	}
	_, _ = m.submitAndApply(ctx, m.order(end)) // otherwise the claim runs out
	return err == nil
}

// claims lets a member that shuts down finish the mail in hand, which would otherwise be doubtful.
type claims struct{ open, closing atomic.Bool }

func (c *claims) begin() bool {
	c.open.Store(true)
	if c.closing.Load() {
		c.end()
		return false
	}
	return true
}

func (c *claims) end() { c.open.Store(false) }

// close allows no more claims, and waits up to flightFor for an open one.
func (c *claims) close() {
	c.closing.Store(true)
	for began := time.Now(); c.open.Load() && time.Since(began) < flightFor; {
		time.Sleep(orderAgain)
	}
}
