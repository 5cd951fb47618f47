package setup

import (
	"cmp"
	"time"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/holidayfile"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// The user can read public holidays or extra days off from an iCalendar file. Package holidayfile is its
// preview. The days go into the draft and not into the calendar in force, so that the review can show
// whose appointments would be cancelled.

// HolidaysItem opens the public holidays, in section.Hours.
const HolidaysItem = forms.HolidaysPart

// ReadHolidays is an intent to read the whole-day events of a calendar file, from Now on.
type ReadHolidays struct {
	Path string
	Now  time.Time
	Zone *time.Location

	Encoding string // chosen by the user, after a HolidaysRead with a Sample
}

// HolidaysRead is the result of ReadHolidays.
type HolidaysRead struct {
	Days         []holidayfile.Day // by date
	SkippedTimed int               // events that were left out, since they last only part of a day
	Sample       []byte            // a few words of a file whose encoding the user has to choose
	Error        phrase.Text
}

// readHolidays requests that a file is read in the draft's time zone, or in the office's if that is
// invalid.
func (m *Model) readHolidays(path, encoding string) {
	zone, _ := time.LoadLocation(m.draft.Plan().Zone)
	m.awaitFile(ReadHolidays{Path: path, Now: m.office.Now.Time(), Zone: cmp.Or(zone, m.office.Zone), Encoding: encoding})
}

// onHolidaysRead opens the preview of a calendar file, or the question about its encoding.
func (m *Model) onHolidaysRead(read HolidaysRead) {
	request, isAwaited := m.files.awaited.(ReadHolidays)
	if !isAwaited { // the user has left the page while the file was read
		return
	}
	if !read.Error.Empty() {
		m.nav.Warn(read.Error)
		return
	}

	m.files = fileState{path: request.Path, sample: read.Sample, holidays: holidayfile.New(m.draft.Plan(), read.Days, read.SkippedTimed)}
	m.openPage(holidaysPageID)
}

func (m *Model) holidayPage(b *builder.Builder, p *page.Page) {
	facts := holidayfile.Facts{Plan: m.draft.Plan(), Today: m.office.Today(), Lang: m.lang}
	m.files.holidays.Build(b, p, facts, holidayfile.Exits{ReplaceHolidays: m.replaceHolidays, AddDaysOff: m.addDaysOff, Leave: m.goBack})
}

func (m *Model) replaceHolidays(change func(*plan.Plan)) {
	m.draft.ForgetInputs(forms.HolidayDays)
	m.draft.Edit(m.office.Time(), change)
	m.openReview()
	m.focusOn(applyID)
}

func (m *Model) addDaysOff(entries []plan.CalendarEntry) {
	m.draft.AddEntries(m.office.Time(), entries)
	m.leadsToCalendar = true
	m.openReview()
	m.focusOn(applyID)
}
