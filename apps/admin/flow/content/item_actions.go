package content

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/signage"
)

// The selected item has buttons for its usual next steps, and a menu for the rarer ones. Each is shown
// only if the user may send its command, which env.Forbids decides by the office's own rules. A user
// who publishes for only some of the item's units gets a narrower command; see approval.go.

// itemButtons adds the buttons for the usual next steps, with the likeliest last.
func (pb *itemPages) itemButtons(item signage.Item) {
	pb.Page.Buttons = slices.Concat(pb.cancelButton(item, false /* restore */), pb.eraseButton(item))
	if !pb.approval.isUpForDecision(item) {
		pb.Page.Buttons = append(pb.Page.Buttons, pb.withdrawal(item)...)
	}
	if pb.office.may(plan.WriteContent, item.Unit) {
		pb.editButton(item)
	}

	var approve []screen.Item
	switch {
	case pb.approval.isUpForDecision(item) && pb.office.env.Forbids(pb.approval.returnCommand(item)) == nil:
		pb.FooterButton(pb.button("return", func() { pb.route.open(pageReturn) }), "")
		approve = pb.command("approve", item, pb.approval.approveCommand(item))
	case item.Phase == signage.Withdrawn && pb.office.canRepublish(item):
		approve = pb.command("hang_again", item, pb.approval.approveCommand(item))
	}
	for _, it := range approve {
		pb.PrimaryButton(it, mainKey)
	}
}

// itemActions returns the actions for an item's menu.
func (pb *itemPages) itemActions(item signage.Item) (all []screen.Item) {
	ref := item.Ref()

	all = append(all, pb.button("why", func() { pb.playlist.openWhy(item) }))
	all = append(all, pb.playsButton(item)...)
	all = append(all, pb.copyActions(item)...)
	if pb.approval.isUpForDecision(item) {
		all = append(all, pb.withdrawal(item)...) // other items have it among their buttons
	}
	if canRevert(item) && pb.office.env.Forbids(signage.UndoItem{Ref: ref}) == nil {
		all = append(all, pb.button("revert", func() { pb.sender.revert(item) }))
	}
	if item.Phase != signage.Deleted {
		all = append(all, pb.command("delete", item, signage.DeleteItem{Ref: ref})...)
	}
	if isUnderConsent(item) && pb.office.env.Forbids(signage.EndConsent{Item: item.ID}) == nil {
		all = append(all, pb.button("consent_withdrawn", pb.list.askToErase))
	}
	return all
}

// playsButton returns the link to an item's proof of play, or nil if there can be none. An editor's
// computer gets no plays.
func (pb *itemPages) playsButton(item signage.Item) []screen.Item {
	if wasEverPublished := item.Switched != 0; !wasEverPublished || pb.office.env.IsEditorComputer {
		return nil
	}
	return []screen.Item{pb.Button("plays", phrase.T("screens.page.plays"), func() { pb.out.request(section.OpenPlays(item.ID)) })}
}

// command returns a button that sends a command about an item, or nil if the user may not send it.
// id is the button's usual ID. buttonID replaces it if the command has a narrower reach.
func (pb *itemPages) command(id string, item signage.Item, c signage.Command) []screen.Item {
	if pb.office.env.Forbids(c) != nil {
		return nil
	}
	// done names the notice of success. An approval that publishes nothing yet is reported as
	// "submitted".
	done := string(signage.Submitted)
	if !pb.office.onlyPassesOn(c, item) {
		id = buttonID(c, id)
		done = id
	}
	return []screen.Item{pb.button(id, func() { pb.sender.sendOrAsk(c, item.Ref(), pb.office.commandDoneText(done, c, item)) })}
}

// withdrawal returns the button that takes an item down, or nil if it is not shown or the user may
// not.
func (pb *itemPages) withdrawal(item signage.Item) []screen.Item {
	if !pb.office.isStillLive(item) {
		return nil
	}
	return pb.command("withdraw", item, pb.approval.withdrawCommand(item))
}

// canRepublish reports whether a withdrawn item can be published as it is. Otherwise it has to go
// through the editor, which asks the necessary questions.
func (ov *officeView) canRepublish(item signage.Item) bool {
	if item.Draft.Missing() != "" || ov.hasEnded(item, item.Draft) {
		return false
	}
	hidesOthersForEver := item.Draft.HidesOthers() && lacksEnd(item.Draft)
	return !hidesOthersForEver && ov.doubledBy(item, item.Draft) == nil
}

// editButton adds "Edit". It needs no key, since Enter on the selected row presses it.
func (pb *itemPages) editButton(item signage.Item) {
	pb.FooterButton(pb.button("edit", func() { pb.editor.edit(item) }), "")
}

// returnPage asks for the note with which an approver returns an item to its author.
func (pb *itemPages) returnPage() {
	item := pb.list.item()
	pb.Heading(titleOf(item.Edition()))
	pb.plainField("note", &pb.list.returnNote).Multiline = true

	pb.UseRightColumn()
	pb.pane.previewColumn(item)

	pb.FooterButton(pb.Back(pb.route.back), page.BackKey)
	pb.PrimaryButton(pb.button("return", func() {
		c := pb.approval.returnCommand(item)
		problem := setText(&c.Note, tidyLines(pb.list.returnNote), signage.MaxText)
		if problem.Empty() {
			problem = pb.office.peselProblem(c.Note)
		}
		switch {
		case !problem.Empty():
			pb.route.nav.Warn(problem)
		case c.Note == "":
			pb.route.nav.Warn(phrase.T("editor.line_no_note"))
		default:
			pb.sender.send(c, c.Ref, pb.office.doneText("return", item.Edition()))
		}
	}), mainKey)
}
