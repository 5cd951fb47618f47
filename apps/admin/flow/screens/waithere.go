package screens

import (
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// Tickets name the first of a desk's halls as the place to wait. A display's form says of which desks its hall is that.
const waitHereID = "wait_here"

// waitsIn reports whether a desk's tickets name a hall, after what the user has ticked.
func waitsIn(d plan.Desk, hall plan.HallID, typed page.Fields) bool {
	if text, has := typed[waitHereID+string(d.ID)]; has {
		return text == strconv.FormatBool(true)
	}
	return slices.Index(d.Halls, hall) == 0
}

// withWaiting returns desks with their halls in the order that the user's ticks give, and whether any has changed.
func withWaiting(desks []plan.Desk, hall plan.HallID, typed page.Fields) (all []plan.Desk, hasChanged bool) {
	all = slices.Clone(desks)
	for i, d := range all {
		at := slices.Index(d.Halls, hall)
		if at < 0 || len(d.Halls) == 1 || waitsIn(d, hall, typed) == (at == 0) {
			continue
		}
		first := max(at, 1) // an unticked hall gives way to the next
		all[i].Halls, hasChanged = slices.Concat(d.Halls[first:first+1], d.Halls[:first], d.Halls[first+1:]), true
	}
	return all, hasChanged
}

// waitHereChoice asks only if some desk calls both into the display's hall and into another.
func (pb *pageBuilder) waitHereChoice() {
	hall, showsCalls := pb.soundingHall()
	shared := slices.IndexFunc(pb.plan.Desks, func(d plan.Desk) bool { return len(d.Halls) > 1 && d.CallsInto(hall.ID) })
	if !showsCalls || shared < 0 {
		return
	}
	f := &pb.settings.sound
	var options []builder.Option
	for _, d := range pb.plan.Desks {
		if !d.CallsInto(hall.ID) {
			continue
		}
		isOn := waitsIn(d, hall.ID, f.typed)
		options = append(options, builder.Option{ID: string(d.ID), Label: phrase.Words(strconv.Itoa(d.Number)), On: isOn, Choose: func() {
			if len(d.Halls) == 1 {
				pb.nav.Warn(phrase.T("displayform.only_hall"))
				return
			}
			f.write(waitHereID+string(d.ID), strconv.FormatBool(!isOn))
		}})
	}
	trial := pb.hallCommand(hall) // only a change needs the right
	trial.Plan.Desks = slices.Clone(trial.Plan.Desks)
	trial.Plan.Desks[shared].Halls = []plan.HallID{hall.ID}
	why := pb.refusalText(trial)
	b := pb.Select(waitHereID, "displayform.wait_here", options)
	b.Ticks, b.Empty, b.Off, b.Hint = true, phrase.T("setup.none_chosen"), !why.Empty(), why
}
