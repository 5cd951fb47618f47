package content

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// Undo returns an item to its previous version. That may publish again what was corrected or taken
// down for a good reason, so such an undo first shows what would return. An undo that only takes
// something down, or changes only a draft, is sent at once.

// undoPrompt is an undo that waits until the user has seen what it publishes.
type undoPrompt struct {
	command signage.Command
	item    signage.Ref // what the command is sent about; zero for a cancellation of several items
	done    phrase.Text

	changed []signage.Ref // the items that it changes, as they were when the page opened
	seen    int           // how many of the returning editions the user has gone past
}

// undoOrAsk sends an undo that changes some items, unless the user must first see what it publishes.
func (sn *sender) undoOrAsk(prompt undoPrompt) {
	if len(sn.office.returningEditions(prompt.changed)) == 0 {
		sn.send(prompt.command, prompt.item, prompt.done)
		return
	}
	sn.undo = prompt
	sn.route.open(pageUndo)
}

// revert undoes an item's last change.
func (sn *sender) revert(item signage.Item) {
	sn.undoOrAsk(undoPrompt{
		command: signage.UndoItem{Ref: item.Ref()},
		item:    item.Ref(),
		done:    sn.office.withPredecessorsEnd(sn.office.doneText("revert", item.Edition()), item),
		changed: []signage.Ref{item.Ref()},
	})
}

// returningEditions returns the editions that an undo of these items would publish. Each comes as
// an item with only that edition, for the preview. An item that has changed since is left out.
func (ov *officeView) returningEditions(changed []signage.Ref) (all []signage.Item) {
	for _, ref := range changed {
		item, _ := ov.signage.Item(ref.Item)
		if item.Ref() != ref || item.Before == nil {
			continue
		}

		undone := item
		undone.Version = *item.Before
		for _, e := range undone.Published() {
			isNew := !ov.isPublishedAlready(item, e) || bringsBackRemark(item) || ov.doubledByUndo(item) != nil
			if isNew && !ov.hasEnded(undone, e) {
				edition := item
				edition.Version = signage.Version{Phase: signage.Published, Live: e, Cancelled: undone.Cancelled}
				all = append(all, edition)
			}
		}
	}
	return all
}

// isPublishedAlready reports whether an item has an edition's content wherever that edition goes,
// and from no later a time.
func (ov *officeView) isPublishedAlready(item signage.Item, e *signage.Edition) bool {
	isLike := func(published *signage.Edition) bool {
		if published == nil || ov.hasEnded(item, published) {
			return false
		}
		return sameContent(published, e) && published.Schedule.From <= max(ov.now, e.Schedule.From)
	}

	for _, screen := range ov.screensOf(e.Audience) {
		if !item.PublishedOn(screen) || !isLike(item.On(screen).Live) {
			return false
		}
	}
	return len(e.Audience.Web) == 0 || isLike(item.WebEdition())
}

// bringsBackRemark reports whether an undo would show a cancellation's sentence in a unit that does
// not show it now.
func bringsBackRemark(item signage.Item) bool {
	for _, earlier := range item.Before.Cancelled.Remarks.All() {
		for _, unit := range earlier.Approved.All() {
			isShown := func(r signage.Remark) bool { return r.Text == earlier.Text && slices.Contains(r.Approved.All(), unit) }
			if !slices.ContainsFunc(item.Cancelled.Remarks.All(), isShown) {
				return true
			}
		}
	}
	return false
}

// returningEdition returns the edition that the page of an undo shows, and whether it is the last.
func (sn *sender) returningEdition() (item signage.Item, isLast bool) {
	all := sn.office.returningEditions(sn.undo.changed)
	return all[sn.undo.seen], sn.undo.seen == len(all)-1
}

// isUndoOutdated reports whether the page of an undo has lost its subject, as when somebody else
// has changed or erased an item.
func (sn *sender) isUndoOutdated() bool {
	hasChanged := func(ref signage.Ref) bool {
		item, _ := sn.office.signage.Item(ref.Item)
		return item.Ref() != ref
	}
	return slices.ContainsFunc(sn.undo.changed, hasChanged) || sn.undo.seen >= len(sn.office.returningEditions(sn.undo.changed))
}

// undoWarning says what residents will see after the undo of an item.
func (ov *officeView) undoWarning(id signage.ItemID) phrase.Text {
	item, _ := ov.signage.Item(id)
	if other := ov.doubledByUndo(item); other != nil {
		return ov.doublingWarning(item.Before.Live, other)
	}
	return phrase.T("editor.undo_publishes")
}

// undoPage shows what an undo would publish. If units had different editions, they come in turn.
// The focus is on "Back", since what led here may be pressed twice.
func (pb *itemPages) undoPage() {
	item, isLast := pb.sender.returningEdition()
	pb.Heading(titleOf(item.Live))
	pb.Warning(pb.office.undoWarning(item.ID))
	pb.LabelValue("editor.fact.where", pb.office.whereText(item.Live.Audience))
	pb.LabelValue("editor.fact.when", pb.office.whenText(actualSchedule(item)))

	pb.UseRightColumn()
	pb.pane.pictures(item)

	pb.Page.Focus = builder.BackID
	pb.FooterButton(pb.Back(pb.route.back), page.BackKey)
	if !isLast {
		pb.PrimaryButton(pb.button("next_edition", func() {
			pb.sender.undo.seen++
			pb.preview.slide = 0
		}), "")
		return
	}

	pb.PrimaryButton(pb.button("undo_publish", func() {
		prompt := pb.sender.undo
		pb.route.back()
		pb.sender.send(prompt.command, prompt.item, prompt.done)
	}), mainKey)
}
