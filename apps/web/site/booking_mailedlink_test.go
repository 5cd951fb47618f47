package site

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/booking"
	"okienko/test/kit/virtual"
)

// typedData is what the resident of these tests types, as the form shows it again.
var typedData = []string{`value="Nowak"`, `value="601234567"`, `value="hearing_loop" checked`}

// mistype books with a wrong address. It returns the page of times, the contact form, the page
// that asks to check the mail, and the link in that mail.
func (w *town) mistype() (times, form, waiting seen, link string) {
	times = w.resident().open(cardPath)
	form = times.pick(novemberAt("24 09:00"))
	waiting = form.send("surname", "Nowak", "phone", "601234567", "need", "hearing_loop", "mail", "typo@example.org")
	return times, form, waiting.says(200, "typo@example.org"), w.ConfirmPath(waiting.token())
}

// opensNothing checks that no page of a token shows or changes anything.
func (w *town) opensNothing(token booking.Token) {
	w.t.Helper()
	stranger := w.resident()
	for _, below := range []string{"", "/time", "/contact", "/move", "/cancel", "/visit.ics", "/confirm/x"} {
		path := "/" + token.Page() + below
		stranger.open(path).says(404).lacks("24 November", "example.org")
		if below != "/visit.ics" && below != "/cancel" {
			stranger.request(http.MethodPost, path, url.Values{"do": {"correct"}}).says(404)
		}
	}
}

func TestTheMailedLinkDiesHoweverTheResidentStartsAgain(t *testing.T) {
	t.Parallel()
	for name, again := range map[string]func(w *town, times, waiting seen) seen{
		"she corrects the address": func(_ *town, _, waiting seen) seen {
			return waiting.send("do", "correct").says(200, typedData...)
		},
		"she corrects it twice": func(_ *town, _, waiting seen) seen {
			waiting.send("do", "correct")
			return waiting.send("do", "correct").says(200, typedData...)
		},
		"she corrects it in another language": func(_ *town, _, waiting seen) seen {
			query := waiting.Request.URL.Query()
			query.Set("lang", "uk")
			inUkrainian := "/" + waiting.token().Page() + "?" + query.Encode()
			return waiting.says(200, inUkrainian).by.open(inUkrainian).send("do", "correct").says(200, typedData...)
		},
		"her time to confirm runs out": func(w *town, _, waiting seen) seen {
			w.Staff.Until("the hour to confirm has begun", func(s *office.State) bool { return s.Bookings.Bookings[0].Sent != 0 })
			w.pass(booking.ConfirmFor + time.Second)
			w.calendarIs()
			w.opensNothing(waiting.token())
			return waiting.by.open(waiting.Request.URL.String()).pick(novemberAt("24 09:00")).says(200, typedData...)
		},
		"she gives up and goes back to the times": func(_ *town, times, waiting seen) seen {
			waiting.below("/cancel").send()
			return times.pick(novemberAt("24 09:00"))
		},
		"she gives up and goes back after a restart": func(w *town, times, waiting seen) seen {
			waiting.below("/cancel").send()
			w.site = w.siteAt()
			times.by.site = w.site
			return times.pick(novemberAt("24 09:00"))
		},
		"she corrects, gives up and goes back": func(_ *town, times, waiting seen) seen {
			waiting.send("do", "correct").below("/cancel").send()
			return times.pick(novemberAt("24 09:00"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			virtual.Test(t, func(t *testing.T) {
				w := newTown(t, 1).withMail().askingSurnames(true)
				times, _, waiting, _ := w.mistype()
				mailed := waiting.token()

				waiting = again(w, times, waiting).send("mail", "resident@example.org").says(200, "resident@example.org")
				w.opensNothing(mailed)
				waiting.by.open(w.ConfirmPath(waiting.token())).send().says(200, `id="code"`)
				w.opensNothing(mailed)
				w.resident().request(http.MethodPost, "/"+mailed.Page()+"/cancel", nil)
				waiting.below("").says(200, `id="code"`)
			})
		})
	}
}

func TestTheMailedLinkNeverShowsWhatWasTyped(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).withMail().askingSurnames(true)
		_, form, waiting, link := w.mistype()
		form.send("surname", "Nowak", "phone", "601234567", "need", "hearing_loop", "mail", "typo@example.org").
			says(200, "typo@example.org") // a double click keeps her access

		private := append([]string{"typo@example.org", waiting.Request.URL.Query().Get(nextKey)}, typedData...)
		stranger := w.resident().open(link).says(200)
		stranger.lacks(private...)
		for _, below := range []string{"", "/contact", "/time", "/cancel", "?next=" + strings.Repeat("A", 26)} {
			stranger.below(below).says(200).lacks(private...)
		}
		stranger.below("").send("do", "correct").says(200, asksForDetails).lacks(private...)

		waiting.by.open(waiting.Request.URL.String()).pick(novemberAt("25 09:00")).says(200, typedData...)
	})
}

func TestCorrectionsShareTheLimitOnMails(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).withMail()
		page := w.resident().book("24 09:00", "mail", "a@example.org")
		for _, name := range []string{"b", "c", "d", "e"} {
			page = page.send("do", "correct").send("mail", name+"@example.org").says(200, "Check your e-mail")
		}
		page.send("do", "correct").says(429, "your network")
	})
}
