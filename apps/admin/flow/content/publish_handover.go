package content

import (
	"cmp"

	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// A later correction and its original are separate items (see publish_later.go). If the correction
// is then moved or taken back, the original keeps its end. This file tells the user so.

// predecessor returns the published item that a planned item takes over from. Nothing stored links
// the two: it is the unit's item of the same kind that ends just when the planned one begins, and
// whose end was set by a change of nothing else.
func (ov *officeView) predecessor(planned signage.Item) (signage.Item, bool) {
	next := cmp.Or(planned.Live, planned.Draft)
	if next == nil || next.Schedule.From <= ov.now {
		return signage.Item{}, false
	}

	for _, i := range ov.signage.Items {
		if i.Unit != planned.Unit || i.Live == nil || i.Before == nil || i.Before.Live == nil {
			continue
		}
		endsThen := i.Live.Content.Kind == next.Content.Kind && i.Live.Schedule.Until == next.Schedule.From
		if endsThen && sameContent(i.Before.Live, i.Live) {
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
