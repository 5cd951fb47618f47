package setup

import (
	"cmp"
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// The user can read days from an iCalendar file. A preview lets her untick some names, and choose
// whether the days replace the public holidays or are extra days off. The days then go into the
// draft, and the review opens.

// ReadHolidays is an intent to read the whole-day events of a calendar file, from Now on.
type ReadHolidays struct {
	Path string
	Now  time.Time
	Zone *time.Location

	Encoding string // chosen by the user, after a HolidaysRead with a Sample
}

// HolidaysRead is the result of ReadHolidays.
type HolidaysRead struct {
	Days         []Holiday // by date
	SkippedTimed int       // events that were left out, since they last only part of a day
	Sample       []byte    // a few words of a file whose encoding the user has to choose
	Error        phrase.Text
}

// Holiday is a day of a calendar file.
type Holiday struct {
	Date       calendar.Date
	Name       string
	Observance bool // the file says that it is no day off
}

// holidayFileID is the button that reads a calendar file, and its dialog.
const holidayFileID = "holiday_file"

func (m *Model) chooseHolidayFile() {
	m.request(page.ChooseFile{
		ID:      holidayFileID,
		Title:   m.title(holidaysPageID),
		Folder:  m.folder,
		Endings: []string{".ics", ".ical", ".txt"},
	})
}

// readHolidays requests that a file is read in the draft's time zone, or in the office's if that is
// invalid.
func (m *Model) readHolidays(path, encoding string) {
	zone, _ := time.LoadLocation(m.draft.Zone)
	m.awaitFile(ReadHolidays{Path: path, Now: m.now.Time(), Zone: cmp.Or(zone, m.cfg.Zone), Encoding: encoding})
}

// onHolidaysRead opens the preview of a calendar file, or the question about its encoding. Its
// observances are left out at first.
func (m *Model) onHolidaysRead(read HolidaysRead) {
	request, isAwaited := m.files.awaited.(ReadHolidays)
	if !isAwaited { // the user has left the page while the file was read
		return
	}
	if !read.Error.Empty() {
		m.nav.Warn(read.Error)
		return
	}

	// Poland's holidays are built in, so there a file is taken to add days off. Abroad it is taken to list the holidays.
	m.files = fileState{holidays: read, path: request.Path, addsDaysOff: !m.draft.Abroad()}
	for _, h := range read.Days {
		if h.Observance {
			m.files.tickHoliday(h.Name, false)
		}
	}
	m.openPage(holidaysPageID)
}

// names returns each name once, in the order of its first date.
func (r HolidaysRead) names() (all []string) {
	for _, h := range r.Days {
		if !slices.Contains(all, h.Name) {
			all = append(all, h.Name)
		}
	}
	return all
}

// tickHoliday includes or leaves out all the file's days with a name.
func (f *fileState) tickHoliday(name string, on bool) {
	f.unticked = slices.DeleteFunc(slices.Clone(f.unticked), func(other string) bool { return other == name })
	if !on {
		f.unticked = append(f.unticked, name)
	}
}

// chosenHolidays returns the ticked days. If two have the same date, the first gives the name.
func (f fileState) chosenHolidays() (days []calendar.Closure) {
	for _, h := range f.holidays.Days {
		isDateTaken := days != nil && days[len(days)-1].Date == h.Date
		if !isDateTaken && !slices.Contains(f.unticked, h.Name) {
			name := []rune(plan.Tidy(h.Name))
			days = append(days, calendar.Closure{Date: h.Date, Reason: string(name[:min(len(name), plan.MaxText)])})
		}
	}
	return days
}

// changesNothing reports whether a day off is in the past, or every building is closed then anyway.
func (m *Model) changesNothing(off calendar.Closure) bool {
	day := m.draft.On(off.Date)
	return off.Date.Before(m.today()) || !slices.ContainsFunc(m.draft.Sites, func(s plan.Site) bool { return day.Site(s.ID).Open })
}

// fileContentID is the ID of the choice between public holidays and extra days off.
const fileContentID = "file_holds"

func fileContentName(addsDaysOff bool) phrase.Text {
	if addsDaysOff {
		return phrase.T("holidays.extra")
	}
	return phrase.T("holidays.national")
}

// fileContentOptions returns the two answers to what a file holds. Extra days off set addsDaysOff, and national holidays
// clear it.
func fileContentOptions(addsDaysOff *bool) []builder.Option {
	values := []bool{true, false}
	return builder.OneOf(*addsDaysOff, builder.Setter(addsDaysOff), fileContentName, values...)
}

// holidaysPage builds the preview of a calendar file: the names to tick on the left, and the
// resulting days on the right.
func (pb *pageBuilder) holidaysPage() {
	if sample := pb.files.holidays.Sample; len(sample) > 0 {
		pb.encodingPage(sample, pb.readHolidays)
		return
	}

	v := pb.previewer()
	days := pb.files.chosenHolidays()
	ticked := len(days) // counted before the days that change nothing are dropped

	explanation := "holidays.how"
	label := "holidays.do_take"
	putInDraft := pb.takeHolidays
	if pb.files.addsDaysOff {
		days = slices.DeleteFunc(days, pb.changesNothing)
		explanation = "holidays.how_extra"
		label = "holidays.do_add"
		putInDraft = pb.addDaysOff
	}

	const namesShare = 0.45 // of the page's width
	pb.Page = page.Page{Focus: nextID, LeftShare: namesShare}
	pb.UseColumn(&pb.Page.Top)
	pb.Choice(fileContentID, "holidays.holds", fileContentOptions(&pb.files.addsDaysOff))
	pb.SmallPrint(phrase.T(explanation))
	if n := pb.files.holidays.SkippedTimed; n > 0 {
		pb.Note(page.Info, phrase.T("holidays.timed", "Number", itoa(n))).ID = "timed"
	}

	pb.UseColumn(&pb.Page.Left)
	for _, name := range pb.files.holidays.names() {
		isTicked := !slices.Contains(pb.files.unticked, name)
		box := pb.Checkbox("holiday "+name, "", isTicked, func(on bool) { pb.files.tickHoliday(name, on) })
		box.Text = holidayName(calendar.OwnHoliday, name)
	}

	pb.UseRightColumn()
	if n := ticked - len(days); n > 0 {
		pb.Note(page.Info, phrase.T("holidays.closed_anyway", "Number", itoa(n))).ID = "closed_anyway"
	}
	pb.Add(page.Block{
		Kind: page.LabelValues,
		ID:   "days",
		Rows: builder.Map(days[:min(len(days), calendar.MaxHolidays)], func(d calendar.Closure) page.Row {
			return page.Row{Text: holidayName(calendar.OwnHoliday, d.Reason), End: phrase.Literal(v.weekday(d.Date))}
		}),
	})

	next := pb.nextButton(label, func() {
		putInDraft(days)
		pb.openReview()
		pb.focusOn(applyID)
	})
	switch {
	case ticked == 0:
		pb.Page.Bar = phrase.T("holidays.none_ticked")
		next.Off = true
	case len(days) == 0:
		pb.Page.Bar = phrase.T("holidays.none_new")
		next.Off = true
	case len(days) > calendar.MaxHolidays:
		pb.Page.Bar = phrase.T("holidays.too_many", "Most", itoa(calendar.MaxHolidays))
		next.Off = true
	default:
		count := localize(pb.lang, phrase.Plural("setup.days", len(days)))
		pb.Page.Bar = phrase.T("holidays.until", "Days", count, "Date", v.date(days[len(days)-1].Date))
	}
	pb.Page.Buttons = []screen.Item{pb.backButton(pb.goBack), next}
}

// takeHolidays makes days the office's own holidays in the draft.
func (m *Model) takeHolidays(days []calendar.Closure) {
	m.forgetTyped(func(t fieldText) bool { return isWithin(t.id, holidayDays) })
	m.editDraft(func(p *plan.Plan) { p.Hours.Holidays = calendar.HolidayList{Own: true, Days: days} })
}
