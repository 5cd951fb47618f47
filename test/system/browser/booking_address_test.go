package browser_test

import (
	"net/http"
	"strings"
	"testing"

	"okienko/internal/mail/mailtest"
	"okienko/internal/text/phrase"
	"okienko/office/booking"
	"okienko/test/kit/onlineoffice"
	"okienko/test/system/browser"
)

// press reaches a link or a button by keyboard, and presses it.
func (b *booker) press(selector string) {
	b.t.Helper()
	b.TabTo(selector)
	b.Submit()
}

// code returns the code on the page, as a mail writes it.
func (b *booker) code() string { return phrase.Code(strings.Join(strings.Fields(b.Text("#code")), "")) }

func TestAMistypedAddressInTwoBrowsers(t *testing.T) {
	t.Parallel()
	const typo, right = "typo@example.org", "resident@example.org"
	for name, c := range map[string]struct {
		day, at, heading      string
		hasScript, isMailDown bool
	}{
		"next week":          {"30", "30 10:00", "book.mail_heading", true, false},
		"within two hours":   {"23", "23 11:00", "book.booked_heading", false, false},
		"while mail is down": {"24", "24 09:00", "book.mail_heading", false, true},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBooker(t, "en")
			stranger := *b
			stranger.Tab = browser.Open(t)
			if !c.hasScript {
				b.WithoutScript()
				stranger.WithoutScript()
			}
			if c.isMailDown {
				b.office.Mail.SetHook(func(mailtest.Step, string) error { return mailtest.ErrHangUp })
			}

			b.open(cards + "/2026-11-" + c.day)
			b.press(timeButton(c.at))
			b.TabTo("#mail")
			b.Press(typo)
			b.Submit()
			b.expect(c.heading)
			own, code := b.ownPage(""), b.code()

			if c.isMailDown {
				b.office.Advance(2*booking.MailLate, b.web)
				b.reach(own, "#print")
				b.expect("unsent.late")
				b.office.Mail.SetHook(nil)
				b.office.SendMail() // a manager saves a server that works
			}

			// The stranger sees only the time, but confirms all the same.
			first := b.office.MailTo(typo, "/confirm/")
			stranger.open(onlineoffice.PathIn(first, "/confirm/"))
			stranger.press(submit)
			stranger.expect("book.confirmed_heading")
			service, _ := b.office.Plan.Service(onlineoffice.Service)
			if seen := first.Text + stranger.Text("main"); strings.Contains(seen, code) || strings.Contains(seen, service.Name.EN) {
				t.Errorf("the stranger sees the code or the service:\n%s", seen)
			}
			mailedPage := onlineoffice.PathIn(b.office.MailTo(typo, code), "/b/")

			b.press("#correct")
			b.Fill("#mail", "")
			b.TabTo("#mail")
			b.Press(right)
			b.Submit()
			b.expect("book.note_address")
			if got := b.code(); got != code {
				t.Errorf("the code is %s, want %s as before", got, code)
			}
			if status := stranger.open(mailedPage + "/cancel"); status != http.StatusGone {
				t.Errorf("the stranger's link gives %d, want 410", status)
			}

			b.open(onlineoffice.PathIn(b.office.MailTo(right, "/confirm/"), "/confirm/"))
			b.press(submit)
			b.open(onlineoffice.PathIn(b.office.MailTo(right, code), "/b/"))
			b.expect("book.booked_heading")
		})
	}
}

func TestNoBackLosesWhatWasTyped(t *testing.T) {
	b := newBooker(t, "en")
	hasPhone := func(want string) bool { return b.Is(`document.querySelector("#phone").value === "` + want + `"`) }
	b.open(cardsTomorrow)
	b.pick("24 09:00")
	form := b.ownPage("/contact")

	b.TabTo("#phone")
	b.Press("601")
	b.Back()
	b.office.Until("the browser's own Back has kept the number", func() bool { b.open(form); return hasPhone("601") })

	b.WithoutScript()
	b.Fill("#phone", "602")
	b.press("[value=back]")
	b.pick("24 09:15")
	if !hasPhone("602") {
		t.Error("the form's Back has lost the number")
	}

	b.Fill("#phone", "603")
	b.press("[value=give_up]")
	b.press("main a.secondary")
	if !hasPhone("603") {
		t.Error("keeping the time has lost the number")
	}
}
