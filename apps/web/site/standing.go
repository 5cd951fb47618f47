package site

import (
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/office/public"
	"okienko/office/queue"
)

// standing says in words where a ticket stands.
type standing struct {
	Headline string
	Lines    []string
}

func (v *visit) standing(t *public.Ticket) standing {
	say := func(headline, advice string) standing { return standing{v.t(headline), []string{v.t(advice)}} }
	if t.Alert {
		return standing{v.t("site.alert"), []string{v.t("site.alert_advice"), v.t("site.alert_place")}}
	}
	switch t.Phase {
	case queue.Waiting:
		return v.waiting(t)
	case queue.Called:
		return v.called(t.Call)
	case queue.Serving:
		return standing{Headline: v.t("site.serving", "Desk", strconv.Itoa(t.Call.Desk))}
	case queue.Parked:
		return say("site.on_hold", "site.on_hold_advice")
	case queue.Missed:
		return say("kiosk.place_missed", "site.missed_advice")
	case queue.Finished:
		return say("site.finished", "site.finished_advice")
	case queue.Left:
		return say("site.left", "site.left_advice")
	}
	return say("site.cancelled", "kiosk.help_staff")
}

func (v *visit) called(c public.Call) standing {
	if c.Stay {
		return standing{v.t("kiosk.place_stay"), []string{v.t("kiosk.we_come")}}
	}
	s := standing{Headline: v.t("kiosk.place_called", "Desk", strconv.Itoa(c.Desk))}
	if where := place(v.lang, c.Room, c.Floor); where != "" {
		s.Lines = []string{v.t("site.where", "Where", where)}
	}
	return s
}

func (v *visit) waiting(t *public.Ticket) standing {
	s := standing{Headline: v.say(phrase.Plural("kiosk.paper_ahead", t.Ahead))}
	if t.Ahead == 0 {
		s.Headline = v.t("kiosk.nobody")
	}
	add := func(key string, pairs ...string) { s.Lines = append(s.Lines, v.t(key, pairs...)) }
	switch {
	case t.KeptToNext:
		add("site.kept")
	case t.Postponed != 0:
		add("site.postponed", "Time", v.clock(t.Postponed))
	case t.Unstaffed:
		add("site.unstaffed")
	case !t.Wait.Known:
		add("kiosk.paper_unknown")
	case t.Wait.AtOnce():
		add("kiosk.paper_at_once")
	default:
		add("site.expected", "Wait", v.say(phrase.Wait(t.Wait.From, t.Wait.To)))
	}
	if t.Absent {
		add("site.absent")
	}
	if t.Booked != 0 {
		add("site.booked", "Time", v.clock(t.Booked))
	}
	return s
}
