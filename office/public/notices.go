package public

import (
	"encoding/json"
	"math"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// What the information screens show can also be published as text, on the web and at the kiosk.
// Each unit (an institution with its own screens, such as a library) decides that for itself. This
// file collects the notices and limits their size; notices_content.go decides which fields of an
// item are public.

// Limits of one unit's notices. The least urgent and oldest notices are left out.
const (
	MaxNotices     = 200
	MaxNoticeBytes = 500_000 // for all of them together, encoded as JSON
)

// maxOfficeNoticeBytes limits the notices of all units together, since the queues' view waits while they are sent.
const maxOfficeNoticeBytes = 2 * MaxNoticeBytes

// Notices is the part of the public view that has the texts of the information screens. It contains
// no file, and no file's name.
type Notices struct {
	Units []UnitNotices `json:"units,omitempty"` // the units that publish on the web, in the plan's order
}

// UnitNotices is what one unit has published for the web and the kiosk today.
type UnitNotices struct {
	Unit  plan.UnitID `json:"unit,omitempty"`
	Name  plan.Names  `json:"name"`
	Phone string      `json:"phone,omitempty"` // of its building
	Items []Notice    `json:"items,omitempty"` // the urgent first

	LeftOut int `json:"left_out,omitempty"` // how many more are beyond the limits
}

// Notice is the text of one item of the screens' content.
type Notice struct {
	ID        signage.ItemID  `json:"id"`
	Content   signage.Content `json:"content"` // without a title if its screens show none, and without events
	Events    []NoticeEvent   `json:"events,omitempty"`
	Days      []NoticeDay     `json:"days,omitempty"`  // for an item with opening hours: the days from today on
	Until     queue.Moment    `json:"until,omitempty"` // zero if it stays
	Urgent    bool            `json:"urgent,omitempty"`
	IsMarked  bool            `json:"is_marked,omitempty"` // it is Urgent because its editor has marked it, not by its kind
	Cancelled bool            `json:"cancelled,omitempty"`
	Remark    string          `json:"remark,omitempty"`   // about the cancellation
	NewDate   bool            `json:"new_date,omitempty"` // its editor has stamped it, since its event has moved
	IsPart    bool            `json:"is_part,omitempty"`  // its table had no room for all of its file

	// FirstPageSince is when an urgent notice was published, if the first pages may list its title. Otherwise it is zero.
	FirstPageSince queue.Moment `json:"first_page_since,omitempty"`

	DaysOf plan.Names `json:"days_of,omitzero"` // the office's name, if the unit has no hours of its own and Days are the office's
}

// NoticeEvent is a row of a programme.
type NoticeEvent struct {
	Event     signage.Event `json:"event"`
	Cancelled bool          `json:"cancelled,omitempty"`
	Remark    string        `json:"remark,omitempty"`
}

// NoticeDay is a unit's hours on one date.
type NoticeDay struct {
	Date  calendar.Date `json:"date"`
	Hours calendar.Span `json:"hours,omitzero"`
}

// ReadNotices returns today's notices. They do not change before until, unless s or days does.
func ReadNotices(s *signage.State, days plan.Days, at queue.Moment, zone *time.Location) (all Notices, until queue.Moment) {
	// Halve each unit's limit until all fit, so that the longest pages shrink and short ones lose
	// nothing.
	for unitBytes := MaxNoticeBytes; ; unitBytes /= 2 {
		all, until, size := readNoticesWithin(unitBytes, s, days, at, zone)
		if size <= maxOfficeNoticeBytes {
			return all, until
		}
	}
}

// readNoticesWithin is [ReadNotices] with a limit of unitBytes for each unit. size is the number of
// bytes that all units have used.
func readNoticesWithin(unitBytes int, s *signage.State, days plan.Days, at queue.Moment, zone *time.Location) (all Notices, until queue.Moment, size int) {
	until = math.MaxInt64
	query := signage.Query{At: at, Zone: zone, Holidays: days.Holidays()}

	for _, id := range days.Plan.UnitIDs() {
		if !s.HasWeb(id) {
			continue
		}

		items, changesAt := s.OnWeb(id, query)
		until = min(until, changesAt)

		unit, _ := days.Plan.Unit(id)
		own := UnitNotices{Unit: id, Name: unit.Name, Phone: phoneOf(days.Plan, unit)}
		bytesLeft := unitBytes
		for _, item := range items[:min(len(items), MaxNotices)] {
			notice := noticeOf(item)
			if item.Content.Kind == signage.Hours {
				notice.Days, notice.DaysOf = hoursOf(days, id, calendar.DateOf(at.Time(), zone))
			}

			encoded, _ := json.Marshal(notice) // plain data: it cannot fail
			if len(encoded) <= bytesLeft {
				bytesLeft -= len(encoded)
				own.Items = append(own.Items, notice)
			}
		}

		own.LeftOut = len(items) - len(own.Items)
		all.Units = append(all.Units, own)
		size += unitBytes - bytesLeft
	}
	return all, until, size
}

// phoneOf returns the telephone number of a unit's building. The office itself, whose ID is empty,
// has the number of its first building.
func phoneOf(p *plan.Plan, unit plan.Unit) string {
	if unit.ID == "" && len(p.Sites) > 0 {
		return p.Sites[0].Phone
	}
	site, _ := p.Site(unit.Site)
	return site.Phone
}

// hoursOf returns the coming days of a unit. If the unit has no hours of its own, it returns the
// office's days and the office's name, as the screens do.
func hoursOf(days plan.Days, unit plan.UnitID, today calendar.Date) (_ []NoticeDay, owner plan.Names) {
	if days.On(today).KeepsHours(unit) {
		return comingDays(days, unit, today), plan.Names{}
	}
	return comingDays(days, "", today), days.Plan.Name
}

// comingDays returns a unit's hours for up to seven days from today on. It returns nil if the unit
// has no planned hours, as when every day is opened by hand, since seven closed days would mislead.
func comingDays(days plan.Days, unit plan.UnitID, today calendar.Date) (all []NoticeDay) {
	hasHours := false
	for n := range len(calendar.Week{}) {
		day := days.On(today.AddDays(n))
		if !day.KeepsHours(unit) { // the calendar's entry that gave it hours has ended
			break
		}

		opening := day.Unit(unit)
		hasHours = hasHours || opening.Usual.Valid() || (opening.Open && !opening.ByHand)
		all = append(all, NoticeDay{Date: day.Date, Hours: opening.Hours})
	}

	if !hasHours {
		return nil
	}
	return all
}
