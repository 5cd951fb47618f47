package publicview

import (
	"context"
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/member/internal/service/servicetest"
	"okienko/cluster/member/internal/summary"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
)

var (
	web = service.Asker{Machine: "www", Role: machines.Web}
	ola = booking.Token("ola").ID()
)

// member is a fake with a log that counts its entries, and with keys that can be away.
type member struct {
	*servicetest.Host
	keysAway bool

	mu    sync.Mutex // guards what follows
	index uint64
	bell  chan struct{}
}

// start runs the service in an open office where Ola has booked.
func start(t *testing.T) *member {
	t.Helper()
	script := officetest.NewScript()
	if _, err := script.Run("people work here\nidentity cards can be booked\nat 9:00\nola books 9:00 tomorrow by telephone"); err != nil {
		t.Fatal(err)
	}
	summaries, err := summary.Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { summaries.Close() })
	m := &member{Host: servicetest.NewOffice(script.State).Member("boss"), index: 1, bell: make(chan struct{})}
	m.Run(t, New(m, Config{
		DayKeepers: func() []string { return nil },
		Summaries:  summaries,
		Applied:    func() uint64 { m.mu.Lock(); defer m.mu.Unlock(); return m.index },
		Changed:    func() <-chan struct{} { m.mu.Lock(); defer m.mu.Unlock(); return m.bell },
		LacksKey:   func(string) bool { return m.keysAway },
		CanSeal:    func(context.Context) bool { return !m.keysAway },
	}))
	return m
}

func (m *member) apply(t *testing.T, c office.Command) {
	t.Helper()
	if answer, err := m.Submit(t.Context(), c); err != nil || answer.Refusal != nil {
		t.Errorf("%s: got %v, %v; want none", c.Kind(), answer.Refusal, err)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	close(m.bell)
	m.index, m.bell = m.index+1, make(chan struct{})
}

func (m *member) view(t *testing.T, known cluster.Public) (told cluster.Public) {
	t.Helper()
	if err := m.Answer(t.Context(), web, cluster.AboutPublic, cluster.PublicQuestion{PublicVersion: known.Version}, &told); err != nil {
		t.Fatal(err)
	}
	return told
}

func TestAMemberThatIsCutOffTellsOnlyWhoAsksForTheLastKnown(t *testing.T) {
	m := start(t)
	for _, q := range []struct {
		about     string
		asked     any
		lastKnown bool
	}{
		{cluster.AboutPublic, cluster.PublicQuestion{}, false},
		{cluster.AboutPublic, cluster.PublicQuestion{LastKnown: true}, true},
		{cluster.AboutFreeTimes, booking.Search{Service: "id-card"}, false},
		{cluster.AboutBooking, ola, false},
		{cluster.AboutBooking, cluster.BookingQuestion{Booking: ola, LastKnown: true}, true},
	} {
		for _, cutOff := range []bool{false, true} {
			m.CutOff.Store(cutOff)
			var want error
			if cutOff && !q.lastKnown {
				want = service.ErrRetry
			}
			if err := m.Answer(t.Context(), web, q.about, q.asked, nil); !errors.Is(err, want) {
				t.Errorf("%+v, cut off %v: %v, want %v", q, cutOff, err, want)
			}
		}
	}
}

func TestATicketWakesTheAskerAndGetsAForecast(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := start(t)
		told := m.view(t, cluster.Public{})
		for told.Live != nil { // until nothing changes
			told = m.view(t, told)
		}
		began := time.Now()
		time.AfterFunc(time.Millisecond, func() {
			m.apply(t, queue.IssueTicket{
				Ticket: "0123456789abcdef0123456789abcdef", Service: "id-card", Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl", Place: "kiosk",
			})
		})
		told = m.view(t, told)
		if told.Setup != nil || told.Live == nil || len(told.Live.Tickets) != 1 || time.Since(began) >= cluster.PublicPoll {
			t.Fatalf("after %v: %+v, %+v", time.Since(began), told.Setup, told.Live)
		}
		m.Read(func(s *office.State) { s.Queue.Tickets[0].Told = nil }) // so that only a forecast can tell its wait
		m.apply(t, queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
		for !told.Live.Tickets[0].Wait.Known {
			told = m.view(t, told)
			if told.Live == nil {
				t.Fatal("the ticket gets no forecast")
			}
		}
	})
}

func TestAnEntryIsPublishedAtOnce(t *testing.T) {
	m := start(t)
	told := m.view(t, cluster.Public{})
	date := told.Live.Today.Counted.Date.AddDays(2)
	m.Read(func(s *office.State) {
		s.Queue.Plan.Calendar = []plan.CalendarEntry{{ID: "off", What: plan.Closed, Who: plan.Subjects{Office: true}, When: calendar.Between(date, date)}}
		s.Queue.Plan.CalendarVersion++
	})
	if got := m.view(t, cluster.Public{}).Setup.Office.Days.On(date).Entries(); len(got) != 1 {
		t.Errorf("the day has the entries %v, want the closure", got)
	}
}

func TestAResidentLearnsThatMailWaitsForAKey(t *testing.T) {
	m := start(t)
	for _, m.keysAway = range []bool{false, true} {
		var view booking.View
		if err := m.Answer(t.Context(), web, cluster.AboutBooking, ola, &view); err != nil || view.MailLate != m.keysAway {
			t.Errorf("keys away %v: %+v, %v", m.keysAway, view, err)
		}
	}
}

func TestTheTimesKeptForStaffAreNotPublic(t *testing.T) {
	asked := booking.Search{Service: "id-card", ByStaff: booking.ByStaff}
	if err := start(t).Answer(t.Context(), web, cluster.AboutFreeTimes, asked, nil); !errors.Is(err, service.ErrWrongRequest) {
		t.Errorf("got %v, want %v", err, service.ErrWrongRequest)
	}
}
