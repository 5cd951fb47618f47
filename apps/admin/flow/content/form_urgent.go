package content

import (
	"slices"

	"okienko/apps/admin/flow/pastetext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/signage"
)

// The user can mark any item as urgent. The mark proposes more screens, but only screens on which
// the user could publish anyway. It changes neither who must approve nor whether the item is on the
// web. Only an outage can reach other units' screens without their approval, so whoever has that
// right is offered to turn an urgent notice into an outage.

// firstPageState says whether the first pages of the website and the kiosk will list an urgent item's
// title. Those pages speak for the whole office, so they list an item only if it goes to the web and
// the office itself has published or approved it. Another unit's item gets that approval by being
// sent to the office's screens.
type firstPageState int

const (
	listedOnFirstPage  firstPageState = iota
	notOnWeb                          // it goes only to screens
	lacksOfficeScreens                // it is not sent to the office's screens
	awaitsOffice                      // the office has yet to approve it
)

// theOfficeItself is the unit of items that belong to no library, school or the like.
const theOfficeItself plan.UnitID = ""

func (it editedItem) firstPageState() firstPageState {
	w := it.buffer
	if !w.goesToWeb() {
		return notOnWeb
	}
	if w.Unit == theOfficeItself {
		return listedOnFirstPage
	}

	// Some people may send an outage to the office's screens without asking. So for an outage, it
	// counts only whether the office has approved this very title.
	actsForOffice := it.office.mayPublish(theOfficeItself)
	if w.Edition.Content.Kind == signage.Outage {
		if stored, isStored := it.office.signage.Item(w.Item); isStored && it.office.signage.MayAppearOnFirstPage(stored, &w.Edition) {
			return listedOnFirstPage
		}
		if !actsForOffice {
			return awaitsOffice
		}
	}

	if !it.office.signage.ReachesOffice(&w.Edition) {
		return lacksOfficeScreens
	}
	if !actsForOffice {
		return awaitsOffice
	}
	return listedOnFirstPage
}

// urgentHint words the edited item's firstPageState.
func (it editedItem) urgentHint() phrase.Text {
	switch name := it.office.unitName(theOfficeItself); it.firstPageState() {
	case notOnWeb:
		return phrase.T("editor.urgent.screens_only")
	case lacksOfficeScreens:
		return phrase.T("editor.urgent.needs_office", "Office", name)
	case awaitsOffice:
		return phrase.T("editor.urgent.needs_approval", "Office", name)
	}
	return phrase.T("editor.urgent.first_page")
}

// setUrgent sets or clears the mark. Clearing it takes back the screens that setting it has added.
func (it editedItem) setUrgent(isUrgent bool) {
	w := it.buffer
	audience := &w.Edition.Audience
	w.Edition.Urgent = isUrgent

	wasProposed := func(u plan.UnitID) bool { return slices.Contains(w.UrgentUnits, u) }
	audience.Units = slices.DeleteFunc(slices.Clone(audience.Units), wasProposed)
	w.UrgentUnits = nil

	if isUrgent && !audience.Everywhere {
		isChosen := func(u plan.UnitID) bool { return slices.Contains(audience.Units, u) }
		w.UrgentUnits = slices.DeleteFunc(it.office.unitsForUrgent(w.Unit), isChosen)
		audience.Units = append(audience.Units, w.UrgentUnits...)
	}
}

// unitsForUrgent returns the units whose screens are proposed for an urgent item of some unit.
func (ov *officeView) unitsForUrgent(owner plan.UnitID) []plan.UnitID {
	if ov.env.User == "" { // without PINs, nobody knows for which units the user speaks
		return []plan.UnitID{owner}
	}
	return ov.publishable(ov.plan.UnitIDs())
}

// urgentReachNote names the other units whose approval would delay an urgent item. If the user has
// chosen no such unit, but could reach some with an outage, the note names these units instead.
func (pb *editorPages) urgentReachNote() {
	ed, w := pb.editor, pb.editor.buffer
	if !w.Edition.Urgent {
		return
	}

	if awaited := ed.unitsToApprove(w.Edition.Audience); len(awaited) > 0 {
		if ed.furthestPhase() != signage.Published && !ed.saveCommand(signage.Submitted).WordsFirst {
			pb.Warning(phrase.T("editor.urgent.awaits", "Units", pb.office.unitNames(awaited)), pb.outageOffer(nil)...)
		}
		return
	}

	unreached := ed.unitsToApprove(signage.Audience{Everywhere: true})
	if len(unreached) > 0 && ed.mayBecomeOutage() {
		pb.Warning(phrase.T("editor.urgent.unreached", "Units", pb.office.unitNames(unreached)), pb.outageOffer(unreached)...)
	}
}

// unitsToApprove returns the other units that an audience reaches, and for which the user may not
// publish.
func (it editedItem) unitsToApprove(a signage.Audience) []plan.UnitID {
	reached := it.office.signage.UnitsShowing(it.office.plan, &signage.Edition{Audience: a})
	return slices.DeleteFunc(reached, func(u plan.UnitID) bool { return u == it.buffer.Unit || it.office.mayPublish(u) })
}

// mayBecomeOutage reports whether the edited item is a notice that the user could publish on any
// screen as an outage.
func (it editedItem) mayBecomeOutage() bool {
	e := &it.buffer.Edition
	isPlainNotice := it.suits(pastetext.Suggestion{Kind: signage.Outage}) && !e.Content.Untitled && !e.HidesOthers()
	return isPlainNotice && it.office.plan.AnnouncesOutages(it.office.env.User, it.buffer.Unit)
}

// outageOffer returns the button that makes the edited notice an outage, and adds the screens of
// some units. It returns nil if that would not spare the user their approval.
func (pb *editorPages) outageOffer(added []plan.UnitID) []screen.Item {
	ed, w := pb.editor, pb.editor.buffer
	if !ed.mayBecomeOutage() {
		return nil
	}

	return []screen.Item{pb.button("as_outage", func() {
		w.Edition.Content.Topic = pastetext.SuggestKind(ed.titleAndText()).Topic
		ed.changeKind(signage.Outage)
		w.Edition.Audience.Units = slices.Concat(w.Edition.Audience.Units, added)
		w.UrgentUnits = slices.Concat(w.UrgentUnits, added)
		w.pasted = nil // its offers would turn the outage into something else
		ed.markChanged()
	})}
}
