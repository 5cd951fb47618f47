package content

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

// Each unit approves an item for its own screens (see approval.go). This file has the texts that tell
// the user who has approved an item, and who has yet to.

// approvalNote says where an item has been approved, who is still awaited, and what their screens
// show meanwhile.
func (pb *itemPages) approvalNote(item signage.Item) {
	isPartlyApproved := item.Draft != nil && item.Approved != nil
	if isPartlyApproved && pb.approval.isResponsibleFor(item) && !pb.approval.awaitsUser(item) {
		c := correction{item: item.Ref(), draft: item.Draft, approved: item.Approved.All()}
		if _, names := pb.sender.earlierEdition(c); names != "" {
			pb.Warning(phrase.T("approval.earlier_shown", "Screens", names))
		}
	}

	var sentences []phrase.Text
	if pb.office.onlyPicturesWait(item) {
		sentences = append(sentences, phrase.T("approval.words_published"))
	} else if item.Approved != nil {
		sentences = append(sentences, phrase.T("approval.given", "Units", strings.Join(builder.Map(item.Approved.All(), pb.office.unitName), ", ")))
	}

	if item.Phase == signage.Submitted && pb.office.env.User != "" {
		sentences = append(sentences, pb.approval.awaitedText(item))
	}

	if len(sentences) > 0 {
		pb.Add(page.Block{Kind: page.Note, ID: "approval", Glyph: "people", Text: pb.office.sentences(sentences...)})
	}
}

// awaitedText names the people whose approval a submitted item still needs.
func (ap *approval) awaitedText(i signage.Item) phrase.Text {
	units := ap.office.signage.Awaited(ap.office.plan, i)
	if len(ap.office.plan.Units) == 0 {
		return phrase.T("approval.awaits", "Who", ap.approverNames(""))
	}

	who := func(u plan.UnitID) string { return ap.office.unitName(u) + " (" + ap.approverNames(u) + ")" }
	if i.AwaitsOwner() && len(units) > 1 {
		return phrase.T("approval.owner_first", "Who", who(i.Unit))
	}
	return phrase.T("approval.awaits", "Who", strings.Join(builder.Map(units, who), "; "))
}

// approverNames names the people who may publish in a unit. If there are more than three, it names
// two and says that there are others.
func (ap *approval) approverNames(u plan.UnitID) string {
	const maxNames = 3
	names := builder.Map(ap.office.plan.Approvers(u), func(p plan.Person) string { return p.Name })
	switch {
	case len(names) == 0:
		return ap.office.localize(phrase.T("approval.nobody"))
	case len(names) == 1:
		return names[0]
	case len(names) > maxNames:
		names = append(names[:maxNames-1], ap.office.localize(phrase.T("approval.another")))
	}

	last := len(names) - 1
	return strings.Join(names[:last], ", ") + " " + ap.office.localize(phrase.T("approval.or")) + " " + names[last]
}

// otherUnitsText names the other units whose screens get the edited item only once they have
// approved it.
func (ed *editor) otherUnitsText() phrase.Text {
	others := slices.DeleteFunc(ed.office.signage.UnitsShowing(ed.office.plan, &ed.buffer.Edition), ed.office.worksFor)
	if len(others) == 0 || ed.furthestPhase() == signage.Published {
		return phrase.Text{}
	}
	if ed.saveCommand(signage.Submitted).WordsFirst {
		return phrase.T("approval.pictures_await", "Who", ed.office.joinFew(builder.Map(others, ed.office.unitName)))
	}
	return phrase.T("approval.awaits", "Who", ed.office.joinFew(builder.Map(others, ed.office.unitName)))
}
