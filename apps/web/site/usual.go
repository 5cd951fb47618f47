package site

import (
	"cmp"
	"slices"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/public"
)

// usualDay shows the usual waits of one weekday: in words, and as bars for the eye.
type usualDay struct {
	Name              string
	Quietest, Busiest string // Busiest is empty if the hours hardly differ
	Bars              []bar
}

// bar is one hour in a chart.
type bar struct {
	Hour               int
	X, Middle, Width   float64 // per cent of the chart's width
	Top, Height        int     // in pixels
	Quietest, Labelled bool
}

const (
	barHeight = 44 // of the longest, in pixels
	// Hours whose usual waits differ by fewer minutes are alike.
	notableMinutes = 3
)

func (v *visit) usualDays() []usualDay {
	if len(v.usual) == 0 {
		return nil
	}
	byHour := func(a, b public.Hour) int { return cmp.Compare(a.Hour, b.Hour) }
	c := chart{slices.MinFunc(v.usual, byHour).Hour, slices.MaxFunc(v.usual, byHour).Hour, slices.MaxFunc(v.usual, byMinutes).Minutes}
	var days []usualDay
	for rest := v.usual; len(rest) > 0; {
		n := 1
		for n < len(rest) && rest[n].Weekday == rest[0].Weekday {
			n++
		}
		days, rest = append(days, v.usualDay(rest[:n], c)), rest[n:]
	}
	return days
}

func byMinutes(a, b public.Hour) int { return cmp.Compare(a.Minutes, b.Minutes) }

func (v *visit) usualDay(hours []public.Hour, c chart) usualDay {
	best, worst := slices.MinFunc(hours, byMinutes), slices.MaxFunc(hours, byMinutes)
	tell := func(key string, h public.Hour) string {
		wait := v.say(phrase.Plural("common.minutes", max(1, h.Minutes)))
		return v.t(key, "Hours", phrase.HourMinute(h.Hour, 0)+"–"+phrase.HourMinute(h.Hour+1, 0), "Wait", wait)
	}
	d := usualDay{Name: i18n.Weekday(v.lang, best.Weekday)}
	if worst.Minutes-best.Minutes < notableMinutes {
		d.Quietest = v.t("site.usual_alike", "Wait", v.say(phrase.Plural("common.minutes", max(1, worst.Minutes))))
	} else {
		d.Quietest, d.Busiest = tell("site.usual_quietest", best), tell("site.usual_busiest", worst)
	}
	for _, h := range hours {
		b := c.bar(h)
		b.Quietest = d.Busiest != "" && h == best
		d.Bars = append(d.Bars, b)
	}
	return d
}

// chart is the scale that all weekdays share.
type chart struct{ first, last, longest int }

func (c chart) bar(h public.Hour) bar {
	columns := c.last - c.first + 1
	step := 100 / float64(columns)
	left, height := step*float64(h.Hour-c.first), max(2, barHeight*h.Minutes/max(1, c.longest))
	return bar{
		Hour: h.Hour, X: left + step/10, Middle: left + step/2, Width: step * 0.8, Top: barHeight - height, Height: height,
		Labelled: columns <= 13 || h.Hour%2 == 0,
	}
}
