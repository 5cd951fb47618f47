package real

import (
	"fmt"
	"strings"
	"testing"

	"okienko/apps/web/abuse"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/queue"
	"okienko/test/kit/label"
	"okienko/test/kit/onlineoffice"
	"okienko/test/kit/suite"
)

func TestFirefox(t *testing.T) {
	suite.Real(t, "Firefox")
	tryBrowser(t, startFirefox)
}

func TestWebkit(t *testing.T) {
	suite.Real(t, "WebKit")
	tryBrowser(t, startWebKit)
}

func tryBrowser(t *testing.T, startBrowser func(*testing.T) driver) {
	s := startSite(t, startNginx)
	s.SendMail()
	b := tab{t, startBrowser(t)}
	b.booksAndCancels(s)
	b.provesWork(s)
	b.followsATicket(s)
	b.showsTheBoard(s)
}

const submit = "main form[method=post] button:not([name=people])"

func (b tab) booksAndCancels(s *site) {
	phaseIs := func(want booking.Phase) {
		s.Staff.Until(fmt.Sprint("the booking is ", want), func(s *office.State) bool {
			all := s.Bookings.Bookings
			return len(all) == 1 && all[0].Phase == want && all[0].At == onlineoffice.At("24 09:00")
		})
	}

	b.open("/book?lang=pl")
	b.follow(`a[href^="` + bookingPath + `"]`)
	b.follow(`[name=people][value="2"]`)
	b.eval(`document.querySelector(".day + .day summary").click()`)
	b.follow(fmt.Sprintf(`[value="%d"]`, onlineoffice.At("24 09:00")))

	b.typeInto("#mail", "anna")
	b.follow(submit)
	b.until(`document.activeElement.matches(".error-summary")`)

	b.eval(`document.getElementById("mail").value = ""`)
	b.typeInto("#mail", residentAddress)
	b.follow(submit)
	phaseIs(booking.Unconfirmed)

	token := strings.Trim(b.eval(`location.pathname.split("/")[2]`), `"`)
	secret := strings.Trim(b.eval(`new URLSearchParams(location.search).get("next")`), `"`)
	b.open(s.ConfirmPath(booking.Token(token)) + "?lang=pl")
	b.follow(submit)
	b.untilText(label.Of("book.confirmed_heading"))
	b.open("/b/" + token + "?lang=pl&next=" + secret)
	b.untilText("24 " + label.Of("date.november") + " 2026, 9:00")
	b.until(`!document.getElementById("print").hidden`)
	b.fitsItsWindow()
	phaseIs(booking.Booked)

	b.follow("#cancel")
	b.follow(submit)
	b.untilText(label.Of("book.cancelled_heading"))
	phaseIs(booking.Cancelled)
}

// provesWork takes more places than an address gets without the script's proofs.
func (b tab) provesWork(s *site) {
	for i := range abuse.PerAddressUnproved + 1 {
		// Each place is on another day, since a held time is not offered again.
		b.open(fmt.Sprintf("%s/2026-11-%d?lang=en", bookingPath, 24+i))
		b.until(`document.querySelector("[data-challenge]").value`)
		b.follow(submit)
		b.untilText(label.In("en", "book.contact_heading"))
	}

	// Without proofs, the last place would have replaced the earlier ones.
	s.Staff.Until("every place is held", func(s *office.State) bool {
		held := 0
		for _, one := range s.Bookings.Bookings {
			if one.Phase == booking.Held {
				held++
			}
		}
		return held == abuse.PerAddressUnproved+1
	})
}

const countTones = `(start => {
	window.tones = 0;
	OscillatorNode.prototype.start = function (at) { start.call(this, at); window.tones++; };
})(OscillatorNode.prototype.start)`

func (b tab) followsATicket(s *site) {
	s.issue()
	b.open(s.issue() + "?lang=en")
	b.untilText(label.In("en", "answer.ahead", "Count", "1"))
	b.until(`document.getElementById("reload").hidden`)
	b.eval(countTones)
	b.click("#lit")
	b.until(`window.tones === 2`)
	s.callNext()
	b.untilText(label.In("en", "answer.next"))
	s.web.stop()
	b.untilText(label.In("en", "site.not_current", "Time", "10:…"))
	s.startWeb()
	b.until(`!document.querySelector("#contact .notice")`)
	s.Staff.Must(queue.StartServing{Desk: citizensDesk})
	s.Staff.Must(queue.FinishServing{Desk: citizensDesk})
	b.eval("window.tones = 0")
	s.callNext()
	b.until(fmt.Sprintf(`window.tones >= 6 && document.title.startsWith(%q)`, "B002: "+label.StartIn("en", 4, "answer.turn")))
	b.fitsItsWindow()
}

func (b tab) showsTheBoard(s *site) {
	reconnecting := label.Of("hall.reconnecting")
	shows := func(text, not string) {
		b.t.Helper()
		b.until(fmt.Sprintf("document.body.innerText.includes(%q) && !document.body.innerText.includes(%q)", text, not))
	}
	b.open("/tv/main")
	shows("B002", reconnecting)
	s.web.stop()
	shows(reconnecting, "B002")
	s.startWeb()
	s.issue()
	s.Staff.Must(queue.StartServing{Desk: citizensDesk})
	s.Staff.Must(queue.FinishServing{Desk: citizensDesk})
	s.callNext()
	shows("B003", reconnecting)
	b.fitsItsWindow()
	b.until(`[...document.querySelectorAll("#current li, #current .number")].every(e => {
		const r = e.getBoundingClientRect();
		return r.left >= 0 && r.top >= 0 && r.right <= innerWidth + 1 && r.bottom <= innerHeight + 1 && e.scrollWidth <= e.clientWidth + 1;
	})`)
}

// fitsItsWindow also checks that the security policy has let the typeface through.
func (b tab) fitsItsWindow() {
	b.t.Helper()
	b.until(`[...document.fonts].some(font => font.status === "loaded") && document.documentElement.scrollWidth <= innerWidth`)
}
