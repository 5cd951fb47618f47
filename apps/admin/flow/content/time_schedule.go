package content

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textlimit"
	"okienko/internal/ui/builder"
	"okienko/office/calendar"
	"okienko/office/signage"
)

// An item's schedule limits when it is shown: to certain hours, weekdays or weeks, and not on certain
// dates. This file builds the editor's tab for that.

var weekdays = []time.Weekday{time.Monday, time.Tuesday, time.Wednesday, time.Thursday, time.Friday, time.Saturday, time.Sunday}

// whenForm builds the tab that says when the item is shown, and whether it goes to the web.
func (pb *editorPages) whenForm() {
	when := &pb.editor.buffer.Edition.Schedule
	pb.webChoice()
	if isOneWarning(&pb.editor.buffer.Edition.Content) { // its own times are on the first tab, and usually suffice
		pb.fields.showFields()
	}

	hours := pb.fields.parsedField("parts", screenform.FormatHours(when.Parts), func(text string) phrase.Text {
		return setScheduleList(when, "editor.fault.parts", func(next *signage.Schedule) (ok bool) {
			next.Parts, ok = screenform.ParseHours(text)
			return ok
		})
	})
	hours.Empty = phrase.T("editor.blank.parts")
	hours.HalfWidth = true

	pb.dayChoice(when)
	pb.dropDown("repeat", pb.repeatOptions(when)).HalfWidth = true

	except := pb.fields.parsedField("except", datesText(when.Except), func(text string) phrase.Text {
		return setScheduleList(when, "editor.fault.except", func(next *signage.Schedule) (ok bool) {
			next.Except, ok = readDates(text, pb.office.dateOf(pb.office.now))
			return ok
		})
	})
	except.HalfWidth = true
	except.MaxLength = textlimit.MaxList
	if len(when.Except) > 0 {
		pb.fields.dateHint(except, phrase.Literal(pb.office.joinFew(builder.Map(when.Except, pb.office.dayInFull))))
	}

	pb.SmallPrint(phrase.T("editor.when_hint"))
	pb.webLink()
}

// dayChoice adds the drop-down in which weekdays are ticked.
func (pb *editorPages) dayChoice(when *signage.Schedule) {
	var options []builder.Option
	tick := func(label phrase.Text, on bool, toggle func()) {
		options = append(options, builder.Option{ID: strconv.Itoa(len(options)), Label: label, On: on, Choose: func() {
			toggle()
			pb.editor.markChanged()
		}})
	}
	for _, d := range weekdays {
		tick(phrase.Literal(pb.office.weekdayName(d)), slices.Contains(when.Weekdays, d), func() { when.Weekdays = screenform.Toggled(when.Weekdays, d) })
	}
	tick(phrase.T("editor.working_days"), when.WorkingDays, func() { when.WorkingDays = !when.WorkingDays })

	b := pb.dropDown("days", options)
	b.Empty = phrase.T("editor.every_day")
	b.HalfWidth = true
	b.MultiSelect = true
}

// setScheduleList changes a list of a schedule by calling read. If read fails, or the rules refuse
// a list that long, it changes nothing and returns the catalogue's text for errorKey.
func setScheduleList(when *signage.Schedule, errorKey string, read func(*signage.Schedule) bool) phrase.Text {
	// The text is first read into an empty schedule, so that a wrong list never reaches the real one.
	var alone signage.Schedule
	isRead := read(&alone)
	trial := signage.Edition{Content: signage.Content{Kind: signage.Notice}, Schedule: alone}
	if !isRead || trial.Wrong() != "" {
		return phrase.T(errorKey)
	}
	read(when)
	return phrase.Text{}
}

// readDates parses a list such as "11.11, 24-26 grudnia".
func readDates(text string, today calendar.Date) (dates []calendar.Date, ok bool) {
	for _, one := range screenform.SplitList(text) {
		days := calendartext.ParseDays(one, today)
		if days == nil {
			return nil, false
		}
		dates = append(dates, days...)
	}
	return dates, true
}

func datesText(dates []calendar.Date) string {
	return strings.Join(builder.Map(dates, calendartext.FormatDate), ", ")
}

// repeat says in which weeks an item is shown.
type repeat struct {
	every   int // 2 is every second week
	ofMonth int // 2 is the second week of each month; 0 is any
}

func repeatOf(when signage.Schedule) repeat { return repeat{max(1, when.EveryWeeks), when.WeekOfMonth} }

func (r repeat) name() phrase.Text {
	switch {
	case r.ofMonth == signage.LastWeek:
		return phrase.T("editor.week.last")
	case r.ofMonth > 0:
		return numbered[int]("editor.week.")(r.ofMonth)
	case r.every > 1:
		return phrase.Plural("editor.every_weeks", r.every)
	}
	return phrase.T("editor.every_week")
}

func (pb *editorPages) repeatOptions(when *signage.Schedule) []builder.Option {
	all := []repeat{
		{1, 0}, {2, 0}, {3, 0}, {4, 0}, {6, 0}, {8, 0}, // every so many weeks
		{1, 1}, {1, 2}, {1, 3}, {1, 4}, {1, signage.LastWeek}, // one week of each month
	}
	if !slices.Contains(all, repeatOf(*when)) {
		all = append(all, repeatOf(*when))
	}
	return pb.editor.bufferOptions(repeatOf(*when), func(r repeat) {
		when.EveryWeeks, when.WeekOfMonth = 0, r.ofMonth
		if r.every > 1 { // the weeks are counted from the beginning
			when.EveryWeeks = r.every
			when.From = cmp.Or(when.From, pb.office.momentOn(pb.office.dateOf(pb.office.now), 0))
			delete(pb.editor.buffer.Typed, "from")
		}
	}, repeat.name, all...)
}

func (ov *officeView) weekdayName(d time.Weekday) string { return i18n.Weekday(ov.env.Lang, d) }
