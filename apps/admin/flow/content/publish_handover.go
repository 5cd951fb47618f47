package content

import (
	"cmp"

	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// A later correction and its original are separate items (see publish_later.go), which
// signage.Item.Corrects links. Changing one never changes the other. So a change can leave a gap
// between the two, or show both at once. This file tells the user so.

// predecessor returns the original of a planned correction, if it ends just when the correction
// begins.
func (ov *officeView) predecessor(planned signage.Item) (signage.Item, bool) {
	next := cmp.Or(planned.Live, planned.Draft)
	original, _ := ov.signage.Item(planned.Corrects)
	if next == nil || original.Live == nil || next.Schedule.From <= ov.now {
		return signage.Item{}, false
	}
	return original, original.Live.Schedule.Until == next.Schedule.From
}

// predecessorsEnd says when the item that a planned item takes over from ends, if there is one.
func (ov *officeView) predecessorsEnd(planned signage.Item) phrase.Text {
	earlier, found := ov.predecessor(planned)
	if !found {
		return phrase.Text{}
	}
	day := ov.momentInSentence(earlier.Live.Schedule.Until, dayEnd)
	return phrase.T("editor.handover.ends", "Title", ov.localize(titleOf(earlier.Live)), "Day", day)
}

// withPredecessorsEnd adds to the notice about a planned item, which has been taken back, that its
// predecessor ends all the same.
func (ov *officeView) withPredecessorsEnd(done phrase.Text, planned signage.Item) phrase.Text {
	if ends := ov.predecessorsEnd(planned); !ends.Empty() {
		return ov.sentences(done, ends)
	}
	return done
}

// gapPrompt asks before a planned correction is postponed, which leaves a gap after its original.
func (it editedItem) gapPrompt() (textPrompt, bool) {
	item, _ := it.office.signage.Item(it.buffer.Item)
	earlier, found := it.office.predecessor(item)
	begins := it.buffer.Edition.Schedule.From
	if !found || begins <= earlier.Live.Schedule.Until {
		return textPrompt{}, false
	}

	gap := phrase.T("editor.handover.gap", "Day", it.office.momentInSentence(begins, dayStart))
	return textPrompt{
		id:        "handover",
		text:      it.office.sentences(it.office.predecessorsEnd(item), gap),
		manualFix: dateMismatch{variant: it.mainVariant(), field: "from"},
		keepLabel: phrase.T("editor.handover.keep"),
	}, true
}

// doublingPrompt asks before the edited item is shown together with its correction or its original.
func (it editedItem) doublingPrompt() (textPrompt, bool) {
	item, _ := it.office.signage.Item(it.buffer.Item)
	edited := &it.buffer.Edition
	other := it.office.doubledBy(item, edited)
	if other == nil {
		return textPrompt{}, false
	}

	field := "from"
	if other.Schedule.From > edited.Schedule.From {
		field = "until"
	}
	return textPrompt{
		id:        "doubling",
		text:      it.office.doublingWarning(edited, other),
		manualFix: dateMismatch{variant: it.mainVariant(), field: field},
		keepLabel: phrase.T("editor.handover.keep"),
	}, true
}

// doubledByUndo is like doubledBy for the edition that an undo of the item would publish.
func (ov *officeView) doubledByUndo(item signage.Item) *signage.Edition {
	if item.Before == nil || item.Before.Live == nil {
		return nil
	}
	return ov.doubledBy(item, item.Before.Live)
}

// doubledBy returns the published edition of the item's correction or original that would be shown
// together with next, a new edition of the item. It returns nil if there is none, or if the two items
// overlap already, since the user has then answered the question.
func (ov *officeView) doubledBy(item signage.Item, next *signage.Edition) *signage.Edition {
	if item.ID == "" {
		return nil
	}

	// A submitted correction overlaps its original until the original's end is approved too.
	current := item.Live
	if current == nil && item.Phase == signage.Submitted {
		current = item.Draft
	}

	for _, other := range ov.signage.Items {
		isLinked := other.ID == item.Corrects || other.Corrects == item.ID
		if isLinked && ov.overlap(next, other.Live) && !ov.overlap(current, other.Live) {
			return other.Live
		}
	}
	return nil
}

// overlap reports whether two editions, which may be nil, are scheduled for the same time in the
// future.
func (ov *officeView) overlap(a, b *signage.Edition) bool {
	if a == nil || b == nil {
		return false
	}
	end := earlierEnd(a.Schedule.Until, b.Schedule.Until)
	return end == 0 || end > max(ov.now, a.Schedule.From, b.Schedule.From)
}

// doublingWarning says from when two overlapping editions are both shown, and how to avoid that.
func (ov *officeView) doublingWarning(own, other *signage.Edition) phrase.Text {
	when := phrase.T("editor.handover.doubles_now")
	if begins := max(own.Schedule.From, other.Schedule.From); begins > ov.now {
		when = phrase.T("editor.handover.doubles_later", "Day", ov.momentInSentence(begins, dayStart))
	}
	return ov.sentences(when, ov.doublingRemedy(own, other))
}

// doublingRemedy says how to change the other edition so that the two do not overlap. A correction
// often keeps its title, so the text also says whether the other edition is the newer.
func (ov *officeView) doublingRemedy(own, other *signage.Edition) phrase.Text {
	title := ov.localize(titleOf(other))
	isNewer := other.Schedule.From > own.Schedule.From
	switch {
	case isNewer && own.Schedule.Until != 0:
		return phrase.T("editor.handover.start_newer", "Title", title, "Day", ov.momentInSentence(own.Schedule.Until, dayStart))
	case isNewer:
		return phrase.T("editor.handover.take_down_newer", "Title", title)
	case own.Schedule.From > ov.now:
		return phrase.T("editor.handover.end_older", "Title", title, "Day", ov.momentInSentence(own.Schedule.From, dayEnd))
	}
	return phrase.T("editor.handover.take_down_older", "Title", title)
}
