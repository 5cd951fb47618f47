package preview

import (
	"cmp"
	"slices"
	"sort"
	"strconv"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// An offer ([plan.Offer]) defines the times at which some services can be booked. Hours, absences
// and the time reserved for walk-ins all reduce those times, so the page of an offer previews what
// is really left on the coming days. The offer must have passed the plan's checks.

// daysShown is the number of bookable days in an offer's preview.
const daysShown = 3

// dayCapacity is what can be booked under an offer on one date.
type dayCapacity struct {
	date   calendar.Date
	times  []calendar.TimeOfDay // the starts of the slots
	people int                  // how many people the slots take in all
}

// capacity returns the first n days after today on which an offer has places, from its first day on if
// it has one. It returns fewer days, or nil, if the offer has no more within its horizon.
func (v Previewer) capacity(p *plan.Plan, o plan.Offer, n int) (days []dayCapacity) {
	zone := booking.ZoneOf(v.Office.Zone, v.Office.Now)
	dayBefore := v.Office.Today()
	if o.ChangesAfter(dayBefore) {
		dayBefore = o.From.AddDays(-1)
	}

	// The search covers the offer's horizon, which is how many days ahead residents can book, and
	// at least a week, so that every weekday is tried. booking.Room returns the free slots of a day
	// as if nobody had booked yet. Filled supplies the defaults of the offer's empty fields.
	for ahead := 1; ahead <= max(7, o.Filled().Horizon) && len(days) < n; ahead++ {
		day := dayCapacity{date: dayBefore.AddDays(ahead)}
		day.times, day.people = booking.Room(p, o, zone, day.date)
		if day.people > 0 {
			days = append(days, day)
		}
	}

	return days
}

// ComingDays shows how many people an offer takes on the coming days, or why it takes none.
func (v Previewer) ComingDays(offer plan.Offer) []page.Block {
	table := page.Block{Kind: page.LabelValues, ID: "room"}
	for _, day := range v.capacity(v.Plan, offer, daysShown) {
		hours := calendar.Span{From: day.times[0], To: day.times[len(day.times)-1] + calendar.TimeOfDay(offer.Minutes)}
		table.Rows = append(table.Rows, page.Row{
			Text: phrase.Literal(ShortDay(v.Lang, day.date)),
			End:  phrase.Plural("setup.room_people", day.people, "Hours", calendartext.FormatHours(hours)),
		})
	}

	if table.Rows == nil {
		return []page.Block{{Kind: page.Note, ID: "no_room", Severity: page.Warning, Text: v.whyNoCapacity(offer)}}
	}
	return []page.Block{table}
}

// The reasons for having no places that lie in the offer itself, as keys of the catalogue.
const (
	noRoomForShare = "setup.no_room_share"
	noRoomInHours  = "setup.no_room_hours"
)

// whyNoCapacity explains why an offer has no places. It lifts one limit after another in a copy of
// the plan, and names the limit without which places appear: first the time kept for walk-ins, then
// the absences, then the other calendar entries. If none of them is to blame, the hours are.
func (v Previewer) whyNoCapacity(o plan.Offer) phrase.Text {
	if share, helps := v.ShareThatFits(o); helps {
		return phrase.T(noRoomForShare, "Percent", strconv.Itoa(max(0, share)))
	}

	p := *v.Plan
	o.WalkIn = plan.None // no time is kept for walk-ins
	p.Calendar = slices.DeleteFunc(slices.Clone(p.Calendar), func(e plan.CalendarEntry) bool { return e.What == plan.Away })
	p.Absences = nil
	if v.capacity(&p, o, 1) != nil {
		return phrase.T("setup.no_room_absent")
	}

	p.Calendar = nil
	if v.capacity(&p, o, 1) != nil {
		return phrase.T("usual.no_room_entry")
	}

	return phrase.T(noRoomInHours)
}

// ShareThatFits returns the largest value of WalkIn, in steps of five, with which an offer that has no
// places would get some. It returns false if keeping less time for walk-ins would not help.
func (v Previewer) ShareThatFits(o plan.Offer) (share int, helps bool) {
	const step = 5
	shareAt := func(steps int) int { return cmp.Or(steps*step, plan.None) }
	firstTooLarge := sort.Search(100/step, func(steps int) bool {
		o.WalkIn = shareAt(steps)
		return !v.HasPlaces(o)
	})
	return shareAt(max(0, firstTooLarge-1)), firstTooLarge > 0
}

// WhyNeverBookable says why an offer's own settings leave it without places. It returns empty text if
// the offer has places, or if only an absence or another calendar entry takes them away.
func (v Previewer) WhyNeverBookable(o plan.Offer) phrase.Text {
	if v.HasPlaces(o) {
		return phrase.Text{}
	}
	if why := v.whyNoCapacity(o); why.Key == noRoomForShare || why.Key == noRoomInHours {
		return why
	}
	return phrase.Text{}
}

// FirstTimes lists the slots of an offer on its next bookable day. It returns nil if there is no
// such day.
func (v Previewer) FirstTimes(offer plan.Offer) (blocks []page.Block) {
	for _, day := range v.capacity(v.Plan, offer, 1) { // one day, or none
		times := make([]string, len(day.times))
		for k, t := range day.times {
			times[k] = calendartext.FormatTime(t)
		}
		blocks = append(blocks, page.Block{
			Kind: page.Body,
			ID:   "times",
			Text: phrase.Literal(Weekday(v.Lang, day.date) + ": " + strings.Join(times, ", ")),
		})
	}
	return blocks
}

// HasPlaces reports whether anybody can book under an offer within its horizon.
func (v Previewer) HasPlaces(offer plan.Offer) bool { return v.capacity(v.Plan, offer, 1) != nil }
