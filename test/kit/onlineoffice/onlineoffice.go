// Package onlineoffice runs the example office for tests of the booking pages: real members, a mail
// server, and a clock that starts on Monday, 23 November 2026, at 10:00 and can be put forward.
package onlineoffice

import (
	"crypto/rand"
	"net/url"
	"path"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"
	_ "time/tzdata" // a bare system has none

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/examples/lesznowola"
	"okienko/internal/machine/config"
	"okienko/internal/mail/mailtest"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Service can be booked every quarter of an hour on working days, one at a time. Its offer is the
// plan's first.
const Service = "identity-card"

var warsaw, _ = time.LoadLocation("Europe/Warsaw")

// At reads a time in November 2026, such as "24 09:15".
func At(text string) queue.Moment {
	t, err := time.ParseInLocation("2006-01-02 15:04", "2026-11-"+text, warsaw)
	if err != nil {
		panic(err)
	}
	return queue.At(t)
}

// Office is a running office in which anybody may do everything.
type Office struct {
	*clustertest.Office
	Staff *clustertest.Window
	Mail  *mailtest.Server // nil before SendMail

	Outside *mailtest.Web // stands in for SMSAPI

	clockOffset atomic.Int64 // how far the office's clock is ahead of the real one, as a time.Duration
}

// Start starts the office with changes to its plan, and waits for its day to open.
func Start(t testing.TB, members int, changes ...func(*plan.Plan)) *Office {
	t.Helper()
	p, err := config.ReadOfficeText("office.yaml", lesznowola.Office)
	if err != nil {
		t.Fatal(err)
	}

	p.People = nil
	for _, change := range changes {
		change(&p)
	}

	o := &Office{Office: clustertest.Prepare(t, members, p), Outside: mailtest.StartWeb(t)}
	o.clockOffset.Store(int64(time.Until(At("23 10:00").Time())))

	for _, m := range o.Members {
		o.Tune(m.ID, func(c *member.Config) {
			c.Clock = o.now
			c.Rehearsal = member.Rehearsal{OwnTime: true, DutyEvery: 50 * time.Millisecond, Messages: o.Outside}
			if members > 1 { // so that a busy machine keeps its leader
				c.Raft.Heartbeat, c.Raft.Election, c.Raft.Lease = time.Second, time.Second, time.Second
			}
		})
		o.Start(m.ID)
	}

	o.Staff = o.Window()
	o.Staff.Until("appointments can be booked", func(s *office.State) bool {
		return s.Queue.Day.Open && s.Bookings.Zone.Name != "" && s.Queue.AtLevel(feature.FamilyBookings)
	})
	return o
}

func (o *Office) now() time.Time { return time.Now().Add(time.Duration(o.clockOffset.Load())) }

// Advance puts the clock forward, and waits until a client has heard of it. Its commands would
// otherwise carry a deadline that is already over.
func (o *Office) Advance(d time.Duration, client interface{ Now() queue.Moment }) {
	o.T.Helper()
	then := client.Now().Add(d - time.Minute)
	o.clockOffset.Add(int64(d))
	o.Until("the client knows the time", func() bool { return client.Now() >= then })
}

// Until waits until ok returns true.
func (o *Office) Until(what string, ok func() bool) {
	o.T.Helper()
	for deadline := time.Now().Add(time.Minute); !ok(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			o.T.Fatalf("timed out waiting until %s", what)
		}
	}
}

// Change adopts a changed plan.
func (o *Office) Change(change func(*plan.Plan)) {
	o.T.Helper()
	p := o.Staff.State().Queue.Plan
	p.Revision++
	change(&p)
	o.Staff.Must(queue.AdoptPlan{Plan: p})
	o.Staff.Until("the plan is adopted", func(s *office.State) bool { return s.Queue.Plan.Revision == p.Revision })
}

// SendMail gives the office a mail server.
func (o *Office) SendMail() {
	o.T.Helper()
	o.Mail = mailtest.Start(o.T)
	check, err := o.Staff.CheckMailServer(o.T.Context(), cluster.MailSetup{Server: o.Mail.Settings(), Password: mailtest.Password})
	if err != nil || check.Problem != "" {
		o.T.Fatalf("the mail server is refused: %v, %+v", err, check)
	}
	o.Staff.Must(booking.SetMailServer{Server: check.Server})
}

// SendSMS gives the office an account at SMSAPI, which sends one test message.
func (o *Office) SendSMS(daily int) {
	o.T.Helper()
	o.Staff.Until("the level has risen", func(s *office.State) bool { return s.Machines.Level >= feature.SMS })
	setup := cluster.SMSSetup{Account: booking.SMSAccount{Country: "48", Daily: daily}, Token: mailtest.SMSToken, TestTo: "500600700"}
	check, err := o.Staff.CheckSMSAccount(o.T.Context(), setup)
	if err != nil || check.Problem != "" {
		o.T.Fatalf("the account is refused: %v, %+v", err, check)
	}
	o.Staff.Must(booking.SetSMSAccount{Account: check.Account})
}

// ConfirmPath waits for the mail that asks to confirm a booking's address, and returns the path of
// its link.
func (o *Office) ConfirmPath(token booking.Token) (found string) {
	o.T.Helper()
	o.Until("the mail to confirm came", func() bool {
		b, _ := o.Staff.State().Bookings.Booking(token.ID())
		for _, m := range o.Mail.Received() {
			if link := PathIn(m, "/confirm/"); booking.Digest(path.Base(link)) == b.Contact.Proof {
				found = link
			}
		}
		return found != ""
	})
	return found
}

// MailTo waits for a mail to an address that has a text, and returns the first such mail.
func (o *Office) MailTo(address, text string) (found mailtest.Mail) {
	o.T.Helper()
	o.Until("a mail to "+address+" has "+text, func() bool {
		received := o.Mail.Received()
		i := slices.IndexFunc(received, func(m mailtest.Mail) bool { return m.To == address && strings.Contains(m.Text, text) })
		if i >= 0 {
			found = received[i]
		}
		return i >= 0
	})
	return found
}

// PathIn returns the path of a mail's first link that contains part, or "".
func PathIn(m mailtest.Mail, part string) string {
	for _, link := range m.Links() {
		if u, err := url.Parse(link); err == nil && strings.Contains(u.Path, part) {
			return u.Path
		}
	}
	return ""
}

// Book has staff book a time, and returns the booking's token.
func (o *Office) Book(at queue.Moment) booking.Token {
	o.T.Helper()
	token := booking.Token(rand.Text())
	o.Staff.Must(booking.BookByStaff{Booking: token.ID(), Service: Service, At: at, Lang: "pl"})
	o.Staff.Until("it is booked", func(s *office.State) bool {
		_, known := s.Bookings.Booking(token.ID())
		return known
	})
	return token
}

// Arrive checks a booking in, and returns its ticket.
func (o *Office) Arrive(token booking.Token) queue.TicketID {
	o.T.Helper()
	b, _ := o.Staff.State().Bookings.Booking(token.ID())
	ticket := clustertest.NewTicket()
	o.Staff.Must(booking.Arrive{Code: b.Code, Ticket: ticket, Lang: "pl", Place: string(o.Plan.Kiosks[0].ID)})
	return ticket
}
