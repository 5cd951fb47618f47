package slide

import (
	"strings"
	"testing"

	"okienko/office/queue"
	"okienko/office/signage"
)

func TestPeriods(t *testing.T) {
	p := newPage(signage.Slide{Variant: signage.Polish}, lookAt(landscape), 1920, 1080)
	for want, m := range map[string][2]queue.Moment{
		"":                                         {},
		"Niedziela, 20 grudnia":                    {at(20, 0, 0), at(21, 0, 0)},
		"Niedziela, 20 grudnia, 17:00":             {at(20, 17, 0), 0},
		"Jutro, 15 grudnia, 8:00–14:00":            {at(15, 8, 0), at(15, 14, 0)},
		"Dziś, 14 grudnia, 0:00–12:00":             {at(14, 0, 0), at(14, 12, 0)},
		"4–15 stycznia":                            {at(35, 0, 0), at(47, 0, 0)},
		"Od 28 grudnia do 3 stycznia":              {at(28, 0, 0), at(35, 0, 0)},
		"Od 16 grudnia, 22:00 do 17 grudnia, 6:00": {at(16, 22, 0), at(17, 6, 0)},
		"Do 31 grudnia 2027":                       {0, at(397, 0, 0)},
	} {
		if got := capitalize(p.period(signage.Content{At: m[0], Until: m[1]})); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAnEventWithoutAnEndShowsNoneAndStaysAnHour(t *testing.T) {
	begins := func(title string, hour int) signage.Event {
		return signage.Event{Title: title, From: at(14, hour, 0), Until: at(14, hour, 0)}
	}
	c := signage.Content{Kind: signage.Events, Data: signage.Data{Events: []signage.Event{begins("Apel", 9), begins("Sesja", 10), begins("Bal", 19)}}}
	if got := shownBy(sample{content: c}, landscape); strings.Contains(got, "Apel") || !strings.Contains(got, "10:00") || strings.Contains(got, "–") {
		t.Errorf("got %v, want 10:00 without a range, and no \"Apel\"", got)
	}
}

func TestAnEndThatMayBeMadeUpIsNotShown(t *testing.T) {
	for hour := 16; hour < 19; hour++ {
		stored := signage.Event{Title: "Bal", From: at(15, hour, 0), Until: at(15, 19, 0)}
		for _, all := range [][]signage.Event{{stored}, {stored, stored}, {stored.WithRealEnd()}} {
			got := shownBy(sample{content: signage.Content{Kind: signage.Events, Data: signage.Data{Events: all}}}, landscape)
			if strings.Contains(got, "19:00") != (hour == 16 || all[0].RealEnd) {
				t.Errorf("%+v: %s, want 19:00 only where it is a real end", all, got)
			}
		}
	}
}

func TestWordsThatAreNoDateAndStyledLettersAreShownPlainly(t *testing.T) {
	for _, kind := range []signage.Kind{signage.Notice, signage.Outage} {
		c := signage.Content{Kind: kind, Title: signage.Text{PL: "𝗝𝗼𝗴𝗮"}, Timing: signage.Timing{AsTyped: "wtorki wieczorem"}}
		if p := compose(signage.Slide{Content: c}, lookAt(tightScreen)); !saysAll(p, "Joga") || !saysAll(p, "Wtorki wieczorem") {
			t.Errorf("%s: got %s, want its title and its words for a date", kind, said(p))
		}
	}
}
