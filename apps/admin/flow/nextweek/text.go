package nextweek

import (
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"okienko/apps/admin/flow/statistics"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/staffing"
)

func (m Model) localize(t phrase.Text) string { return i18n.Localize(m.env.Lang, t) }

func (m Model) joined(texts []phrase.Text) phrase.Text {
	return phrase.Literal(i18n.LocalizeAll(m.env.Lang, texts))
}

func (m Model) departmentName(id plan.DepartmentID) string {
	department, _ := m.lastRequest.Plan.Department(id)
	return department.Brief().In(m.env.Lang)
}

func noon(d calendar.Date) time.Time { return time.Date(d.Year, d.Month, d.Day, 12, 0, 0, 0, time.UTC) }

func capitalized(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	return string(unicode.ToUpper(first)) + text[size:]
}

func (m Model) weekday(d calendar.Date) string { return i18n.Weekday(m.env.Lang, d.Weekday()) }

// period names the week that begins on first, as in "4–10 January".
func (m Model) period(first calendar.Date) string {
	last := first.AddDays(6)
	if first.Month == last.Month {
		return strconv.Itoa(first.Day) + "–" + i18n.DayOfMonth(m.env.Lang, noon(last))
	}
	return i18n.DayOfMonth(m.env.Lang, noon(first)) + " – " + i18n.DayOfMonth(m.env.Lang, noon(last))
}

// dayName returns a text such as "Monday 4.01".
func (m Model) dayName(d calendar.Date) phrase.Text {
	return phrase.Literal(capitalized(m.weekday(d)) + " " + noon(d).Format("2.01"))
}

// isSimulated reports whether a department has enough past visits, and waits that the simulation
// explains.
func isSimulated(d staffing.Department) bool { return !d.TooLittle && !d.Unexplained }

func minutes(wait time.Duration) int { return int(wait.Round(time.Minute).Minutes()) }

// inMinutes returns a text such as "7 minutes".
func (m Model) inMinutes(wait time.Duration) string {
	return m.localize(phrase.Plural("common.minutes", minutes(wait)))
}

// redMark is written after a red figure, for those who cannot see the colour.
const redMark = " !"

// waitsText returns a day's expected wait beside the real wait of past weeks, as far as they are
// known.
func (m Model) waitsText(o staffing.Outlook) phrase.Text {
	unit := " " + m.localize(phrase.T("common.brief.in_minutes"))
	realWait := strconv.Itoa(minutes(o.Real))
	text := strconv.Itoa(minutes(o.Expected)) + unit
	switch {
	case o.Expected == staffing.Unknown && o.Real == staffing.Unknown:
		return phrase.Text{}
	case o.Expected == staffing.Unknown:
		return phrase.T("nextweek.real_wait", "Real", realWait+unit)
	case o.Real != staffing.Unknown:
		text = m.localize(phrase.T("nextweek.waits", "Expected", text, "Real", realWait))
	}
	if o.Miss == staffing.LargeMiss {
		text += redMark
	}
	return phrase.Literal(text)
}

// waitsLegend says what the table of waits shows, and why some of its figures stand out or are absent.
func (m Model) waitsLegend() []phrase.Text {
	all := slices.Concat([]phrase.Text{phrase.T("nextweek.waits_legend")}, m.afterClosures(), m.redLegend())
	var unexplained []string
	for _, d := range m.week.Departments {
		if d.Unexplained {
			unexplained = append(unexplained, m.departmentName(d.ID))
		}
	}
	if unexplained != nil {
		all = append(all, phrase.T("nextweek.unexplained", "Departments", strings.Join(unexplained, "; ")))
	}
	return all
}

// redLegend explains the red figures, if there are any.
func (m Model) redLegend() []phrase.Text {
	for _, d := range m.week.Departments {
		if isSimulated(d) && slices.ContainsFunc(d.Days, func(o staffing.Outlook) bool { return o.Miss == staffing.LargeMiss }) {
			return []phrase.Text{phrase.T("nextweek.red")}
		}
	}
	return nil
}

// afterClosures returns the sentence that names the days which follow a closure, if there are any.
func (m Model) afterClosures() []phrase.Text {
	var names []string
	for _, d := range m.week.Days {
		if d.AfterClosure {
			names = append(names, m.weekday(d.Date))
		}
	}
	if names == nil {
		return nil
	}
	return []phrase.Text{phrase.T("nextweek.after_closure", "Days", strings.Join(names, ", "))}
}

// daysOff names the regular working days on which the office is closed that week.
func (m Model) daysOff() (all []phrase.Text) {
	for i := range 7 {
		date := m.lastRequest.First.AddDays(i)
		usually := m.lastRequest.Plan.On(date).Site("").Usual.Valid()
		if usually && !slices.ContainsFunc(m.week.Days, func(d staffing.Day) bool { return d.Date == date }) {
			all = append(all, phrase.T("nextweek.day_off", "Day", capitalized(m.weekday(date))))
		}
	}
	return all
}

// targetText states the office's longest acceptable wait, and says if some services have their own.
func (m Model) targetText() []phrase.Text {
	limit := m.plan.Rules.Filled().LongestWait
	all := []phrase.Text{phrase.Plural("nextweek.target", limit)}
	if slices.ContainsFunc(m.plan.Services, func(s plan.Service) bool { return s.LongestWait != 0 && s.LongestWait != limit }) {
		all = append(all, phrase.T("nextweek.own_targets"))
	}
	return all
}

// basisText says what the figures rest on.
func (m Model) basisText() []phrase.Text {
	all := append(m.targetText(), phrase.Plural("nextweek.basis", m.week.PastDays))
	if m.begins != "" {
		all = append(all, statistics.BeginningText(m.begins))
	}

	booked := 0
	for _, d := range m.week.Days {
		booked += d.Booked
	}
	if booked > 0 {
		all = append(all, phrase.T("nextweek.booked", "Booked", strconv.Itoa(booked)))
	}
	return append(all, m.daysOff()...)
}
