package browser_test

import (
	"bytes"
	"context"
	"fmt"
	"image/png"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/makiuchi-d/gozxing"
	"github.com/makiuchi-d/gozxing/qrcode"

	"okienko/apps/web/abuse"
	"okienko/apps/web/site"
	"okienko/cluster"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/test/kit/label"
	"okienko/test/kit/onlineoffice"
	"okienko/test/system/browser"
)

const (
	cards         = "/book/" + onlineoffice.Service
	cardsTomorrow = cards + "/2026-11-24" // its times are far enough ahead to need confirming
	submit        = "main form[method=post] button:not([name=people])"
)

// booker is a resident's tab on the site of an office of its own.
type booker struct {
	*browser.Tab
	t      *testing.T
	office *onlineoffice.Office
	web    *faultyLine
	url    string
	lang   string
}

// faultyLine is the site's line to the office, on which commands can be made to fail.
type faultyLine struct {
	*cluster.Client
	fault atomic.Pointer[error]
}

func (l *faultyLine) DoWithDeadline(ctx context.Context, c office.Command, keep func([]byte) error) (office.Answer, error) {
	if err := l.fault.Swap(nil); err != nil {
		return office.Answer{}, *err
	}
	return l.Client.DoWithDeadline(ctx, c, keep)
}

func (l *faultyLine) SealContact(ctx context.Context, c booking.Contact) (booking.Sealed, error) {
	if err := l.fault.Swap(nil); err != nil {
		return booking.Sealed{}, *err
	}
	return l.Client.SealContact(ctx, c)
}

func (l *faultyLine) failOnce(err error) { l.fault.Store(&err) }

func newBooker(t *testing.T, lang string, changes ...func(*plan.Plan)) *booker {
	t.Parallel()
	o := onlineoffice.Start(t, 1, changes...)
	o.SendMail()
	web := &faultyLine{Client: o.Web().Client}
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
		return b.Navigate(b.url + path + "&lang=" + b.lang)
	}
	return b.Navigate(b.url + path + "?lang=" + b.lang)
}

// expect checks that the page has the text of a catalogue key.
func (b *booker) expect(key string) {
	b.t.Helper()
	if text := label.In(b.lang, key); !strings.Contains(b.Text("main"), text) {
		b.t.Fatalf("%s lacks %q:\n%s", b.Address(), text, b.Text("main"))
	}
}

func (b *booker) audit(name, key string) {
	b.t.Helper()
	b.expect(key)
	b.Audit("book-" + name + "." + b.lang)
}

// seesAtOnce checks that the first element that matches needs no scrolling on the phone.
func (b *booker) seesAtOnce(selector string) {
	b.t.Helper()
	if !b.Is(fmt.Sprintf("document.querySelector(%q).getBoundingClientRect().bottom + scrollY <= innerHeight", selector)) {
		b.t.Errorf("%s of %s is below the first screen", selector, b.Address())
	}
}

func (b *booker) token() booking.Token {
	_, rest, _ := strings.Cut(b.Address(), "/b/")
	return booking.Token(rest[:strings.IndexAny(rest, "/?")])
}

// ownPage returns the address of a page below the open booking's, with the browser's secret.
func (b *booker) ownPage(below string) string {
	address, _ := url.Parse(b.Address())
	return "/" + b.token().Page() + below + "?next=" + address.Query().Get("next")
}

// pick chooses a time on the page of its day.
func (b *booker) pick(at string) {
	b.t.Helper()
	b.ClickAndLoad(timeButton(at))
}

func timeButton(at string) string { return fmt.Sprintf(`[value="%d"]`, onlineoffice.At(at)) }

func (b *booker) bookings(want int) {
	b.t.Helper()
	b.office.Staff.Until(fmt.Sprint(want, " are booked"), func(s *office.State) bool { return len(s.Bookings.Bookings) == want })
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
	b.Press("dowodu")
	b.Submit()
	press("a.choice")
	press(`[name=people][value="4"]`)
	b.TabTo(".day + .day summary")
	b.Press(browser.Enter)
	press(timeButton("24 09:00"))
	b.Fill("#mail", "resident")
	press(submit)
	b.Until(`document.activeElement.matches(".error-summary")`)
	b.TabTo(".error-summary a")
	b.Press(browser.Enter)
	b.Until(`document.activeElement.id === "mail"`)
	b.Fill("#mail", "")
	b.TabTo("#needs summary")
	b.Press(browser.Enter)
	b.TabTo("[value=sign_language]")
	b.Press(" ")
	b.TabTo("#mail")
	b.Press("resident@example.org")
	b.Submit()
	own := b.ownPage("")
	b.open(b.office.ConfirmPath(b.token()))
	press(submit)
	b.open(own)
	b.expect("book.booked_heading")
	if want := "24 " + label.Of("date.november") + " 2026, 9:00"; !strings.Contains(b.Text(".pass"), want) {
		t.Errorf("booked is %q, want %s", b.Text(".pass"), want)
	}
	if faults := b.DarkModeViolations(); len(faults) > 0 {
		t.Errorf("in the dark: %q", faults)
	}
	b.office.Staff.Until("the need and the people are known", func(s *office.State) bool {
		return len(s.Bookings.Bookings[0].Needs) == 1 && s.Bookings.Bookings[0].People == 4
	})

	code := b.Text("#code")
	b.WithoutScript()
	b.open("/book")
	press("#booked")
	b.TabTo("#code")
	b.Press(code)
	b.TabTo("#day")
	b.Press("jutro")
	b.TabTo("#contact")
	b.Press("resident@example.org")
	b.Submit()
	press("#fewer")
	press(`[name=people][value="3"]`)
	b.expect("book.note_fewer")
	press("#cancel")
	press(submit)
	b.expect("book.cancelled_heading")
}

func TestBookingWithoutScriptOnASlowLine(t *testing.T) {
	b := newBooker(t, "uk")
	b.WithoutScript()
	b.open("/book")
	b.OnSlowLine()
	for _, selector := range []string{`a[href^="` + cards + `"]`, `[name=people][value="5"]`, submit, submit} {
		if status := b.ClickAndLoad(selector); status != http.StatusOK {
			t.Fatalf("%s gives %d, want 200", selector, status)
		}
		var size int
		b.Eval(`performance.getEntriesByType("navigation")[0].encodedBodySize`, &size)
		if size == 0 || size > 4000 {
			t.Errorf("%s has %d bytes, want 1 to 4000", b.Address(), size)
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
		b.ClickAndLoad(submit)
		b.expect("book.contact_heading")
		b.ClickAndLoad(submit)
		b.expect("book.booked_heading")
	}
}

func TestBackButtonBooksOnce(t *testing.T) {
	b := newBooker(t, "en")
	b.open(cards + "/2026-11-24")
	b.pick("24 09:00")
	b.Back()
	b.pick("24 10:00")
	b.ClickAndLoad(submit)
	b.Back()
	b.expect("book.booked_heading")
	b.Back()
	b.pick("24 11:00")
	b.expect("book.note_already")
	b.bookings(1)
}

func TestBackButtonAfterAMistake(t *testing.T) {
	b := newBooker(t, "en")
	b.open(cards + "/2026-11-24")
	b.pick("24 09:00")
	b.Fill("#phone", "12")
	b.ClickAndLoad(submit)
	b.expect("refusal.wrong_phone")
	b.Fill("#phone", "601234567")
	b.ClickAndLoad(submit)
	b.Back()
	b.expect("book.booked_heading")
	b.bookings(1)
}

func TestTheDrawnCodeScans(t *testing.T) {
	b := newBooker(t, "pl")
	b.open("/" + b.office.Book(onlineoffice.At("24 09:00")).Page())
	picture, err := png.Decode(bytes.NewReader(b.Screenshot()))
	if err != nil {
		t.Fatal(err)
	}
	bitmap, _ := gozxing.NewBinaryBitmapFromImage(picture)
	scan, err := qrcode.NewQRCodeReader().Decode(bitmap, nil)
	if want := booking.ScanText(strings.ReplaceAll(b.Text("#code"), " ", "")); err != nil || scan.GetText() != want {
		t.Errorf("the phone's screen scans as %v (%v), not %s", scan, err, want)
	}
}
