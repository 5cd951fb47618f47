package slide

import (
	"image"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"okienko/internal/brand/brandtest"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/signage"
)

func TestOpeningHoursTellTheMiddayBreak(t *testing.T) {
	s := sampleNamed("hours").first(signage.Polish)
	for name, screen := range usual {
		l := lookAt(screen)
		for i := range l.Plan.Units {
			week := &l.Plan.Units[i].Hours.Week
			for day := range week {
				week[day] = week[day].Without(calendar.Break{From: 12 * 60, To: 13 * 60})
			}
		}
		for hour, state := range map[int]string{11: "do 12:00", 12: "dziś, 13:00", 13: "do 16:00"} {
			l.Now = at(15, hour, 0)
			got := said(compose(s, l))
			if !strings.Contains(got, state) || !strings.Contains(got, "8:00–12:00, 13:00–16:00") || strings.Contains(got, "rzerwa") != (hour == 12) || strings.Contains(strings.Replace(got, "… i więcej", "", 1), "…") {
				t.Errorf("%s at %d: %s, want a break only at 12, and no text cut short", name, hour, got)
			}
			if hour == 12 && *gallery != "" {
				save(t, filepath.Join(*gallery, "midday-"+name+".png"), mustDraw(t, s, l))
			}
		}
	}
}

func TestAnExceptionToTheHoursKeepsItsDate(t *testing.T) {
	s := sampleNamed("hours").first(signage.Polish)
	for name, on := range corpusScreens() {
		l := lookAt(on)
		l.Now = at(27, 10, 0)
		for _, p := range []*page{compose(s, l), composeIdle(l)} {
			if got := said(p); !strings.Contains(got, "31 grudnia nieczynne") || !strings.Contains(got, "1 stycznia nieczynne") || p.isCrowded() {
				t.Errorf("%s: %s, want both closed days on a legible page", name, got)
			}
		}
	}
}

func TestHoursThatAreNotTheUnitsAreNamedOrLeftOut(t *testing.T) {
	keepers := map[plan.UnitID]string{"": "Urząd Gminy Lesznowola", "new": "Urząd Gminy Lesznowola", "purple": "Gminny Ośrodek Kultury"}
	for name, on := range corpusScreens() {
		l := lookAt(on)
		l.Plan.Hours, l.Plan.Crest = l.Plan.Units[0].Hours, plan.Crest(brandtest.Tall())
		l.Plan.Units = append(l.Plan.Units, plan.Unit{ID: "new", Name: plan.Names{PL: "Centrum Seniora"}})
		for l.Screen.Settings.Unit = range keepers {
			own := l.Screen.Settings.Unit
			idle := composeIdle(l)
			if got := said(idle); strings.Contains(got, "Teraz otwarte") == (own == "new") || !strings.Contains(got, "10:42") || disorder(idle) != "" {
				t.Errorf("%s: the idle screen of %q says %s, want the time and its own hours, in good order", name, own, got)
			}
			s := sampleNamed("hours")
			for unit, keeper := range keepers {
				s.unit = unit
				p := compose(s.first(signage.Polish), l)
				if own == "new" && unit == "new" && *gallery != "" {
					save(t, filepath.Join(*gallery, "hours-"+name+".png"), sheet([]*image.RGBA{idle.paint(nil), p.paint(nil)}, tightScreen.Panel))
				}
				if strings.Contains(said(p), "Teraz otwarte") == (unit == "new") {
					t.Errorf("%s: the hours of %q say %s, want only a unit with hours to say that it is open", name, unit, said(p))
				}
				p.elements = slices.DeleteFunc(p.elements, func(e element) bool { return e.small })
				if foreign := unit != own || unit == "new"; saysAll(p, keeper) != foreign || p.isCrowded() {
					t.Errorf("%s: the hours of %q on a screen of %q say %s; want %s named: %t", name, unit, own, said(p), keeper, foreign)
				}
			}
		}
	}
}
