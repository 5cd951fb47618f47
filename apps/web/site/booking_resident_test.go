package site

import (
	"fmt"
	"html"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"okienko/apps/web/abuse"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/onlineoffice"
)

// These helpers let a test book like a resident, as in
// w.resident().open(cardPath).pick(at).send().says(200, isBooked). Each step submits the page's
// real form and follows redirects. Times are written as "24 09:00", which is that day of November.

const cardPath = "/book/" + onlineoffice.Service

var novemberAt = onlineoffice.At

// town is the example office with its site.
type town struct {
	*onlineoffice.Office
	t         *testing.T
	site      *Site
	log       lockedBuffer
	residents atomic.Int32
}

func newTown(t *testing.T, members int, changes ...func(*plan.Plan)) *town {
	w := &town{Office: onlineoffice.Start(t, members, changes...), t: t}
	w.site = w.siteAt()
	return w
}

// siteAt starts a site that prefers the given members.
func (w *town) siteAt(members ...string) *Site {
	s := New(Config{Client: w.Web(members...).Client, Log: slog.New(slog.NewTextHandler(&w.log, nil)), Statement: Statement{Phone: "22 000 00 00"}})
	s.booker.waitTimeout = stageTimeout
	go s.Run(w.t.Context())
	w.Until("the site is ready", s.Ready)
	return s
}

func (w *town) pass(d time.Duration) { w.Advance(d, w.site.booker.office) }

func (w *town) withMail() *town {
	w.SendMail()
	w.Until("the site knows of mail", func() bool { return w.site.latest.Load().office.Mails })
	return w
}

// calendarIs waits until the calendar has exactly these bookings, such as "24 09:00 held".
func (w *town) calendarIs(want ...string) {
	w.t.Helper()
	w.Staff.Until(fmt.Sprint("the calendar is ", want), func(s *office.State) bool {
		var got []string
		for _, b := range s.Bookings.Bookings {
			got = append(got, fmt.Sprintf("%d %s %s", s.Bookings.Zone.Date(b.At).Day, s.Bookings.Zone.TimeOfDay(b.At), b.Phase))
		}
		return fmt.Sprint(got) == fmt.Sprint(want)
	})
}

// resident is a browser with an address of its own, in English.
type resident struct {
	t       *testing.T
	site    *Site
	address string
	proves  bool // it does the proof of work, as the script does
}

func (w *town) resident() *resident {
	n := w.residents.Add(1)
	return &resident{t: w.t, site: w.site, address: fmt.Sprintf("10.0.%d.%d:1", n>>8, n&255)}
}

// seen is a page in a resident's browser.
type seen struct {
	served
	by *resident
}

func (r *resident) open(path string) seen { return r.request(http.MethodGet, path, nil) }

// request follows redirects.
func (r *resident) request(method, path string, form url.Values) seen {
	path, _, _ = strings.Cut(path, "#")
	req, w := httptest.NewRequest(method, path, strings.NewReader(form.Encode())), httptest.NewRecorder()
	req.RemoteAddr = r.address
	req.Header.Set("Accept-Language", "en")
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	r.site.ServeHTTP(w, req)
	if strings.Contains(path, "@") || strings.Contains(path, "%40") || w.Header().Get("Set-Cookie") != "" {
		r.t.Errorf("%s has a mail address, or sets a cookie", path)
	}
	if w.Code == http.StatusSeeOther {
		return r.open(w.Header().Get("Location"))
	}
	response := w.Result()
	response.Request = req
	return seen{served{response, r.t, w.Body.String()}, r}
}

// says checks the page's status and texts, and returns the page for the next step.
func (p seen) says(status int, texts ...string) seen {
	p.t.Helper()
	p.is(status, texts...)
	return p
}

// These match a form with method="post", one of its hidden inputs, and the button of a time.
var (
	postedForm  = regexp.MustCompile(`(?s)<form[^>]* method="post" action="([^"]*)".*?</form>`)
	hiddenInput = regexp.MustCompile(`<input type="hidden" name="(\w+)" (?:value|data-challenge)="([^"]*)"`)
	offeredTime = regexp.MustCompile(`name="at" value="(\d+)"`)
)

// send sends the page's first form with its hidden fields, and others given as name and value pairs.
func (p seen) send(fields ...string) seen {
	p.t.Helper()
	form := postedForm.FindStringSubmatch(p.body)
	if form == nil {
		p.t.Errorf("%s has no form:\n%s", p.Request.URL, p.body)
		return p
	}
	values := url.Values{}
	for _, input := range hiddenInput.FindAllStringSubmatch(form[0], -1) {
		values.Set(input[1], html.UnescapeString(input[2]))
	}
	if values.Has("proof") && p.by.proves {
		values.Set("proof", abuse.Solve(values.Get("proof")))
	}
	for i := 0; i < len(fields); i += 2 {
		values.Set(fields[i], fields[i+1])
	}
	return p.by.request(http.MethodPost, html.UnescapeString(form[1]), values)
}

func (p seen) pick(at queue.Moment) seen {
	p.t.Helper()
	return p.send("at", fmt.Sprint(int64(at)))
}

// pickFirst presses the first time on the page.
func (p seen) pickFirst() seen {
	p.t.Helper()
	return p.send("at", offeredTime.FindStringSubmatch(p.body)[1])
}

// suggests checks the first time on the page.
func (p seen) suggests(at queue.Moment) seen {
	p.t.Helper()
	if got := offeredTime.FindStringSubmatch(p.body); got == nil || got[1] != fmt.Sprint(int64(at)) {
		p.t.Errorf("%s suggests %v first, want %d", p.Request.URL, got, int64(at))
	}
	return p
}

// moveTo moves the page's booking to a time that is free.
func (p seen) moveTo(at queue.Moment) seen {
	p.t.Helper()
	return p.below(fmt.Sprint("/move?at=", int64(at))).pick(at)
}

// holdAny presses the first time, and that of the next day while the site asks for another day.
func (r *resident) holdAny() seen {
	r.t.Helper()
	p := r.open(cardPath).pickFirst()
	for p.has(asksForAnotherDay) {
		p = p.pickFirst()
	}
	return p
}

// token returns the token in the page's address.
func (p seen) token() booking.Token {
	token, _, _ := strings.Cut(strings.TrimPrefix(p.Request.URL.Path, "/b/"), "/")
	return booking.Token(token)
}

// below opens a page below that of the booking, with the browser's secret if this page has it.
func (p seen) below(path string) seen {
	address, _ := url.Parse("/" + p.token().Page() + path)
	if secret := p.Request.URL.Query().Get(nextKey); secret != "" {
		query := address.Query()
		query.Set(nextKey, secret)
		address.RawQuery = query.Encode()
	}
	return p.by.open(address.String())
}

// confirm follows the mailed link in another browser, and returns the booking's page.
func (w *town) confirm(waiting seen) seen {
	w.t.Helper()
	w.resident().open(w.ConfirmPath(waiting.token())).send().says(200, "Your appointment is confirmed")
	return waiting.below("")
}

// hold returns the page that asks for a contact.
func (r *resident) hold(at string) seen {
	r.t.Helper()
	return r.open(cardPath).pick(novemberAt(at)).says(http.StatusOK, asksForDetails)
}

// book returns the page after the last step.
func (r *resident) book(at string, contact ...string) seen {
	r.t.Helper()
	return r.hold(at).send(contact...)
}
