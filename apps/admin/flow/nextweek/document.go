package nextweek

import (
	"fmt"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/calendar"
	"okienko/office/staffing"
)

// document returns the whole week for paper.
func (m Model) document() screen.Document {
	r := &screen.Rota{
		Under: phrase.Words(m.plan.Name.In(m.w.Lang)), Lead: m.advice(), Legend: m.waitsLegend(),
		Notes: m.basisText(), Made: phrase.T("figures.made", "Date", calendartext.Date(m.today())),
	}
	for _, d := range m.week.Days {
		r.Days = append(r.Days, m.dayName(d.Date))
	}
	hasChanges := false
	for _, d := range m.week.Departments {
		row := screen.RotaRow{Name: phrase.Words(m.nameOf(d.ID))}
		if d.TooLittle {
			row.Cells = []screen.RotaCell{{Wait: phrase.T("nextweek.few_visits")}}
		}
		for day, o := range d.Days {
			cell := screen.RotaCell{Wait: m.waitsText(o), IsMissed: o.Miss == staffing.LargeMiss}
			if isSimulated(d) {
				cell.Desks = changesText(d.Hours[day], o.Miss)
			}
			row.Cells, hasChanges = append(row.Cells, cell), hasChanges || cell.Desks != ""
		}
		r.Rows = append(r.Rows, row)
	}
	if hasChanges {
		r.Legend = append(r.Legend, phrase.T("nextweek.changes_legend"))
	}
	return screen.Document{Title: phrase.T("nextweek.title", "Period", m.period(m.lastWork.First)), Rota: r}
}

// changesText returns "9–12: +1, 14–16: −1". It leaves out a desk that is spare only briefly, or on a day that misses the target.
func changesText(hours []staffing.Hour, miss staffing.Miss) string {
	change := func(i int) int { return hours[i].Needed - max(0, hours[i].Usual) }
	brief := func(t calendar.TimeOfDay) string { return strings.TrimSuffix(calendartext.Time(t), ":00") }
	var all []string
	for first, last := 0, 0; first < len(hours); first = last + 1 {
		for last = first; last+1 < len(hours) && change(last+1) == change(first); {
			last++
		}
		switch from, to, by := hours[first].Open.From, hours[last].Open.To, change(first); {
		case by > 0:
			all = append(all, fmt.Sprintf("%s–%s: +%d", brief(from), brief(to), by))
		case by < 0 && miss == staffing.NoMiss && to-from >= staffing.MinSpareMinutes:
			all = append(all, fmt.Sprintf("%s–%s: −%d", brief(from), brief(to), -by))
		}
	}
	return strings.Join(all, ", ")
}
