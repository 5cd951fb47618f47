package browser_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"okienko/apps/web/abuse"
	"okienko/apps/web/site"
	"okienko/cluster"
	"okienko/internal/i18n"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/test/browser"
	"okienko/test/onlineoffice"
)

const (
	cards  = "/book/" + onlineoffice.Service
	submit = "main form[method=post] button"
)

// booker is a resident's tab on the site of an office of its own.
type booker struct {
	*browser.Tab
	t      *testing.T
	office *onlineoffice.Office
	web    *cluster.Client
	url    string
	lang   string
}

func newBooker(t *testing.T, lang string, changes ...func(*plan.Plan)) *booker {
	t.Parallel()
	o := onlineoffice.Start(t, 1, changes...)
	o.SendMail()
	web := o.Web().Client
	pages := site.New(site.Config{Client: web, Statement: site.Statement{Phone: "22 000 00 00"}})
	go pages.Run(t.Context())
	o.Until("the site is ready", pages.Ready)
	server := httptest.NewServer(pages)
	t.Cleanup(server.Close)
	return &booker{browser.Open(t), t, o, web, server.URL, lang}
}

func (b *booker) open(path string) int {
	b.t.Helper()
	if strings.Contains(path, "?") {
		return b.Go(b.url + path + "&lang=" + b.lang)
	}
	return b.Go(b.url + path + "?lang=" + b.lang)
}

// expect checks that the page has the text of a catalogue key, up to its first value.
func (b *booker) expect(key string) {
	b.t.Helper()
	text := i18n.Translate(b.lang, key, 0, map[string]string{"Day": "|", "Until": "|"})
	if text, _, _ = strings.Cut(text, "|"); !strings.Contains(b.Text("main"), text) {
		b.t.Fatalf("%s lacks %q:\n%s", b.Address(), text, b.Text("main"))
	}
}

func (b *booker) audit(name, key string) {
	b.t.Helper()
	b.expect(key)
	b.Audit("book-" + name + "." + b.lang)
}

func (b *booker) token() booking.Token {
	_, rest, _ := strings.Cut(b.Address(), "/b/")
	return booking.Token(rest[:strings.IndexAny(rest, "/?")])
}

// pick chooses a time on the page of its day.
func (b *booker) pick(at string) {
	b.t.Helper()
	b.Eval(fmt.Sprintf(`document.querySelector('[value="%d"]').click()`, onlineoffice.At(at)), nil)
	b.Follow(submit)
}

func (b *booker) bookings(want int) {
	b.t.Helper()
	b.office.Staff.Until(fmt.Sprint(want, " are booked"), func(s *office.State) bool { return len(s.Bookings.Bookings) == want })
}

func TestEveryBookingPage(t *testing.T) {
	t.Parallel()
	for _, lang := range i18n.Codes() {
		t.Run(lang, func(t *testing.T) {
			b := newBooker(t, lang, func(p *plan.Plan) { p.Appointments[1].Hours = calendar.Week{time.Sunday: {From: 540, To: 600}} })
			b.auditChoosing()
			b.auditForm()
			b.auditChanges()
			b.auditEnds()
		})
	}
}

func (b *booker) auditChoosing() {
	b.open("/book")
	b.audit("services", "book.service_heading")
	b.open("/book?q=dowod")
	b.audit("search", "book.just_come")
	b.open("/book?q=zzz")
	b.audit("search-empty", "book.not_found")
	b.open("/book/birth")
	b.audit("full", "book.full")
	b.open(cards)
	b.audit("days", "book.first_free")
	b.open(cards + "/2026-11-27")
	b.audit("times", "book.time_heading")
	b.Follow(submit)
	b.audit("times-error", "book.no_time")
	b.office.Book(onlineoffice.At("27 09:00"))
	b.pick("27 09:00")
	b.audit("taken", "book.taken")
	b.Follow(submit)
}

func (b *booker) auditForm() {
	b.audit("contact", "book.mail_label")
	b.Fill("#mail", "resident")
	b.Fill("#phone", "12")
	b.Follow(submit)
	b.audit("contact-error", "refusal.wrong_mail")
	b.Fill("#mail", "a.resident.with.a.rather.long.address@example.org")
	b.Fill("#phone", "601234567")
	b.office.Pass(booking.HoldFor, b.web)
	b.Follow(submit)
	b.audit("lapsed", "book.lapsed")
	b.Follow(submit)
	b.Follow(submit)
	b.audit("check", "book.data_rights")
	b.Follow(submit)
	b.audit("mail", "book.mail_heading")
	b.open(b.office.ConfirmPath(b.token()))
	b.audit("confirm", "book.confirm_heading")
	b.Follow(submit)
}

func (b *booker) auditChanges() {
	page := "/" + b.token().Page()
	b.audit("booked", "book.print")
	b.Follow("[value=wait]")
	b.office.Staff.Must(booking.Move{Booking: b.office.Book(onlineoffice.At("24 11:00")).ID(), At: onlineoffice.At("30 11:00"), ByStaff: true})
	b.open(page)
	b.audit("proposal", "book.proposal")
	b.Follow("[value=accept]")
	b.expect("book.note_moved")
	b.Follow("#move")
	b.audit("move", "book.move_heading")
	b.open(page + "/cancel")
	b.audit("cancel", "book.cancel_heading")
	b.Follow(submit)
	b.audit("cancelled", "book.cancelled_heading")
}

func (b *booker) auditEnds() {
	token := b.office.Book(onlineoffice.At("23 10:30"))
	b.office.Pass(time.Hour, b.web)
	b.office.Until("the page says that it is late", func() bool { b.open("/" + token.Page()); return b.Has(".notice") })
	b.audit("late", "book.late")
	b.office.Arrive(token)
	b.open("/" + token.Page())
	b.audit("arrived", "book.arrived_heading")
	b.open("/b/UNKNOWN") // every page on which booking cannot go on has this one's template
	b.audit("gone", "book.gone")

	token = b.office.Book(onlineoffice.At("26 09:00"))
	b.office.Change(func(p *plan.Plan) { p.Appointments = nil })
	b.open("/" + token.Page())
	b.audit("displaced", "book.displaced")

	unheard := httptest.NewServer(site.New(site.Config{Client: b.web})) // it never follows the office
	defer unheard.Close()
	b.Go(unheard.URL + "/book?lang=" + b.lang)
	b.audit("not-now", "site.not_now")
}

func TestBookingByKeyboard(t *testing.T) {
	b := newBooker(t, "pl")
	press := func(selector string) {
		t.Helper()
		b.TabTo(selector)
		b.Submit()
	}
	b.open("/book")
	b.TabTo("#q")
	b.Press("dowod")
	b.Submit()
	press("a.choice")
	press(`a[href*="2026-11-24"]`)
	press(submit)
	b.Until(`document.activeElement.matches(".error-summary")`)
	b.TabTo(".error-summary a")
	b.Press(browser.Enter)
	b.Until(`document.activeElement.id === "at"`)
	b.Press(browser.Down + browser.Down)
	press(submit)
	b.TabTo("#mail")
	b.Press("resident@example.org")
	b.Submit()
	press(submit)
	b.open(b.office.ConfirmPath(b.token()))
	press(submit)
	b.expect("book.booked_heading")
	if !strings.Contains(b.Text(".pass"), "24 listopada 2026, 9:00") {
		t.Errorf("booked is %q", b.Text(".pass"))
	}
	if faults := b.FaultsInTheDark(); len(faults) > 0 {
		t.Errorf("in the dark: %q", faults)
	}
}

func TestBookingWithoutScriptOnASlowLine(t *testing.T) {
	b := newBooker(t, "uk")
	b.WithoutScript()
	b.open("/book")
	b.OnSlowLine()
	for _, selector := range []string{`a[href^="` + cards + `"]`, submit, submit, submit} {
		if status := b.Follow(selector); status != http.StatusOK {
			t.Fatalf("%s gives %d", selector, status)
		}
		var size int
		if b.Eval(`performance.getEntriesByType("navigation")[0].encodedBodySize`, &size); size == 0 || size > 4000 {
			t.Errorf("%s has %d bytes", b.Address(), size)
		}
	}
	b.audit("without-script", "book.booked_heading")
	if b.Has("#print:not([hidden])") {
		t.Error("a button is shown that needs script")
	}
}

// Without valid proofs, the address would be refused its last place.
func TestScriptProvesWork(t *testing.T) {
	b := newBooker(t, "en")
	for range abuse.PerAddressUnproved + 1 {
		b.open(cards)
		b.Follow(submit)
		b.expect("book.contact_heading")
	}
}

func TestBackButtonBooksOnce(t *testing.T) {
	b := newBooker(t, "en")
	b.open(cards + "/2026-11-24")
	b.pick("24 09:00")
	b.Back()
	b.pick("24 10:00")
	b.Follow(submit)
	b.Follow(submit)
	for range 2 {
		b.Back()
		b.expect("book.booked_heading")
	}
	b.Back()
	b.pick("24 11:00")
	b.expect("book.note_already")
	b.bookings(1)
}
