package content

import (
	"slices"
	"strconv"

	"okienko/internal/text/noticetext"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/office/signage"
)

// The web and the kiosk show only so many items of a unit, up to a total size. This file finds the
// items that those limits leave out, so that the list and the status line can name them.

// webToday records which items the web and the kiosk show, and which their limits on number and
// size leave out. Finding out means encoding them all, so the result is cached until the items or
// the plan change, or something begins or ends.
type webToday struct {
	items []signage.Item
	plan  *plan.Plan
	until queue.Moment

	shown   map[signage.ItemID]bool
	leftOut map[plan.UnitID][]signage.ItemID
}

// findWebToday recomputes mo.web, unless it is still valid.
func (mo *monitor) findWebToday() {
	ov := mo.office
	if len(ov.signage.WebUnits) == 0 {
		mo.web = webToday{}
		return
	}
	if isSameSlice(mo.web.items, ov.signage.Items) && mo.web.plan == ov.plan && ov.now < mo.web.until {
		return
	}

	notices, until := noticetext.Today(&ov.signage, &queue.State{Plan: *ov.plan}, ov.local(ov.now))
	mo.web = webToday{
		items:   ov.signage.Items,
		plan:    ov.plan,
		until:   until,
		shown:   map[signage.ItemID]bool{},
		leftOut: map[plan.UnitID][]signage.ItemID{},
	}

	for _, unit := range notices.Units {
		for _, n := range unit.Items {
			mo.web.shown[n.ID] = true
		}
		if unit.LeftOut == 0 {
			continue
		}
		due, _ := ov.signage.OnWeb(unit.Unit, ov.queryOn(signage.Screen{}, ov.now))
		for _, item := range due {
			if !mo.web.shown[item.ID] {
				mo.web.leftOut[unit.Unit] = append(mo.web.leftOut[unit.Unit], item.ID)
			}
		}
	}
}

func (mo *monitor) isLeftOut(item signage.Item) bool {
	return slices.Contains(mo.web.leftOut[item.Unit], item.ID)
}

// leftOutText names the items of a unit that are beyond the limits. It is empty if there are none.
func (mo *monitor) leftOutText(u plan.UnitID) phrase.Text {
	ids := mo.web.leftOut[u]
	if len(ids) == 0 {
		return phrase.Text{}
	}
	return phrase.T("onweb.left_out", "Titles", mo.office.titles(ids))
}

// limitsText states the limits, and how to make room.
func limitsText() phrase.Text {
	const bytesInKB = 1000
	return phrase.T("onweb.limits", "Items", strconv.Itoa(public.MaxNotices), "Size", strconv.Itoa(public.MaxNoticeBytes/bytesInKB))
}

func (pb *itemPages) leftOutNote(item signage.Item) {
	if pb.monitor.isLeftOut(item) {
		pb.Warning(pb.office.sentences(phrase.T("onweb.is_left_out"), limitsText()))
	}
}
