package dailytasks

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/web/site"
	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/public"
	"okienko/office/queue"
)

// These benchmarks ask a real member over TLS. The member runs in this process, so its work counts.

// onOfficeTime returns a change of a member's configuration: its clock begins at the office's time.
func onOfficeTime(o *testOffice) func(*member.Config) {
	offset := time.Until(o.Now.Time())
	return func(cfg *member.Config) {
		cfg.Clock = func() time.Time { return time.Now().Add(offset) }
		cfg.Rehearsal.OwnTime = true
	}
}

// patient returns a context in which a question may take longer than a window would wait, so that a
// slow answer is measured too.
func patient(b *testing.B) context.Context {
	ctx, cancel := context.WithTimeout(b.Context(), 10*time.Minute)
	b.Cleanup(cancel)
	return ctx
}

// takesBookings reports whether a new member has opened the day, and is ready for appointments.
func takesBookings(s *office.State) bool {
	return s.Queue.Day.Open && s.Bookings.Zone.Name != "" && s.Queue.AtLevel(feature.Surnames)
}

// BenchmarkAppointments measures the questions about appointments. They share a member, since it
// takes long to book them all.
func BenchmarkAppointments(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		c := clustertest.Prepare(b, 1, *o.plan())
		c.Tune("m1", onOfficeTime(o))
		c.Start("m1")
		w := c.Window()
		w.Until("appointments can be booked", takesBookings)
		kowalskas := 0
		for n, command := range o.booked {
			if command.At < opening(today.AddDays(1)) { // the member's clock runs, and may pass today's times
				continue
			}
			if surname(n) == "Kowalska" {
				kowalskas++
			}

			var err error
			command.Contact, err = w.SealContact(b.Context(), booking.Contact{Name: surname(n), Token: booking.Token(fmt.Sprint("resident-", n))})
			if err != nil {
				b.Fatal(err)
			}
			w.Must(command)
		}

		b.Run("surname", func(b *testing.B) {
			measure(b, func() {
				if found, err := w.SearchContacts(patient(b), "Kowalska"); err != nil || len(found) != kowalskas {
					b.Fatalf("got %d appointments (%v), want %d", len(found), err, kowalskas)
				}
			})
		})

		pages := site.New(site.Config{Client: c.Web().Client})
		go pages.Run(b.Context())
		clustertest.Eventually(b, "the site is ready", pages.Ready)
		b.Run("web_one", func(b *testing.B) { measureTimes(b, pages, "/book/service-0") })
		b.Run("web_family", func(b *testing.B) { measureTimes(b, pages, "/book/service-0?people=4") })
		b.Run("web_four_services", func(b *testing.B) {
			measureTimes(b, pages, "/book/service-0?people=2&also=service-1.service-2.service-3")
		})
	})
}

// watchedSite is a website's client that reports each view that the site has finished with.
type watchedSite struct {
	*cluster.Client
	shown chan *public.Live
}

func (c watchedSite) Public(ctx context.Context, known cluster.Public) (cluster.Public, error) {
	select {
	case <-c.shown: // only the latest view matters
	default:
	}
	c.shown <- known.Live
	return c.Client.Public(ctx, known)
}

// awaitWait returns once the site shows the forecast for a ticket. Only a forecast has a likely wait.
func (c watchedSite) awaitWait(b *testing.B, id queue.TicketID) {
	key := public.KeyOf(id)
	hasWait := func(t public.Ticket) bool { return t.Key == key && t.Wait.Likely > 0 }
	for timeout := patient(b).Done(); ; {
		select {
		case live := <-c.shown:
			if live != nil && slices.ContainsFunc(live.Tickets, hasWait) {
				return
			}
		case <-timeout:
			b.Fatal("the site shows no wait for the ticket")
		}
	}
}

// BenchmarkTicketOnline issues a ticket, and ends when the website has its expected wait. It counts
// the work of the member and of the website.
func BenchmarkTicketOnline(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		c := clustertest.Prepare(b, 1, *o.plan())
		c.Tune("m1", onOfficeTime(o))
		c.Start("m1")
		w := c.Window()
		w.Until("the day is open", takesBookings)
		for _, command := range o.queued {
			w.Must(command)
		}

		client := watchedSite{c.Web().Client, make(chan *public.Live, 1)}
		go site.New(site.Config{Client: client}).Run(b.Context())
		issue := func() {
			ticket := kioskTicket(clustertest.NewTicket(), lastTicket(o).Service)
			w.Must(ticket)
			client.awaitWait(b, ticket.Ticket)
		}

		issue() // the first view also has the plan
		measure(b, issue)
	})
}

// measureTimes measures a page of free times.
func measureTimes(b *testing.B, pages http.Handler, path string) {
	outlastCache := func() { time.Sleep(1100 * time.Millisecond) } // the site reuses free times for a second
	measureAfter(b, outlastCache, func() {
		page := httptest.NewRecorder()
		pages.ServeHTTP(page, httptest.NewRequest(http.MethodGet, path, nil))
		if page.Code != http.StatusOK || !strings.Contains(page.Body.String(), `name="at"`) {
			b.Fatalf("got the status %d, want a page with times", page.Code)
		}
	})
}
