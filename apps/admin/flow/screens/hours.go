package screens

import (
	"maps"
	"slices"
	"time"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// The buttons of the lit hours. The fields are named after their weekdays.
const (
	likeMondayID = "like_monday"
	alwaysID     = "always"
)

var week = []time.Weekday{time.Monday, time.Tuesday, time.Wednesday, time.Thursday, time.Friday, time.Saturday, time.Sunday}

var wholeDay = []signage.DayPart{{To: 24 * 60}}

// hoursOn returns a weekday's lit hours as they are typed, or "" if the screen stays dark.
func hoursOn(s signage.Schedule, d time.Weekday) string {
	switch {
	case len(s.Weekdays) > 0 && !slices.Contains(s.Weekdays, d), s.WorkingDays && (d == time.Saturday || d == time.Sunday):
		return ""
	case len(s.Parts)+len(s.Week) == 0:
		return screenform.PartsText(wholeDay)
	}
	return screenform.PartsText(s.PartsOn(d))
}

func typedHours(s signage.Schedule) page.Fields {
	days := page.Fields{}
	for _, d := range week {
		days[d.String()] = hoursOn(s, d)
	}
	return days
}

// hoursChanged reports whether hours have been typed and not yet taken.
func (f settingsForm) hoursChanged() bool { return !maps.Equal(f.days, typedHours(f.Lit)) }

// hoursInBrief returns today's lit hours.
func (m Model) hoursInBrief(s signage.Settings) string {
	switch hours := hoursOn(s.Lit, m.today().Weekday()); {
	case s.AlwaysLit():
		return m.say(phrase.T("screens.hours_always"))
	case hours == "":
		return m.say(phrase.T("screens.hours_dark_today"))
	default:
		return m.say(phrase.T("screens.hours_today", "Hours", hours))
	}
}

func (m Model) hoursPage() page.Page {
	p := page.Page{
		Title: phrase.T("screens.field_hours"), Under: phrase.Words(m.win.Device(m.screen).Name), Share: 0.6,
		Right: []page.Block{
			{Kind: page.Body, Text: phrase.T("screens.hours_how")},
			quiet(phrase.T("screens.hours_alert")),
			{Kind: page.Actions, Items: []screen.Item{
				page.Button(likeMondayID, phrase.T("screens.do_like_monday"), "repeat"), page.Button(alwaysID, phrase.T("screens.do_always"), "clock"),
			}},
		},
		Buttons: []screen.Item{back(), next()},
	}
	for _, d := range week {
		id := d.String()
		p.Left = append(p.Left, page.Block{
			Kind: page.Field, ID: id, Half: true, Text: phrase.Words(i18n.Weekday(m.win.Lang, d)), Value: m.settings.days[id], Fault: m.settings.faults[id],
		})
	}
	return p
}

func (m Model) hoursTakes(msg Msg) (Model, []Intent) {
	f := &m.settings
	if typed, ok := msg.(page.Typed); ok {
		f.days, f.faults = f.days.With(typed), f.faults.without(typed.ID)
	}
	switch msg {
	case page.Pressed{ID: alwaysID}:
		f.days, f.faults = typedHours(signage.Schedule{}), nil
	case page.Pressed{ID: likeMondayID}:
		for _, d := range week[1:5] {
			f.days = f.days.With(page.Typed{ID: d.String(), Text: f.days[time.Monday.String()]})
		}
		f.faults = nil
	case page.Pressed{ID: nextID}:
		return m.takeHours(), nil
	}
	return m, nil
}

func (m Model) takeHours() Model {
	const maxParts = 4 // in a day
	f := &m.settings
	lit, always, ever := signage.Schedule{Week: make([][]signage.DayPart, len(week))}, true, false
	f.faults = faults{}
	for _, d := range week {
		parts, ok := screenform.ReadParts(f.days[d.String()])
		if !ok || len(parts) > maxParts {
			f.faults[d.String()] = phrase.T("screens.wrong_hours")
		}
		lit.Week[d], always, ever = parts, always && slices.Equal(parts, wholeDay), ever || len(parts) > 0
	}
	switch {
	case len(f.faults) > 0:
		return m
	case !ever:
		m.line = page.Warn("screens.line_never_lit")
		return m
	case always:
		lit = signage.Schedule{}
	}
	f.Lit = lit
	return m.turn(setting)
}
