package content

import (
	"slices"

	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// A day or an hour often appears twice in an item: in its text, and in its date field. A [dateMismatch]
// is a place where the user has corrected only one of the two. This file shows such places above the
// preview, with a button that makes the other agree. The text may be right after all, so a mismatch
// stops publishing only once.

// dateMismatches returns the texts that lag behind the item's date, and any that is ahead of it.
func (it editedItem) dateMismatches() []dateMismatch {
	all := it.oldDayWords()
	if ahead, found := it.wordsAheadOfDate(); found {
		all = append(all, ahead)
	}
	return all
}

// hasUnseenMismatch reports whether there is a mismatch at which publishing has not stopped yet.
func (it editedItem) hasUnseenMismatch() bool {
	return slices.ContainsFunc(it.dateMismatches(), func(w dateMismatch) bool { return !slices.Contains(it.buffer.checks.seenMismatches, w) })
}

// stopAtMismatch stops publishing once. The text may be right, so a second try goes through.
func (sv *saver) stopAtMismatch() {
	sv.editor.buffer.checks.seenMismatches = sv.editor.dateMismatches()
	sv.stopAtNote(phrase.T("showtime.check_words"))
}

// mismatchNote warns of a date that lags behind the text, and of texts that lag behind the date.
func (pb *editorPages) mismatchNote() {
	pb.laggingDateNote()

	all := pb.editor.oldDayWords()
	if len(all) == 0 {
		return
	}

	// The mismatches are sorted by variant, and only the first of each variant gets a button.
	var quotes []string
	var buttons []screen.Item
	for i, mismatch := range all {
		quotes = append(quotes, pb.office.localize(phrase.T("showtime.quoted", "Words", mismatch.quote)))
		if i == 0 || all[i-1].variant != mismatch.variant {
			buttons = append(buttons, pb.correctWordsButton(mismatch))
		}
	}
	pb.Warning(phrase.T("showtime.old_words", "Words", pb.office.joinFew(quotes)), buttons...)
}

// correctWordsButton returns the button that writes the new day where that is safe, and leads to the text.
func (pb *editorPages) correctWordsButton(mismatch dateMismatch) screen.Item {
	label := phrase.T("editor.do.correct")
	if mismatch.newDay != "" {
		label = phrase.T("wordcheck.write", "Day", mismatch.newDay)
	} else if mismatch.variant != pb.editor.mainVariant() {
		label = phrase.T("showtime.correct_in", "Variant", pb.office.localize(variantName(mismatch.variant)))
	}

	return pb.Button("old_words:"+string(mismatch.variant), label, func() {
		pb.editor.writeNewDay(mismatch.variant)
		pb.focusMismatch(mismatch)
	})
}

// writeNewDay replaces the old day in every field of a variant for which there is a proposal.
func (ed *editor) writeNewDay(v signage.Variant) {
	fields := ed.shownFields()
	for _, words := range ed.oldDayWords() {
		if words.variant != v || words.newDay == "" {
			continue
		}
		for _, f := range fields {
			if f.variant == v && f.name == words.field && *f.value == words.was {
				ed.buffer.write(f.textField, words.rewritten)
				ed.markChanged()
			}
		}
	}
}

// focusMismatch opens the tab of a mismatch and puts the cursor into its field.
func (pb *editorPages) focusMismatch(mismatch dateMismatch) {
	id := mismatch.field
	if mismatch.variant != pb.editor.mainVariant() {
		id += ":" + string(mismatch.variant)
	}
	pb.openVariant(mismatch.variant)
	pb.route.focus = id
}

// laggingDateNote warns that the text has a new date and the date field has the old one.
func (pb *editorPages) laggingDateNote() {
	words, found := pb.editor.wordsAheadOfDate()
	if !found {
		return
	}

	e := &pb.editor.buffer.Edition
	key, fixButton := "showtime.old_end", pb.endAsInWords
	if hasEvent(&e.Content) {
		key, fixButton = "showtime.old_date", pb.eventAsInWords
	}
	pb.Warning(phrase.T(key, "Words", words.quote, "When", pb.office.typedDate(e)), fixButton(words.newDate))
}

const asInWordsID = "date_as_words"

// eventAsInWords returns the button that gives the event a new period. If that makes no sense, as
// when it would begin after its end, the button only leads to the field.
func (pb *editorPages) eventAsInWords(period string) screen.Item {
	ed, c := pb.editor, pb.editor.buffer.Edition.Content
	event, isRead := periodtext.Parse(c, period, pb.office.local(pb.office.now))
	becomesOvernight := periodtext.PartsOf(c, pb.office.zone).IsOneDay() && !periodtext.PartsOf(event, pb.office.zone).IsOneDay()
	if !isRead || becomesOvernight {
		field := dateMismatch{variant: ed.mainVariant(), field: "at"}
		return pb.Button(asInWordsID, phrase.T("editor.do.correct"), func() { pb.focusMismatch(field) })
	}

	return pb.Button(asInWordsID, phrase.T("showtime.change_to", "When", pb.office.typedPeriod(event)), func() {
		ed.setEvent(event)
		delete(ed.buffer.Typed, "at")
		ed.markChanged()
	})
}

// endAsInWords returns the button that makes lastDay the item's last day on the screens.
func (pb *editorPages) endAsInWords(lastDay string) screen.Item {
	end, _ := pb.office.readMoment(lastDay, dayEnd)
	return pb.Button(asInWordsID, phrase.T("showtime.change_to", "When", lastDay), func() {
		pb.editor.buffer.chooseEnd(end)
		pb.editor.markChanged()
	})
}
