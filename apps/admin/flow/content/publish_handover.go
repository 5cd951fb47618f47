package content

import (
	"cmp"

	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// A later correction and its original are separate items (see publish_later.go). If the correction
// is then moved or taken back, the original keeps its end. If only one of the two changes is undone,
// both items are shown. This file tells the user so.
//
// Nothing stored links the two items. The original is the unit's item of the same kind whose last
// change concerned only its schedule, and gave or took away an end just when the correction begins.

// wasRescheduled reports whether an item's last change left its published content as it was.
func wasRescheduled(i signage.Item) bool {
	return i.Live != nil && i.Before != nil && i.Before.Live != nil && sameContent(i.Before.Live, i.Live)
}

// handsOver reports whether an edition ends just when another of its kind begins.
func handsOver(earlier, next *signage.Edition) bool {
	end := earlier.Schedule.Until
	return end != 0 && end == next.Schedule.From && earlier.Content.Kind == next.Content.Kind
}

// predecessor returns the published item that a planned item takes over from.
func (ov *officeView) predecessor(planned signage.Item) (signage.Item, bool) {
	next := cmp.Or(planned.Live, planned.Draft)
	if next == nil || next.Schedule.From <= ov.now {
		return signage.Item{}, false
	}

	for _, i := range ov.signage.Items {
		if i.Unit == planned.Unit && wasRescheduled(i) && handsOver(i.Live, next) {
			return i, true
		}
	}
	return signage.Item{}, false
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

// handoverPrompt asks before a planned item gets another beginning, which leaves a gap after its
// predecessor, or shows both at once.
func (ed *editor) handoverPrompt() (textPrompt, bool) {
	item, _ := ed.office.signage.Item(ed.buffer.Item)
	earlier, found := ed.office.predecessor(item)
	begins := ed.buffer.Edition.Schedule.From
	if !found || begins == earlier.Live.Schedule.Until {
		return textPrompt{}, false
	}

	effect := phrase.T("editor.handover.overlap")
	if begins > earlier.Live.Schedule.Until {
		effect = phrase.T("editor.handover.gap", "Day", ed.office.momentInSentence(begins, dayStart))
	}
	return textPrompt{
		id:        "handover",
		text:      ed.office.sentences(ed.office.predecessorsEnd(item), effect),
		manualFix: dateMismatch{variant: ed.mainVariant(), field: "from"},
		keepLabel: phrase.T("editor.handover.keep"),
	}, true
}

// withPredecessorsEnd adds to the notice about a planned item, which has been taken back, that its
// predecessor ends all the same.
func (ov *officeView) withPredecessorsEnd(done phrase.Text, planned signage.Item) phrase.Text {
	if ends := ov.predecessorsEnd(planned); !ends.Empty() {
		return ov.sentences(done, ends)
	}
	return done
}

// doubledByUndo returns the other version that would be shown together with an item after its undo.
// That is its correction if the undo takes away the item's end, or its original if the undo restores
// a correction for which the original no longer ends. It returns nil if there is none.
func (ov *officeView) doubledByUndo(item signage.Item) *signage.Edition {
	if item.Before == nil || item.Before.Live == nil {
		return nil
	}
	restored := item.Before.Live

	for _, other := range ov.signage.Items {
		if other.ID == item.ID || other.Unit != item.Unit || other.Live == nil || ov.hasEnded(other, other.Live) {
			continue
		}

		isCorrection := wasRescheduled(item) && handsOver(item.Live, other.Live) && outlasts(restored, other.Live)
		isOriginal := item.Live == nil && wasRescheduled(other) && handsOver(other.Before.Live, restored) && outlasts(other.Live, restored)
		if isCorrection || isOriginal {
			return other.Live
		}
	}
	return nil
}

// outlasts reports whether an edition is still scheduled when the next one begins.
func outlasts(earlier, next *signage.Edition) bool {
	return earlier.Schedule.Until == 0 || earlier.Schedule.Until > next.Schedule.From
}
