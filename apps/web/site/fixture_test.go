package site

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"html"
	"io"
	"log/slog"
	"net/http"
	"net/netip"
	"net/url"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"okienko/cluster/clustertest"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

// The package's tests have two fixtures. A stage, in this file, is a small open office whose site
// is served over HTTP, for tickets, boards and streams. A town, in booking_resident_test.go, is the
// example office, for booking and the calendar.

// stageTimeout limits each wait. It is long because tests share the processor.
const stageTimeout = time.Minute

// stage is an open office with real members, and its site behind a trusted proxy.
type stage struct {
	t      testing.TB
	office *clustertest.Office
	staff  *clustertest.Window
	site   *Site
	url    string
	client *http.Client
	log    lockedBuffer
	stop   context.CancelFunc // ends Run
}

type lockedBuffer struct {
	mu sync.Mutex
	bytes.Buffer
}

func (b *lockedBuffer) Write(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.Buffer.Write(p)
}

func (b *lockedBuffer) String() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.Buffer.String()
}

func stagePlan(changes ...func(*plan.Plan)) plan.Plan {
	return officetest.Plan(append(changes, func(p *plan.Plan) {
		p.Services[0].Bring = []plan.Names{{PL: "Zdjęcie <b>3×4</b>", EN: "A photograph <b>3×4</b>"}}
		p.Desks[0].Floor = plan.Names{PL: "I piętro", EN: "first floor"}
	})...)
}

func newStage(t testing.TB, members int, p plan.Plan, tune ...func(*Site)) *stage {
	s := &stage{t: t, office: clustertest.New(t, members, p)}
	s.staff = s.office.Window()
	s.staff.OpenDay()
	s.site = New(Config{
		Client: s.office.Web().Client, Log: slog.New(slog.NewTextHandler(&s.log, nil)),
		TrustedProxies: []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")},
	})
	s.site.times.settle = 10 * time.Millisecond
	for _, f := range tune {
		f(s.site)
	}
	server := virtual.Serve(t, s.site)
	s.url, s.client = server.URL, server.Client()
	var ctx context.Context
	ctx, s.stop = context.WithCancel(context.Background())
	go s.site.Run(ctx)
	t.Cleanup(s.stop)
	s.until("the site knows the open day", func() bool { return s.site.Ready() && s.site.latest.Load().live.Day.Open })
	return s
}

func (s *stage) until(what string, ok func() bool) {
	s.t.Helper()
	for deadline := time.Now().Add(stageTimeout); !ok(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(deadline) {
			s.t.Fatalf("it never happened that %s", what)
		}
	}
}

// issue takes a ticket in English, and returns it with the path of its page once the site has it.
func (s *stage) issue() (queue.TicketID, string) {
	s.t.Helper()
	c := clustertest.Issue()
	c.Lang = "en"
	s.staff.Must(c)
	path := "/t/" + queue.StatusCode(c.Ticket)
	s.until("the ticket has a page", func() bool { return s.get(path).StatusCode == http.StatusOK })
	return c.Ticket, path
}

// served is a response with its text.
type served struct {
	*http.Response
	t    testing.TB
	body string
}

// request makes a request. Headers are given as name and value pairs.
func (s *stage) request(method, path, form string, headers ...string) *http.Response {
	s.t.Helper()
	r, err := http.NewRequest(method, s.url+path, strings.NewReader(form))
	if err != nil {
		s.t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	response, err := s.client.Do(r)
	if err != nil {
		s.t.Fatal(err)
	}
	return response
}

func (s *stage) read(response *http.Response) served {
	s.t.Helper()
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		s.t.Fatal(err)
	}
	return served{response, s.t, string(body)}
}

func (s *stage) get(path string, headers ...string) served {
	s.t.Helper()
	return s.read(s.request(http.MethodGet, path, "", headers...))
}

func (s *stage) do(path, what string, headers ...string) served {
	s.t.Helper()
	return s.read(s.request(http.MethodPost, path, url.Values{"do": {what}}.Encode(), headers...))
}

// shows waits until a page has a text.
func (s *stage) shows(path, text string) served {
	s.t.Helper()
	for deadline := time.Now().Add(stageTimeout); ; time.Sleep(5 * time.Millisecond) {
		if p := s.get(path); p.has(text) {
			return p
		} else if time.Now().After(deadline) {
			s.t.Fatalf("%q never came:\n%s", text, p.body)
		}
	}
}

var languageMark = regexp.MustCompile(`</?bdi[^>]*>`)

// has reports whether the page contains text. It treats non-breaking spaces as ordinary ones, and
// ignores the elements that mark languages.
func (p served) has(text string) bool {
	return strings.Contains(unbroken(html.UnescapeString(languageMark.ReplaceAllString(p.body, ""))), unbroken(text))
}

// is checks the response's status, and that it has all the texts.
func (p served) is(status int, texts ...string) served {
	p.t.Helper()
	if p.StatusCode != status {
		p.t.Errorf("%s: status %d, want %d", p.Request.URL, p.StatusCode, status)
	}
	for _, text := range texts {
		if !p.has(text) {
			p.t.Errorf("%s lacks %q:\n%s", p.Request.URL, text, p.body)
		}
	}
	return p
}

// lacks checks that the page has none of the texts.
func (p served) lacks(texts ...string) {
	p.t.Helper()
	for _, text := range texts {
		if p.has(text) {
			p.t.Errorf("%s has %q:\n%s", p.Request.URL, text, p.body)
		}
	}
}

// listener reads a page's stream.
type listener struct {
	*http.Response
	t     testing.TB
	lines *bufio.Reader
}

func (s *stage) listen(path string, headers ...string) listener {
	s.t.Helper()
	response := s.request(http.MethodGet, path, "", headers...)
	s.t.Cleanup(func() { response.Body.Close() })
	return listener{response, s.t, bufio.NewReader(response.Body)}
}

func (l listener) next() (u update, err error) {
	line, err := l.lines.ReadBytes('\n')
	if err == nil {
		_, err = l.lines.Discard(1)
	}
	if err == nil {
		err = json.Unmarshal(bytes.TrimPrefix(line, []byte("data: ")), &u)
	}
	return u, err
}

func (l listener) until(what string, ok func(update) bool) update {
	l.t.Helper()
	defer time.AfterFunc(stageTimeout, func() { l.Body.Close() }).Stop()
	for {
		u, err := l.next()
		if err != nil {
			l.t.Fatalf("the stream never told that %s: %v", what, err)
		}
		if ok(u) {
			return u
		}
	}
}

// tells waits for an event in which a part has a text.
func (l listener) tells(part, text string) update {
	l.t.Helper()
	return l.until(text, func(u update) bool { return strings.Contains(unbroken(u.Parts[part]), unbroken(text)) })
}
