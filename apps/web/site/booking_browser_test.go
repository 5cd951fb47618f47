package site

import (
	"context"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/test/kit/onlineoffice"
	"okienko/test/kit/virtual"
)

const (
	typo         = "typo@example.org"
	rightAddress = "resident@example.org"
	asksToCheck  = "Check your e-mail"
)

// typedFields is what the resident of these tests types, and typedData how the form shows it again.
var (
	typedFields = []string{"surname", "Nowak", "phone", "601234567", "need", "hearing_loop", "mail", typo}
	typedData   = []string{`value="Nowak"`, `value="601234567"`, `value="hearing_loop" checked`, `value="` + typo + `"`}
)

// restart replaces the site that a page's browser talks to.
func (w *town) restart(p seen) {
	w.site = w.siteAt()
	p.by.site = w.site
}

// opensNothing checks that no page of a token shows or changes anything.
func (w *town) opensNothing(token booking.Token, status int) {
	w.t.Helper()
	stranger := w.resident()
	for _, below := range []string{"", "/time", "/contact", "/address", "/move", "/cancel", "/confirm/x"} {
		path := "/" + token.Page() + below
		stranger.open(path).says(status).lacks("November", "example.org")
		stranger.request(http.MethodPost, path, url.Values{"do": {"correct"}}).lacks("November", "example.org")
	}
}

func TestAMistypedAddressGivesAStrangerOnlyTheTime(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		at, heading string
		restarts    bool
	}{
		"tomorrow":         {"24 09:00", asksToCheck, false},
		"within two hours": {"23 10:45", isBooked, false},
		"after a restart":  {"24 09:00", asksToCheck, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			virtual.Test(t, func(t *testing.T) {
				w := newTown(t, 1).withMail().askingSurnames(true)
				own := w.resident().book(c.at, typedFields...).says(200, c.heading, typo, `id="code"`)
				first := w.MailTo(typo, "/confirm/")
				code := w.bookingOf(own.token()).Code

				private := []string{"Identity card", "Nowak", typo, code, phrase.Code(code), string(own.token()), "/b/"}
				served{Response: own.Response, t: t, body: first.Text + first.HTML}.lacks(private...)
				link := w.resident().open(onlineoffice.PathIn(first, "/confirm/")).says(200, c.at[:2]+" November")
				link.lacks(private...)
				link.by.open("/b/").send("code", code, "day", c.at[:2]+".11", "contact", typo).says(403, "not confirmed")

				if c.restarts {
					w.restart(own)
					link.by.site = w.site
					own.below("/address").says(200).lacks(typo)
				}
				own.below("/address").send("mail", "resident").says(422, `value="resident"`, "has no @ sign").
					send("mail", rightAddress).says(200, rightAddress, code[:3]+"</span> <span>"+code[3:])
				link.send().says(404)

				w.resident().open(onlineoffice.PathIn(w.MailTo(rightAddress, "/confirm/"), "/confirm/")).send().says(200).lacks(private...)
				w.resident().open(onlineoffice.PathIn(w.MailTo(rightAddress, "Your code"), "/b/")).says(200, isBooked).lacks(rightAddress, `id="correct"`)

				contacts, err := w.Staff.OpenContacts(t.Context(), []booking.ID{own.token().ID()})
				want := booking.Contact{Mail: rightAddress, Phone: "601 234 567", Name: "Nowak"}
				if got := contacts[own.token().ID()]; got != want || len(w.bookingOf(own.token()).Needs) != 1 {
					t.Errorf("got %+v (%v), want %+v and the need", got, err, want)
				}
			})
		})
	}
}

func TestTheResidentTakesHerBookingBackFromAStrangerWhoConfirmed(t *testing.T) {
	t.Parallel()
	for name, address := range map[string]string{"with her own address": rightAddress, "without an address": ""} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			virtual.Test(t, func(t *testing.T) {
				w := newTown(t, 1).withMail()
				own := w.confirm(w.resident().book("24 09:00", "mail", typo))
				stranger := w.resident().open(onlineoffice.PathIn(w.MailTo(typo, "Your code"), "/b/")).says(200, isBooked)
				for _, below := range []string{"", "/address", "/address?next=" + string(stranger.token())} {
					stranger.below(below).says(200, isBooked).lacks(typo, `id="correct"`)
				}

				w.restart(own)
				own = own.below("/address").send("mail", address).says(200, isBooked, "no longer work")
				w.opensNothing(stranger.token(), 410)
				own.moveTo(novemberAt("25 09:00")).says(200, "We moved")

				file := strings.ReplaceAll(own.below("/visit.ics").body, "\r\n ", "")
				if !strings.Contains(file, own.Request.URL.Query().Get(nextKey)) {
					t.Errorf("the calendar's link lacks the secret that it needs:\n%s", file)
				}
			})
		})
	}
}

func TestLeavingTheFormLosesNothing(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).withMail().askingSurnames(true)
		leave := func(button string) seen {
			return w.resident().open(cardPath + "/2026-11-24").pickFirst().send(append([]string{"do", button}, typedFields...)...)
		}
		leave("back").says(200, asksForTime).pick(novemberAt("25 10:00")).says(200, typedData...)
		leave("give_up").says(200, "No, keep it").below("").says(200, typedData...)
	})
}

func TestATokenThatHadAnAddressGetsNoSecondHold(t *testing.T) {
	t.Parallel()
	for name, again := range map[string]func(w *town, times, waiting seen) seen{
		"her time to confirm runs out": func(w *town, _, waiting seen) seen {
			w.Staff.Until("the hour to confirm has begun", func(s *office.State) bool { return s.Bookings.Bookings[0].Sent != 0 })
			w.pass(booking.ConfirmFor + time.Second)
			w.calendarIs()
			waiting.below("").says(200, "ran out")
			return waiting.below("").pick(novemberAt("24 09:00")).says(200, typedData...)
		},
		"she gives up, goes back and double-clicks": func(_ *town, times, waiting seen) seen {
			waiting.below("/cancel").send()
			times.pick(novemberAt("24 09:00"))
			return times.pick(novemberAt("24 09:00"))
		},
		"she gives up and goes back after a restart": func(w *town, times, waiting seen) seen {
			waiting.below("/cancel").send()
			w.restart(times)
			return times.pick(novemberAt("24 09:00"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			virtual.Test(t, func(t *testing.T) {
				w := newTown(t, 1).withMail().askingSurnames(true)
				times := w.resident().open(cardPath)
				waiting := times.pick(novemberAt("24 09:00")).send(typedFields...)

				again(w, times, waiting).send("mail", rightAddress).says(200, rightAddress)
				w.opensNothing(waiting.token(), 404)
				w.calendarIs("24 09:00 unconfirmed")
			})
		})
	}
}

func TestALinkWithTheTokenStillConfirmsAndShowsOnlyTheTime(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).withMail()
		token := w.resident().book("24 09:00", "mail", typo).token()
		link := w.resident().open("/"+token.Page()+w.ConfirmPath(token)).says(200, "24 November")
		for _, below := range []string{"", "/contact", "/time", "/cancel", "/move", "/address", "/visit.ics"} {
			link.below(below).says(200, asksToCheck).lacks("Identity card", typo, `id="code"`, "<form")
		}
		link.by.request(http.MethodPost, "/"+token.Page()+"/cancel", nil)
		link.below("/confirm/WRONG").send().says(404, "This link does not work")
		link.send().says(200, isBooked, `id="code"`)
	})
}

func TestABookingThatAwaitsConfirmationFollowsAClosure(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).withMail()
		own := w.resident().book("26 09:00", "mail", typo).says(200, asksToCheck)
		w.Change(func(p *plan.Plan) { p.Hours.Week[time.Thursday] = calendar.Span{} })

		w.MailTo(typo, "We cannot see you")
		page := own.below("").says(200, "We cannot see you then")
		if got := strings.Count(page.body, "Move the appointment"); got != 1 {
			t.Errorf("the page offers %d times to move, want once", got)
		}
		own.below("/move").says(200, "<h2>Friday, 27 November").lacks("<h2>Monday, 23 November")
	})
}

func TestOneBookingCannotMailAddressAfterAddress(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).withMail()
		own := w.resident().book("24 09:00", "mail", "a@example.org")
		for _, name := range []string{"b", "c", "d", "e", "f"} {
			own.below("/address").send("mail", name+"@example.org").says(200, asksToCheck)
		}
		own.below("/address").send("mail", "g@example.org").says(422, "too often", "g@example.org").
			send("mail", "").says(200, isBooked)
	})
}

func TestOnlyThePageOfTimesMayBeStored(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).withMail()
		r := w.resident()
		own := r.book("24 09:00", "mail", typo)
		mistake := r.open("/b/").send("code", "123456", "day", "?", "contact", typo).says(422, typo)
		staleProposal := w.confirm(own).by.request(http.MethodPost, own.Request.URL.String(), url.Values{"do": {"accept"}, "at": {"1"}})

		for _, p := range []seen{own, own.below("/address"), mistake, staleProposal.says(409, `id="code"`)} {
			if got := p.Header.Get("Cache-Control"); got != "no-store" {
				t.Errorf("%s %s: Cache-Control is %q, want no-store", p.Request.Method, p.Request.URL.Path, got)
			}
		}
	})
}

// beforeChangesOfAddress shows bookings as an office below feature.ConfirmedAddresses does.
type beforeChangesOfAddress struct{ bookingOffice }

func (o beforeChangesOfAddress) Booking(ctx context.Context, id booking.ID) (booking.View, error) {
	view, err := o.bookingOffice.Booking(ctx, id)
	view.MayChangeAddress = false
	if !view.IsFinal() {
		view.Code = ""
	}
	return view, err
}

func TestAnOlderOfficeCorrectsAnAddressUnderANewToken(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).withMail().askingSurnames(true)
		w.site.booker.office = beforeChangesOfAddress{w.site.booker.office}
		mistyped := w.resident().book("24 09:00", typedFields...).says(200, "Your code will be on this page")

		mistyped.send("do", "correct")
		corrected := mistyped.send("do", "correct").says(200, typedData...).send("mail", rightAddress) // a double click
		w.opensNothing(mistyped.token(), 404)
		mistyped.below("").says(200, rightAddress)

		w.confirm(corrected).says(200, isBooked)
		corrected.send("do", "correct").says(409, "Only the office can")
	})
}
