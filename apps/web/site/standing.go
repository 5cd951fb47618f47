package site

import (
	"slices"
	"strconv"

	"okienko/internal/text/answer"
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
		return v.called(t)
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

func (v *visit) called(t *public.Ticket) standing {
	switch {
	case t.Call.Stay:
		return standing{v.t("kiosk.place_stay"), []string{v.t("kiosk.we_come")}}
	case t.Answered:
		return standing{Headline: v.t("answer.was_called", "Time", v.clock(t.Call.At), "Where", v.say(answer.Destination(t.Call, v.lang)))}
	}
	return standing{Headline: v.say(answer.Turn(t.Call, v.lang))}
}

func (v *visit) waiting(t *public.Ticket) standing {
	a := t.Answer()
	var lines []string
	if ahead := answer.Ahead(a, v.zone); !ahead.Empty() {
		lines = append(lines, v.say(ahead))
	}
	switch {
	case t.KeptToNext:
		lines = append(lines, v.t("site.kept"))
	case t.Postponed != 0:
		lines = append(lines, v.t("site.postponed", "Time", v.clock(t.Postponed)))
	default:
		for _, line := range answer.Lines(a, v.lang, v.zone) {
			lines = append(lines, v.say(line))
		}
		if !a.Staffed {
			lines = append(lines, v.t("site.alert_place"))
		}
	}
	if t.Absent {
		lines = slices.Insert(lines, 0, v.t("site.absent"))
	}
	return standing{lines[0], lines[1:]}
}
