package setup

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// slotNotes leads from the changed length of service i to each offer whose slots have not followed it. The offer is not
// changed for her, since it may have other services, and appointments that stand.
func (pb *pageBuilder) slotNotes(i int) {
	s := pb.draft.Services[i]
	old, existed := pb.base.Service(s.ID)
	if !existed || old.Minutes == s.Minutes || s.Minutes <= 0 {
		return
	}
	for n, o := range pb.draft.Appointments {
		if !slices.Contains(o.Services, s.ID) || pb.isSlotSettled(o) {
			continue
		}
		id := "slot " + string(o.ID)
		open := pb.button("show "+id, "bookingrules.do_slot", "", func() { pb.goTo(itemPath("appointments", n) + ".minutes") })
		text := phrase.Plural("bookingrules.slot_stays", o.Minutes, "Name", say(pb.lang, offerName(&pb.draft, o, pb.lang)))
		pb.Add(page.Block{Kind: page.Note, ID: id, Text: text, Items: []screen.Item{open}})
	}
}

// isSlotSettled reports whether an offer's slots fit its longest service, or were just given a length that is enough.
func (m *Model) isSlotSettled(o plan.Offer) bool {
	longest := longestOf(&m.draft, o.Services)
	if o.Minutes < longest {
		return false
	}
	isAsBefore := slices.ContainsFunc(m.base.Appointments, func(old plan.Offer) bool { return old.ID == o.ID && old.Minutes == o.Minutes })
	return o.Minutes <= slotFor(&m.draft, o.Services) || !isAsBefore
}
