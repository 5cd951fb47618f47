package queuetext

import (
	"regexp"
	"slices"
	"strconv"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/public"
)

// Directions is a [Destination] split into the fields of a hall display. A display has one column
// of large numbers, which are either all rooms or all desks.
type Directions struct {
	Sign   phrase.Text // what to look for: "Pokój 3"
	Number string      // "3", for the column under Heading; if empty, Sign is written out
	Detail phrase.Text // the desk in a shared room, or the room of a desk
	Floor  phrase.Text // the floor, after the address if that differs; see public.Hall.Displayed
}

// roomNumber matches a room that fits the column of numbers: "7", "104a" or "B12", but not "Kasa".
var roomNumber = regexp.MustCompile(`^\pL?\d[\pL\d./]{0,3}$`)

// DirectionsTo returns the directions for a call. byRoom says that the display's large numbers are
// rooms; see public.CallsByRoom.
func DirectionsTo(c public.Call, byRoom bool, lang string) (d Directions) {
	d.Floor = join(lang, ", ", phrase.Literal(c.Address), Location("", c.Floor, lang))

	leadsToDesk := !byRoom && !c.OwnRoom
	if c.Room == "" || leadsToDesk {
		d.Sign = DeskSign(c.Desk, "")
		d.Detail = i18n.Room(c.Room)
		if !byRoom {
			d.Number = strconv.Itoa(c.Desk)
		}
		return d
	}

	d.Sign = DeskSign(c.Desk, c.Room)
	if byRoom && roomNumber.MatchString(c.Room) {
		d.Number = c.Room
	}
	if !c.OwnRoom {
		d.Detail = desk(c)
	}
	return d
}

// Remark returns the text that follows the sign: "stanowisko 4, piętro 1".
func (d Directions) Remark(lang string) phrase.Text { return join(lang, ", ", d.Detail, d.Floor) }

// OnHold is a display's note for a parked ticket. It appears as its holder leaves, so it must not read like a call.
func OnHold(c public.Shown, lang string) phrase.Text {
	if c.Stage != public.ComeBack {
		return phrase.T("hall.missed_advice")
	}
	where := desk(c.Call)
	if c.OwnRoom {
		where = i18n.Room(c.Room)
	}
	return phrase.T("hall.when_back", "Where", i18n.Localize(lang, where))
}

// Heading returns the heading of a display's column of large numbers.
func Heading(byRoom bool) phrase.Text {
	if byRoom {
		return phrase.T("hall.head_room")
	}
	return phrase.T("hall.head_desk")
}

// CallOrder says who goes first in a hall. It explains in general why some calls are out of order,
// since a label on a single call could reveal somebody's health.
func CallOrder(h public.Hall) phrase.Text {
	switch {
	case h.BookedFirst:
		return phrase.T("hall.booked_first")
	case h.PriorityFirst:
		return phrase.T("hall.priority_first")
	}
	return phrase.Text{}
}

// HallNotes returns the news in a queue's row: [HallSummary] with the reason for a stop. It leaves
// out the wait, which is a newcomer's, since residents would take it for the wait of the numbers
// beside it.
func HallNotes(a public.Answer, lang string, zone *time.Location) []phrase.Text {
	wait := phrase.BriefWaitLimit(a.Wait.To)
	notes := slices.DeleteFunc(HallSummary(a, lang, zone), func(t phrase.Text) bool { return t.Key == wait.Key })

	stop := stopLines(a, lang, zone)
	refusal := Refusal(a, zone)
	if stop != nil && slices.ContainsFunc(notes, func(t phrase.Text) bool { return t.Key == refusal.Key }) {
		stop = stop[1:] // the row already mentions new tickets
	}
	return append(notes, stop...)
}

// IsListedInHall reports whether the hall shows a row. A row without numbers is shown only if it
// has news, such as advice, a break or a stop of tickets. It is no news that a queue is unattended,
// closed or not open yet. allOnMiddayBreak says that all of the hall's queues have their midday
// break, which the display's greeting already mentions.
func IsListedInHall(r public.Row, allOnMiddayBreak bool) bool {
	if len(r.Numbers) > 0 || r.Advice.Concerns(r.People) {
		return true
	}
	worksAsUsual := r.Staffed && r.Status == public.Open
	isOutOfService := r.Unattended() || r.Status == public.Closed || allOnMiddayBreak || r.BeforeOpening
	return !worksAsUsual && !isOutOfService
}

// NumberLines breaks a row's numbers into lines, such as "B009, B014–B021,". Each line has as many
// as fit, and at least one. A run is never broken.
func NumberLines(numbers []string, fits func(line string) bool) (lines []string) {
	for i, number := range numbers {
		if i < len(numbers)-1 {
			number += ","
		}

		if last := len(lines) - 1; last >= 0 && fits(lines[last]+" "+number) {
			lines[last] += " " + number
		} else {
			lines = append(lines, number)
		}
	}
	return lines
}
