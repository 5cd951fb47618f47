package slide

import (
	"path/filepath"
	"strings"
	"testing"

	"okienko/office/calendar"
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
			if !strings.Contains(got, state) || !strings.Contains(got, "8:00–12:00, 13:00–16:00") || strings.Contains(got, "rzerwa") != (hour == 12) || strings.Contains(got, "…") {
				t.Errorf("%s at %d: %s", name, hour, got)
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
			if got := said(p); !strings.Contains(got, "31 grudnia zamknięte") || !strings.Contains(got, "1 stycznia zamknięte") || p.crowded() {
				t.Errorf("%s: %s", name, got)
			}
		}
	}
}
