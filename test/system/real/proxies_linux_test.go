package real

import (
	"encoding/json"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"okienko/apps/web/abuse"
	"okienko/internal/status/remote"
	"okienko/office"
	"okienko/office/booking"
	"okienko/test/kit/label"
	"okienko/test/kit/onlineoffice"
	"okienko/test/kit/suite"
)

func TestProxiesNginx(t *testing.T) {
	suite.Real(t, "nginx")
	tryProxy(t, startNginx)
}

func TestProxiesCaddy(t *testing.T) {
	suite.Real(t, "Caddy")
	tryProxy(t, startCaddy)
}

const bookingPath = "/book/" + onlineoffice.Service

func tryProxy(t *testing.T, startProxy func(*testing.T) proxy) {
	s := startSite(t, startProxy)
	ticket := s.issue()
	s.passesTheChecklist()
	s.tellsOfACall(ticket)
	appointment := s.books()
	s.limitsEachVisitorApart()
	s.leadsToHTTPS(ticket)
	s.logsNoVisitor(ticket, appointment)
}

func (s *site) passesTheChecklist() {
	var echo remote.Echo
	p := s.visitor(2).open("/echo").shows("proof")
	check(s.t, json.Unmarshal([]byte(p.text), &echo))
	// A browser gives one site only six connections of HTTP/1.1, and each live page would keep one.
	if echo.Host != siteName || echo.Unnamed || p.ProtoMajor != 2 {
		s.t.Errorf("the program has got %+v over %s, want the name, the visitor and HTTP/2", echo, p.Proto)
	}
}

// tellsOfACall follows a call on the ticket's page, the front page and a board.
func (s *site) tellsOfACall(ticket string) {
	v := s.visitor(3)
	board := func(seen string) (answer struct{ Seen, HTML string }) {
		check(s.t, json.Unmarshal([]byte(v.open("/tv/main/next?seen="+seen).shows("seen").text), &answer))
		return answer
	}
	v.open("/tv/main").shows("board.js")
	onTicket, onFront, shown := v.follow(ticket+"/events"), v.follow("/events"), board("")
	// A proxy that buffers would keep these first events.
	if event := onTicket(); !strings.Contains(event, "B001") || strings.Contains(event, `"call"`) {
		s.t.Errorf("before the call the ticket's page hears %s", event)
	}
	before := onFront()
	s.callNext()
	until(s.t, "the ticket's page hears the call", func() bool { return strings.Contains(onTicket(), `"call"`) })
	until(s.t, "the front page changes", func() bool { event := onFront(); return strings.Contains(event, `"parts"`) && event != before })
	until(s.t, "the board shows the call", func() bool { shown = board(shown.Seen); return strings.Contains(shown.HTML, "B001") })
}

// books returns the path of the appointment's page.
func (s *site) books() string {
	p := s.visitor(4).open(bookingPath).submit().shows(label.In("en", "book.contact_heading")).submit()
	p.shows(label.In("en", "book.booked_heading"))
	s.Staff.Until("it is booked", func(s *office.State) bool {
		return len(s.Bookings.Bookings) == 1 && s.Bookings.Bookings[0].Phase == booking.Booked
	})
	p.by.open(p.Request.URL.Path + "/visit.ics").shows("BEGIN:VEVENT")
	return p.Request.URL.Path
}

func (s *site) limitsEachVisitorApart() {
	busy := s.visitor(5)
	for range abuse.PerAddressUnproved { // each is booked, since the next choice would replace an unfinished one
		busy.open(bookingPath).submit().submit().shows(label.In("en", "book.booked_heading"))
	}
	for _, claimed := range []string{"", visitorsNetwork + "99"} {
		if claimed != "" {
			busy.header.Set("X-Forwarded-For", claimed)
		}
		if p := busy.open(bookingPath).submit(); p.StatusCode != http.StatusTooManyRequests {
			s.t.Errorf("a place past the limit, with X-Forwarded-For %q, gives %s, want 429", claimed, p.Status)
		}
	}
	s.visitor(6).open(bookingPath).submit().shows(label.In("en", "book.contact_heading"))
}

// leadsToHTTPS is for whoever types the address from a ticket.
func (s *site) leadsToHTTPS(ticket string) {
	if p := s.visitor(7).open("http://" + siteName + ticket); p.Request.URL.String() != siteAddress+ticket || p.StatusCode != http.StatusOK {
		s.t.Errorf("plain HTTP ends at %s with %s, want the same page over HTTPS", p.Request.URL, p.Status)
	}
}

// logsNoVisitor also makes the errors that a proxy likes to log.
func (s *site) logsNoVisitor(secretPages ...string) {
	s.visitor(8).follow(secretPages[0] + "/events")()

	s.web.stop()
	for _, path := range secretPages {
		if p := s.visitor(8).open(path); p.StatusCode != http.StatusBadGateway {
			s.t.Errorf("without the program a page gives %s, want 502", p.Status)
		}
	}

	s.startWeb()
	s.visitor(8).open(secretPages[1]).shows(label.In("en", "book.booked_heading"))
	s.proxy.stop()

	logs := []string{s.proxy.output, s.web.output}
	if s.logs != "" {
		files, err := filepath.Glob(s.logs + "/*")
		check(s.t, err)
		logs = append(logs, files...)
	}
	for _, file := range logs {
		for line := range strings.Lines(read(s.t, file)) {
			for _, secret := range append(secretPages, visitorsNetwork) {
				if strings.Contains(line, secret) {
					s.t.Errorf("%s has %s in %s", file, secret, line)
				}
			}
		}
	}
}
