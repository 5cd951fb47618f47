package flow

import (
	"slices"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/queue"
)

// checkInMessage builds the message that says why the code of an appointment gives no ticket now.
// Each outcome has a method that returns the page's title and its message.
type checkInMessage struct {
	env            environment
	found          appointment
	lang           string
	offersOrdinary bool // the page has the button for an ordinary ticket
	isDelayed      bool // see checkIn.isDelayed
}

// content returns the title and the message.
func (c checkInMessage) content() (phrase.Text, screen.Item) {
	switch c.found.outcome {
	case outcomeTooEarly:
		opens := c.found.at.Add(-c.env.snapshot.plan.Rules.Early())
		comeBack := phrase.T("arrival.come_back", "Time", c.env.formatTime(opens))
		return messageWithTitle("arrival.early_title", "clock", comeBack, c.todayText())
	case outcomeOtherDay:
		return c.otherDay()
	case outcomeElsewhere:
		return c.elsewhere()
	case outcomeCancelled:
		return c.cancelled()
	case outcomeWithdrawn:
		return c.withdrawn()
	case outcomeUnknownCode:
		return messageWithTitle("arrival.unknown_title", "warning", phrase.T("arrival.unknown"), c.staffWillHelp()...)
	case outcomeNotServed:
		return c.notServed()
	case outcomeUnchecked, outcomeNoNumber:
		return c.noContact()
	}

	if c.isDelayed {
		return messageWithTitle("kiosk.moment", "clock", phrase.T("arrival.checking"), phrase.T("arrival.delayed"))
	}
	return messageWithTitle("kiosk.moment", "clock", phrase.T("arrival.checking"))
}

func (c checkInMessage) otherDay() (phrase.Text, screen.Item) {
	a := c.found
	p := &c.env.snapshot.plan
	day := c.env.dayOf(a.at, a.minutes)
	booked := slip{entry: a.entry.forAppointment(p, day, a.scope), at: a.at, minutes: a.minutes}

	name := phrase.Literal(a.entry.name.In(c.lang))
	further := localizeNames(booked.entry.also, c.lang)
	where := booked.directions(c.env, holder{lang: c.lang, needs: a.needs})
	cancelling := c.howToCancel(day.Place(a.entry.service).Site)
	more := slices.Concat([]phrase.Text{name}, further, where, cancelling)

	if a.byOffice { // its holder may have come at the old time
		more = slices.Insert(more, 0, c.laterDayText(a.at))
		return messageWithTitle("kiosk.sorry", "calendar", phrase.T("paper.office_moved"), more...)
	}
	return messageWithTitle("arrival.other_day_title", "calendar", c.laterDayText(a.at), more...)
}

// howToCancel returns the lines that say how to cancel a later day's appointment. A kiosk may be
// stolen, so it cannot cancel an appointment itself.
func (c checkInMessage) howToCancel(site plan.SiteID) (lines []phrase.Text) {
	if c.offersOrdinary {
		lines = append(lines, phrase.T("arrival.stays"))
	}
	if phone := c.env.snapshot.plan.PhoneOf(site); phone != "" {
		return append(lines, phrase.T("arrival.cancel_by_call", "Phone", phone))
	}
	return append(lines, phrase.T("arrival.cancel"))
}

func (c checkInMessage) elsewhere() (phrase.Text, screen.Item) {
	a := c.found
	place := c.env.dayOf(a.at, a.minutes).Place(a.entry.service)
	site := c.env.snapshot.plan.Building(place)
	if site.Name.Main() == "" { // the address serves as its name
		site.Name = c.env.snapshot.plan.Named(site.Address)
		site.Address = ""
	}

	building := phrase.T("arrival.elsewhere", "Building", site.Name.In(c.lang))
	more := slices.DeleteFunc([]phrase.Text{phrase.Literal(site.Address), c.todayText()}, phrase.Text.Empty)
	return messageWithTitle("arrival.elsewhere_title", "building", building, more...)
}

func (c checkInMessage) cancelled() (phrase.Text, screen.Item) {
	if c.found.replaced { // the old code does not open the new appointment
		more := slices.Insert(c.staffWillHelp(), 0, phrase.T("rebooked.kiosk"))
		return messageWithTitle("kiosk.sorry", "calendar", phrase.T("paper.office_cancelled"), more...)
	}
	if c.found.byOffice {
		more := append(c.found.reasonText(c.lang), c.rebookingAdvice())
		return messageWithTitle("kiosk.sorry", "cross", phrase.T("paper.office_cancelled"), more...)
	}
	return messageWithTitle("arrival.cancelled_title", "cross", phrase.T("arrival.cancelled"), c.rebookingAdvice())
}

func (c checkInMessage) withdrawn() (phrase.Text, screen.Item) {
	a := c.found
	advice := phrase.T("arrival.other_time")
	if !c.env.snapshot.plan.TakesBookings(a.entry.service) || c.env.isClosedWithoutEnd(a.entry) {
		advice = phrase.T("facts.retired_kiosk")
	}
	more := slices.Concat(a.reasonText(c.lang), []phrase.Text{advice}, c.env.snapshot.wayToFrontOffice(c.lang))
	return messageWithTitle("kiosk.sorry", "cross", phrase.T("arrival.withdrawn"), more...)
}

func (c checkInMessage) notServed() (phrase.Text, screen.Item) {
	env := c.env
	todayHasBegun := env.snapshot.day.Date == env.date(env.now).String()
	switch {
	case c.found.refusal != queue.DayIsClosed:
		return messageWithTitle("kiosk.sorry", "warning", phrase.T("kiosk.refused"), c.staffWillHelp()...)
	case env.now < c.found.at && !todayHasBegun:
		return messageWithTitle("arrival.early_title", "clock", phrase.T("arrival.not_open_yet"), c.todayText())
	case env.nextOpeningText().Key == "answer.opens_soon":
		return messageWithTitle("kiosk.moment", "clock", env.nextOpeningText(), c.todayText())
	}
	return messageWithTitle("kiosk.closed", "clock", phrase.T("arrival.day_over"), c.rebookingAdvice())
}

func (c checkInMessage) noContact() (phrase.Text, screen.Item) {
	givesTickets := c.env.issuesOffline() && c.env.snapshot.isOpen(c.env.now)
	if c.found.outcome == outcomeUnchecked && givesTickets {
		return messageWithTitle("kiosk.sorry", "pause", phrase.T("arrival.unchecked"), phrase.T("arrival.choose_service"))
	}
	more := append([]phrase.Text{phrase.T("kiosk.ask_staff")}, c.env.snapshot.wayToFrontOffice(c.lang)...)
	return messageWithTitle("kiosk.sorry", "pause", phrase.T("kiosk.no_contact"), more...)
}

func (c checkInMessage) todayText() phrase.Text {
	return phrase.T("arrival.is_today", "Time", c.env.formatTime(c.found.at))
}

// laterDayText says when an appointment after today is.
func (c checkInMessage) laterDayText(at queue.Moment) phrase.Text {
	if c.env.date(at) == c.env.date(c.env.now).AddDays(1) {
		return phrase.T("arrival.is_tomorrow", "Time", c.env.formatTime(at))
	}
	return phrase.T("arrival.is_on", "Date", i18n.ShortDate(c.lang, at.Time().In(c.env.cfg.Zone)), "Time", c.env.formatTime(at))
}

func (c checkInMessage) staffWillHelp() []phrase.Text {
	return append([]phrase.Text{phrase.T("kiosk.help_staff")}, c.env.snapshot.wayToFrontOffice(c.lang)...)
}

// rebookingAdvice says how to get another time. Only staff can book a service without an offer.
func (c checkInMessage) rebookingAdvice() phrase.Text {
	if !c.env.snapshot.plan.TakesBookings(c.found.entry.service) {
		return phrase.T("facts.retired_kiosk")
	}
	return phrase.T("arrival.book_again")
}
