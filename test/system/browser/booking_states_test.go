package browser_test

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"okienko/apps/web/abuse"
	"okienko/apps/web/site"
	"okienko/cluster"
	"okienko/internal/text/i18n"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/onlineoffice"
)

func TestEveryBookingPage(t *testing.T) {
	t.Parallel()
	for _, lang := range i18n.Codes() {
		t.Run(lang, func(t *testing.T) {
			b := newBooker(t, lang, func(p *plan.Plan) {
				p.Appointments[1].Hours = calendar.Week{time.Sunday: {From: 540, To: 600}}
				p.Appointments[2].People = plan.MaxPeople
			})
			b.auditChoosing()
			b.auditForm()
			b.auditChanges()
			b.auditEnds()
		})
	}
}

// reach opens a page until the site has heard what gives it an element.
func (b *booker) reach(path, selector string) {
	b.t.Helper()
	b.office.Until(path+" has "+selector, func() bool { b.open(path); return b.Has(selector) })
}

func (b *booker) auditChoosing() {
	b.open("/book")
	b.audit("services", "book.service_heading")
	b.open("/book?q=dowod")
	b.audit("search", "book.all_services")
	b.open("/book?q=zzz")
	b.audit("search-empty", "book.not_found")
	b.open("/book/birth")
	b.audit("full", "book.full")
	b.open(cards)
	b.audit("days", "book.people")
	b.seesAtOnce(".suggested")
	b.open("/book/property-tax?people=5")
	b.audit("full-together", "book.full_together")
	b.open(cards + "/2026-11-27")
	b.audit("times", "book.time_heading")
	b.office.Book(onlineoffice.At("27 09:00"))
	b.pick("27 09:00")
	b.audit("taken", "book.taken")
	b.ClickAndLoad(submit)
}

func (b *booker) auditForm() {
	b.audit("contact", "book.mail_label")
	b.Fill("#mail", "resident")
	b.Fill("#phone", "12")
	b.Eval(`document.querySelectorAll("[value=sign_language], [value=ground_floor]").forEach(e => e.click())`, nil)
	b.ClickAndLoad(submit)
	b.audit("contact-error", "refusal.mail_no_at")
	b.Fill("#mail", "a.resident.with.a.rather.long.address@example.org")
	b.Fill("#phone", "601234567")
	b.office.Advance(booking.HoldFor, b.web)
	b.ClickAndLoad(submit)
	b.audit("lapsed", "book.lapsed")
	b.ClickAndLoad(submit)
	b.ClickAndLoad(submit)
	b.audit("mail", "book.mail_heading")
	b.seesAtOnce("#correct")
	own, link := b.ownPage(""), b.office.ConfirmPath(b.token())
	b.ClickAndLoad("#correct")
	b.audit("address", "book.mail_new_hint")
	b.open(link)
	b.audit("confirm", "book.confirm_heading")
	b.seesAtOnce(submit)
	b.ClickAndLoad(submit)
	b.audit("confirmed", "book.confirmed_heading")
	b.open(own)
}

func (b *booker) auditChanges() {
	page := "/" + b.token().Page()
	b.audit("booked", "book.print")
	b.seesAtOnce(".pass")
	b.Printout("book-booked." + b.lang)

	b.ClickAndLoad("[value=wait]")
	b.office.Staff.Must(booking.Move{Booking: b.office.Book(onlineoffice.At("24 11:00")).ID(), At: onlineoffice.At("30 11:00"), ByStaff: true})
	b.open(page)
	b.expect("book.waiting_on")
	b.audit("proposal", "book.proposal")
	b.web.failOnce(&cluster.RefusedError{Code: string(booking.PlaceTaken)})
	b.ClickAndLoad("[value=accept]")
	b.audit("proposal-gone", "book.proposal_gone")
	if b.Has("[value=accept]") {
		b.t.Error("a time that is gone is still offered")
	}

	b.open(page)
	b.ClickAndLoad("[value=accept]")
	b.audit("moved", "book.note_moved")

	b.ClickAndLoad("#move")
	b.audit("move", "book.move_heading")
	b.ClickAndLoad(".times a")
	b.audit("move-chosen", "book.move_question")

	b.open(page)
	code := b.Text("#code")
	b.open("/b/")
	b.Fill("#code", code)
	b.Fill("#day", "24.11")
	b.ClickAndLoad(submit)
	b.audit("found", "book.view_only")

	b.ClickAndLoad("#again")
	b.audit("find", "book.find_why")
	b.Fill("#code", "000000")
	b.Fill("#day", "1.12")
	b.ClickAndLoad(submit)
	b.audit("find-none", "book.find_none")

	// The next person at this computer gets an empty form.
	b.open("/book")
	b.Back()
	if !b.Is(`document.querySelector("#code")?.value === ""`) {
		b.t.Errorf("after Back, got %q, want the empty form", b.Text("body"))
	}

	b.open(page + "/cancel")
	b.audit("cancel", "book.cancel_heading")
	b.ClickAndLoad(submit)
	b.audit("cancelled", "book.cancelled_heading")
}

func (b *booker) auditEnds() {
	token := b.office.Book(onlineoffice.At("23 10:30"))
	b.office.Advance(time.Hour, b.web)
	b.reach("/"+token.Page(), ".notice")
	b.audit("late", "book.late")
	ticket := b.office.Arrive(token)
	b.open("/" + token.Page())
	b.audit("arrived", "book.arrived_heading")
	onTime := b.office.Arrive(b.office.Book(onlineoffice.At("23 11:30")))
	b.reach("/t/"+queue.StatusCode(onTime), "#number")
	b.audit("ticket", "answer.booked")
	b.office.Staff.Must(queue.CancelTicket{Ticket: ticket})
	b.reach("/"+token.Page(), "main .visit + .actions")
	b.audit("ended", "book.ended_heading")
	b.open("/b/UNKNOWN")
	b.audit("gone", "book.gone")

	token = b.office.Book(onlineoffice.At("26 09:00"))
	b.office.Change(func(p *plan.Plan) { p.Hours.Week[time.Thursday] = calendar.Span{} })
	b.open("/" + token.Page())
	b.audit("displaced", "book.displaced")
	b.office.Change(func(p *plan.Plan) { p.Appointments = nil })
	b.reach("/book", "h1 + p:not([class]) + .links") // the sentence that booking is closed stands between them
	b.audit("closed", "book.closed")
	b.open("/" + token.Page())
	b.audit("stranded", "book.cannot_move_displaced")
	b.open("/" + token.Page() + "/move")
	b.audit("cannot-move", "book.cannot_move")

	unheard := httptest.NewServer(site.New(site.Config{Client: b.web})) // it never follows the office
	defer unheard.Close()
	b.Navigate(unheard.URL + "/book?lang=" + b.lang)
	b.audit("not-now", "site.not_now")
}

// Only the audit of a page counts here; package site tests when each is shown.
func TestEveryRareBookingPage(t *testing.T) {
	t.Parallel()
	for _, lang := range i18n.Codes() {
		t.Run(lang, func(t *testing.T) {
			b := newBooker(t, lang, func(p *plan.Plan) { p.Appointments[1].Online = plan.None })
			b.auditOddChoices()
			b.auditSecondThoughts()
			b.auditContactTroubles()
			b.auditLimits()
			b.auditAlerts()
		})
	}
}

func (b *booker) auditOddChoices() {
	b.open("/book?q=birth")
	b.audit("by-staff", "book.by_phone")
	b.open("/book/removed")
	b.audit("withdrawn", "book.withdrawn")
	b.open(cards + "/2027-02-30")
	b.audit("no-such-date", "book.no_such_date")
	b.open(cards + "/2026-11-28?from=2026-12-08")
	b.audit("day-not-offered", "book.day_not_offered")
	b.open(cards + "/2027-11-23")
	b.audit("day-full", "book.day_full")
	b.open("/b/?note=expired")
	b.audit("find-expired", "book.find_expired")
	b.open(cards)
	b.Fill("[name=token]", "short")
	b.ClickAndLoad(submit)
	b.audit("refused", "site.refused")
}

func (b *booker) auditSecondThoughts() {
	b.open(cardsTomorrow)
	b.ClickAndLoad(submit)
	page, form, cancel := "/"+b.token().Page(), b.ownPage("/contact"), b.ownPage("/cancel")
	b.open(form + "&note=changed")
	b.audit("changed", "book.note_changed")
	b.web.failOnce(cluster.ErrNoAnswer)
	b.ClickAndLoad(submit)
	b.audit("unsure", "book.unsure")
	b.open(form)
	b.Fill("#mail", "resident@example.org")
	b.ClickAndLoad(submit)
	b.open(page + "/confirm/WRONG")
	b.ClickAndLoad(submit)
	b.audit("wrong-link", "book.wrong_link")
	b.open(cancel)
	b.ClickAndLoad(submit)
	b.audit("dropped", "book.note_dropped")
	b.open("/" + b.office.Book(onlineoffice.At("25 09:00")).Page() + "/time")
	b.audit("already", "book.note_already")
}

func (b *booker) auditContactTroubles() {
	b.open(cards)
	b.ClickAndLoad(submit)
	form := "/" + b.token().Page() + "/contact"
	b.Fill("#phone", "601234567")
	for _, code := range []string{"too_many_bookings", "vault_full"} {
		b.web.failOnce(&cluster.RefusedError{Code: code})
		b.ClickAndLoad(submit)
		b.audit(code, "refusal."+code)
	}
	b.office.Staff.Must(booking.SetMailServer{})
	b.reach(form, "main:has(#phone):not(:has(#mail))")
	b.audit("contact-without-mail", "book.phone_label")
	b.open("/accessibility") // this office has given only its telephone number
	b.audit("bare-statement", "site.statement")
}

func (b *booker) auditLimits() {
	b.open(cards)
	b.Fill("[name=homepage]", "robot")
	b.ClickAndLoad(submit)
	b.audit("limit-robot", "book.call_robot")

	b.open(cards)
	b.web.failOnce(&cluster.RefusedError{Code: string(booking.CalendarFull)})
	b.ClickAndLoad(submit)
	b.audit("limit-budget", "book.call_budget")

	holdForThree := func() {
		b.open(cards + "/2026-11-27?people=3")
		b.Until(`document.querySelector("[name=proof]").value`)
		b.ClickAndLoad(submit)
	}
	holdForThree()
	b.ClickAndLoad(submit)
	holdForThree()
	b.audit("limit-day", "book.day_limit_why")

	for range abuse.PerAddressUnproved + 1 {
		b.open(cards)
		b.Fill("[name=proof]", "none")
		if b.ClickAndLoad(submit) == http.StatusTooManyRequests {
			break
		}
		b.ClickAndLoad(submit)
	}
	b.audit("limit-address", "book.call_address")
}

func (b *booker) auditAlerts() {
	page := "/" + b.office.Book(onlineoffice.At("23 14:00")).Page()
	alert := signage.RaiseAlert{
		Alert: "drill", Title: signage.Text{PL: "Ewakuacja"}, Level: signage.Red, Drill: true,
		Audience: signage.Audience{Everywhere: true}, Minutes: 30,
	}
	b.office.Staff.Must(alert)
	b.reach(page, "p#alert")
	b.audit("drill", "book.drill")

	alert.Alert = "fire"
	alert.Drill = false
	b.office.Staff.Must(alert)
	b.reach(page, "div#alert")
	b.audit("alert", "book.alert")
}

func TestThePagesOfASmallerFamily(t *testing.T) {
	t.Parallel()
	for _, lang := range i18n.Codes() {
		t.Run(lang, func(t *testing.T) {
			b := newBooker(t, lang)
			b.open(cardsTomorrow + "?people=4")
			b.pick("24 09:00")
			b.ClickAndLoad(submit)
			b.ClickAndLoad("#cancel")
			b.audit("cancel-family", "book.fewer_instead")
			b.ClickAndLoad("#fewer")
			b.audit("fewer", "book.fewer_heading")
			b.ClickAndLoad(`[name=people][value="3"]`)
			b.audit("fewer-done", "book.note_fewer")
		})
	}
}
