package content

import (
	"cmp"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

// correction is an edition that only some units have approved, or are about to. The other units
// still show an earlier edition, and only a person knows whether that has become false.
//
// For example, the town hall corrects the hour of a concert. Until the library approves that, its
// screen has the wrong hour, so the user retracts the earlier edition. After a mere change of
// wording, the user lets it stay.
type correction struct {
	item     signage.Ref
	draft    *signage.Edition
	approved []plan.UnitID

	keep, retract signage.Command // one for each answer
	done          phrase.Text
}

// correctionBy returns the correction that a command publishes for the item's own unit. It returns
// false if the command publishes none, or if the question has been asked already.
func correctionBy(command signage.Command, item signage.Item) (correction, bool) {
	// keep is the command as it came. retract is a copy of it with Retracts set.
	one := correction{item: item.Ref(), keep: command}
	switch c := command.(type) {
	case signage.SaveItem:
		c.Retracts = true
		one.draft = &c.Edition
		one.approved = c.For.All()
		one.retract = c
		// If the item's unit has approved this very content before, the question was put then.
		wasAsked := item.Draft != nil && slices.Contains(item.Approved.All(), item.Unit) && sameContent(item.Draft, &c.Edition)
		return one, slices.Contains(c.For.All(), item.Unit) && !wasAsked
	case signage.ApproveItem:
		c.Retracts = true
		one.draft = item.Draft
		one.approved = slices.Concat(item.Approved.All(), c.For.All())
		one.retract = c
		return one, slices.Contains(c.For.All(), item.Unit)
	}
	return one, false
}

func sameContent(a, b *signage.Edition) bool {
	return sameEdition(&signage.Edition{Content: a.Content}, &signage.Edition{Content: b.Content})
}

// lacksOnlyPictures reports whether an edition of an outage is its draft without some pictures, and
// so is still true.
func lacksOnlyPictures(shown, draft *signage.Edition) bool {
	whole := *shown
	whole.Content.Media = draft.Content.Media
	isDropped := func(m signage.Media) bool { return !slices.Contains(draft.Content.Media, m) }
	return shown.Content.Kind == signage.Outage && sameContent(&whole, draft) && !slices.ContainsFunc(shown.Content.Media, isDropped)
}

// earlierEdition returns the item as the other units still show it, and the names of their screens.
// The names are empty if no screen shows something else.
func (sn *sender) earlierEdition(c correction) (item signage.Item, names string) {
	item, _ = sn.office.signage.Item(c.item.Item)
	var newest *signage.Edition
	var screens []signage.Screen
	for _, e := range item.Published() {
		if sn.office.hasEnded(item, e) || sameContent(e, c.draft) || lacksOnlyPictures(e, c.draft) {
			continue
		}
		for _, screen := range sn.office.screensOf(e.Audience) {
			if !slices.Contains(c.approved, screen.Settings.Unit) {
				newest = cmp.Or(newest, e)
				screens = append(screens, screen)
			}
		}
	}
	if newest == nil {
		return item, ""
	}

	// The result is for the preview: the earlier edition alone, on the first screen that still has it.
	shown := *newest
	shown.Audience = signage.Audience{Screens: []signage.ScreenID{screens[0].ID}}
	item.Version = signage.Version{Phase: signage.Published, Live: &shown, Cancelled: item.Cancelled}
	return item, sn.office.joinFew(builder.Map(screens, sn.office.screenName))
}

// sendOrAsk sends a command about an item, unless the user must first say whether its earlier
// edition may stay.
func (sn *sender) sendOrAsk(command signage.Command, ref signage.Ref, done phrase.Text) {
	item, _ := sn.office.signage.Item(ref.Item)
	c, isCorrection := correctionBy(command, item)
	if isCorrection && !isWordsFirst(command) {
		if _, names := sn.earlierEdition(c); names != "" {
			c.done = done
			sn.correction = c
			sn.route.open(pageEarlier)
			return
		}
	}
	sn.send(command, ref, done)
}

// isCorrectionOutdated reports whether somebody else has changed or erased the item while the
// question is open.
func (sn *sender) isCorrectionOutdated() bool {
	c := sn.correction
	item, known := sn.office.signage.Item(c.item.Item)
	_, isSent := sn.route.nav.Job()
	return !known || !isSent && item.Ref() != c.item
}

// earlierPage asks whether other units may keep what they show. No answer has the focus or a key,
// since what led here may be pressed twice.
func (pb *itemPages) earlierPage() {
	c := pb.sender.correction
	item, names := pb.sender.earlierEdition(c)
	pb.Heading(titleOf(item.Edition()))
	pb.Body(phrase.T("approval.earlier_until", "Screens", names))
	pb.Warning(phrase.T("approval.earlier_question"))

	pb.UseRightColumn()
	pb.pane.pictures(item)

	pb.Page.Focus = builder.BackID
	pb.FooterButton(pb.Back(pb.route.back), page.BackKey)
	pb.FooterButton(pb.button("retract", func() {
		pb.sender.send(c.retract, c.item, pb.office.sentences(c.done, phrase.T("approval.retracted")))
	}), "")
	pb.FooterButton(pb.button("keep_earlier", func() { pb.sender.send(c.keep, c.item, c.done) }), "")
}
