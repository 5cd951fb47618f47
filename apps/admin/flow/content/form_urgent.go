package content

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// The user can mark any item as urgent. The mark proposes more screens, but only screens on which
// the user could publish anyway. It changes neither who must approve nor whether the item is on the
// web.

const urgentLabel = "editor.field.urgent"

// urgentCheckbox adds the mark's tick box. While it is ticked, its hint says how far the item gets.
func (pb *editorPages) urgentCheckbox() {
	w := &pb.editor.buffer
	check := pb.Checkbox("urgent", urgentLabel, w.Edition.Urgent, pb.editor.setUrgent)
	if w.Edition.Urgent {
		check.Hint = pb.editor.urgentHint()
	}
}

// urgentHint says whether the first pages of the website and the kiosk will list the edited item's
// title. Those pages speak for the whole office, so they list an urgent item only if it goes to the
// web and the office itself has published or approved it. Another unit's item gets that approval by
// being sent to the office's screens.
func (ed *editor) urgentHint() phrase.Text {
	const officeItself plan.UnitID = ""
	w := &ed.buffer
	officeName := ed.office.unitName(officeItself)
	actsForOffice := ed.office.mayPublish(officeItself)

	isOutage := w.Edition.Content.Kind == signage.Outage

	// An outage is the exception, since some people may send one to the office's screens without
	// asking. So for an outage, it counts only whether the office has approved this very title.
	stored, isStored := ed.office.signage.Item(w.Item)
	hasApprovedTitle := isOutage && isStored && ed.office.signage.MayAppearOnFirstPage(stored, &w.Edition)

	switch {
	case !w.goesToWeb():
		return phrase.T("editor.urgent.screens_only")
	case w.Unit == officeItself, hasApprovedTitle:
		return phrase.T("editor.urgent.first_page")
	case isOutage && !actsForOffice:
		return phrase.T("editor.urgent.needs_approval", "Office", officeName)
	case !ed.office.signage.ReachesOffice(&w.Edition):
		return phrase.T("editor.urgent.needs_office", "Office", officeName)
	case !actsForOffice:
		return phrase.T("editor.urgent.needs_approval", "Office", officeName)
	}
	return phrase.T("editor.urgent.first_page")
}

// picturesFillPreviewColumn reports whether the controls of the content's pictures leave no room for
// the tick box below the preview. It is then in the form, above the controls of the files.
func picturesFillPreviewColumn(c *signage.Content) bool {
	return hasCommonForm(c.Kind) && len(c.Media) > 0
}

// setUrgent sets or clears the mark. Clearing it takes back the screens that setting it has added.
func (ed *editor) setUrgent(isUrgent bool) {
	w := &ed.buffer
	audience := &w.Edition.Audience
	w.Edition.Urgent = isUrgent

	wasProposed := func(u plan.UnitID) bool { return slices.Contains(w.UrgentUnits, u) }
	audience.Units = slices.DeleteFunc(slices.Clone(audience.Units), wasProposed)
	w.UrgentUnits = nil

	if isUrgent && !audience.Everywhere {
		isChosen := func(u plan.UnitID) bool { return slices.Contains(audience.Units, u) }
		w.UrgentUnits = slices.DeleteFunc(ed.office.unitsForUrgent(w.Unit), isChosen)
		audience.Units = append(audience.Units, w.UrgentUnits...)
	}
	ed.markChanged()
}

// unitsForUrgent returns the units whose screens are proposed for an urgent item of some unit.
func (ov *officeView) unitsForUrgent(owner plan.UnitID) []plan.UnitID {
	if ov.env.User == "" { // without PINs, nobody knows for which units the user speaks
		return []plan.UnitID{owner}
	}
	return ov.publishable(ov.plan.UnitIDs())
}

// urgencyText says whether an edition is marked as urgent, for the list of its properties.
func urgencyText(isUrgent bool) phrase.Text {
	if isUrgent {
		return phrase.T("editor.urgent.yes")
	}
	return phrase.T("editor.urgent.no")
}
