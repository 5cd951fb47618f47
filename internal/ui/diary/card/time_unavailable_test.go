package card_test

import (
	"fmt"
	"testing"
	"time"

	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// lineAboveTimes returns the note between the field for the time and its suggestions, or "".
func (h *host) lineAboveTimes() string {
	blocks := h.page().Blocks()
	for i, b := range blocks {
		if b.ID == card.TimesID && blocks[i-1].Kind == page.Note {
			return plain(h.session().Localize(blocks[i-1].Text))
		}
	}
	return ""
}

// withFullTuesday books every time of the 24th. On Wednesdays the tax has no bookable times, and on
// the 26th its desk is away.
func withFullTuesday(t *testing.T) *host {
	h := newHost(t, func(p *plan.Plan) { p.Appointments[0].Hours[time.Wednesday] = calendar.Span{} })
	for minute := 9 * 60; minute < 15*60; minute += 30 {
		h.must(h.rival(fmt.Sprintf("24.11 %d:%02d", minute/60, minute%60), booking.Contact{}))
	}
	thursday := calendar.Date{Year: 2026, Month: time.November, Day: 26}
	h.must(queue.SaveEntry{Entry: plan.CalendarEntry{
		ID: "leave", What: plan.Away, When: calendar.Between(thursday, thursday), Who: plan.Subjects{Desks: []plan.DeskID{"d3"}},
	}})
	return h
}

func TestATypedDayWithoutFreeTimesSaysSo(t *testing.T) {
	h := withFullTuesday(t)
	for text, line := range map[string]string{
		"24.11":       "No free times on Tuesday, 24 November.",
		"tomorrow 10": "No free times on Tuesday, 24 November.",
		"tuesday":     "No free times on Tuesday, 24 November.",
		"25.11":       "Residents cannot book this service on Wednesday, 25 November.",
		"25.11 14":    "Residents cannot book this service on Wednesday, 25 November.",
		"26.11":       "This service is closed on Thursday, 26 November.",
		"28.11":       "Closed on Saturday, 28 November.",
		"28.11 10:00": "Closed on Saturday, 28 November.",

		// The day has free times, or no day is typed.
		"": "", "14": "", "27.11": "", "friday 15": "", "27.11 8:00": "", "15.01": "", "zebra": "",
	} {
		h.begin("pod", enter, text)
		if got := h.lineAboveTimes(); got != line {
			t.Errorf("%q: got %q above the times, want %q", text, got, line)
		}
	}
}

func TestATypedDateIsNeverReplacedByAnotherDay(t *testing.T) {
	const tuesday, wednesday, friday = "Tuesday, 24 November", "Wednesday, 25 November", "Friday, 27 November"

	h := withFullTuesday(t)
	for text, day := range map[string]string{
		"24.11": tuesday, "24.11 14": tuesday, "tomorrow": tuesday, "tom": tuesday, "tomorrow after 10": tuesday,
		"25.11 14": wednesday, "27.11 15": friday, "27 November 15": friday,

		// These name no single date.
		"tuesday": "Tuesday, 1 December", "from 24.11": friday, "from tomorrow": friday,
	} {
		h.begin("pod", enter, text)
		s := h.session()
		if got := plain(s.DayName(h.card.Visit(s).Day)); got != day {
			t.Errorf("%q: %s is chosen, want %s", text, got, day)
		}
	}
}

func TestTheTimesAfterAFullDateAreListedButNotChosen(t *testing.T) {
	h := withFullTuesday(t)
	h.begin("pod", enter, "24.11", enter)
	h.shows("Choose a time from the list")

	h.do(card.Down, enter, enter)
	h.wantTime("27.11 9:00")
}

func TestTheLastTimeOfATypedDateIsNotReplacedWhenItIsTaken(t *testing.T) {
	h := newHost(t)
	h.begin("pod", enter, "24.11 after 14:30", enter)
	h.must(h.rival("24.11 14:30", booking.Contact{}))
	h.do(enter)

	s := h.session()
	want(h, "the day", plain(s.DayName(h.card.Visit(s).Day)), "Tuesday, 24 November")
	want(h, "is still new", h.card.IsNew(), true)
}

func TestATypedDayThatTakesNoNewBookingsSaysSo(t *testing.T) {
	tuesday := calendar.Date{Year: 2026, Month: time.November, Day: 24}
	for during, line := range map[calendar.Span]string{
		{}:                          "No new bookings are taken for Tuesday, 24 November.",
		{From: 9 * 60, To: 15 * 60}: "No free times on Tuesday, 24 November.", // the service is open for longer
		{From: 9 * 60, To: 12 * 60}: "",
	} {
		h := newHost(t)
		h.must(queue.SaveEntry{Entry: plan.CalendarEntry{
			ID: "busy", What: plan.NoNewBookings, When: calendar.Between(tuesday, tuesday), During: during,
			Who: plan.Subjects{Services: []plan.ServiceID{"tax"}},
		}})
		h.begin("pod", enter, "24.11")
		want(h, "the line", h.lineAboveTimes(), line)
	}
}

func TestTurningFromAFreeDayDoesNotCallItFull(t *testing.T) {
	h := newHost(t)
	h.begin("pod", enter, "24.11", card.DayAfter)
	want(h, "the line", h.lineAboveTimes(), "")
}

func TestTheLineAboutATypedDayFollowsTheOffice(t *testing.T) {
	h := withFullTuesday(t)
	h.begin("pod", enter, "26.11")
	e, _ := h.office.Queue.Plan.Entry("leave")
	h.must(queue.RemoveEntry{Entry: e.ID, Version: e.Version})
	want(h, "the line", h.lineAboveTimes(), "")
}
