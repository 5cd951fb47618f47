package screens

import (
	"slices"
	"strings"
	"time"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/signage"
)

// This file has the part of a screen's settings form in which a manager chooses when the screen is
// lit (switched on): always, around the opening hours, or at hours typed for each weekday.

// weekdays lists the days in the order of the form. The ID of a day's field is the day's String.
var weekdays = []time.Weekday{time.Monday, time.Tuesday, time.Wednesday, time.Thursday, time.Friday, time.Saturday, time.Sunday}

// wholeDay is the hours of a day on which the screen is lit from midnight to midnight.
var wholeDay = []signage.DayPart{{From: 0, To: 24 * 60}} // in minutes

// typedHours returns the text of each weekday's field for a schedule. The text is empty for a day
// on which the screen stays dark.
func typedHours(s signage.Schedule) page.Fields {
	days := page.Fields{}
	for _, d := range weekdays {
		days[d.String()] = screenform.HoursOn(s, d)
	}
	return days
}

// hoursInBrief returns a short text that says when a screen is lit today.
func (m *Model) hoursInBrief(s signage.Settings) string {
	hours := screenform.HoursOn(s.Lit, m.today().Weekday())
	switch {
	case s.WhenOpen:
		return m.localize(phrase.T("facts.lit_when_open"))
	case s.AlwaysLit():
		return m.localize(phrase.T("screens.hours_always"))
	case hours == "":
		return m.localize(phrase.T("screens.hours_dark_today"))
	default:
		return m.localize(phrase.T("screens.hours_today", "Hours", hours))
	}
}

// litMode is the form's choice of when a screen is lit. Its value is the last part of its label's
// catalogue key.
type litMode string

const (
	litAlways   litMode = "always"
	litWhenOpen litMode = "open" // around the opening hours
	litOwnHours litMode = "own"  // at the hours typed for each weekday
)

func litModeOf(s signage.Settings) litMode {
	switch {
	case s.WhenOpen:
		return litWhenOpen
	case s.AlwaysLit():
		return litAlways
	}
	return litOwnHours
}

// canFollowHours reports whether [litWhenOpen] can be offered for the screens of a unit. The
// unit must have opening hours to follow.
func (m *Model) canFollowHours(u plan.UnitID) bool {
	today := calendar.DateOf(m.env.Now.Time(), m.env.Zone)
	return m.plan.On(today).KeepsHours(u)
}

// litChoice adds the choice of a [litMode], followed by the explanation or the fields of the chosen
// mode.
func (pb *pageBuilder) litChoice() {
	f := &pb.settings
	modes := []litMode{litAlways, litOwnHours}
	if f.mode == litWhenOpen || pb.canFollowHours(f.Unit) {
		modes = slices.Insert(modes, 1, litWhenOpen)
	}
	name := func(mode litMode) phrase.Text { return phrase.T("facts.lit." + string(mode)) }
	pb.Choice("lit", "screens.field_hours", builder.OneOf(f.mode, builder.Setter(&f.mode), name, modes...))

	switch f.mode {
	case litWhenOpen:
		pb.SmallPrint(phrase.T("facts.lit_how"))
	case litOwnHours:
		pb.hoursForm()
	}
}

// hoursForm adds a field for each weekday's hours, and a button that copies Monday's hours to
// Tuesday through Friday.
func (pb *pageBuilder) hoursForm() {
	f := &pb.settings.days
	for _, d := range weekdays {
		b := pb.field(f, d.String(), "")
		shortName := strings.ToLower(d.String()[:3]) // such as "mon"
		b.Text = phrase.T("setup.field." + shortName)
		b.Empty = phrase.T("screens.hours_none")
		b.HalfWidth = true
	}

	pb.SmallPrint(phrase.T("screens.hours_how"))
	pb.Actions("hours",
		pb.Button("like_monday", phrase.T("setup.do_week"), func() {
			for d := time.Tuesday; d <= time.Friday; d++ {
				f.write(d.String(), f.typed[time.Monday.String()])
			}
		}),
	)
}

// readHours parses the weekday fields into a schedule; it is the inverse of [typedHours]. It also
// returns an error for each invalid field. The schedule is usable only if there are none.
func readHours(days page.Fields) (signage.Schedule, fieldErrors) {
	const maxParts = 4 // in a day; "8-12, 16-20" has two parts
	lit := signage.Schedule{Week: make([][]signage.DayPart, len(weekdays))}
	errs := fieldErrors{}
	isAlwaysLit, isEverLit := true, false

	for _, d := range weekdays {
		parts, ok := screenform.ParseHours(days[d.String()])
		if !ok || len(parts) > maxParts {
			errs[d.String()] = phrase.T("screens.wrong_hours")
		}
		lit.Week[d] = parts
		isAlwaysLit = isAlwaysLit && slices.Equal(parts, wholeDay)
		isEverLit = isEverLit || len(parts) > 0
	}

	if isAlwaysLit { // stored as no schedule at all
		lit = signage.Schedule{}
	} else if !isEverLit && len(errs) == 0 {
		errs[weekdays[0].String()] = phrase.T("screens.never_lit")
	}
	return lit, errs
}
