package content

import (
	"cmp"
	"slices"

	"okienko/apps/admin/flow/pastetext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// Before an item is published, its text is compared with its settings. For example, the text may
// say "tomorrow" although the item is shown for a week. Each such finding is a textPrompt, at which
// publishing stops until the user fixes the item or chooses to keep it. The check_*.go files find
// them.

// textPrompt is a question that must be answered before the edited item is published.
type textPrompt struct {
	id   string
	text phrase.Text

	fixLabel  phrase.Text
	fix       func()       // nil if the user has to fix the item by hand
	manualFix dateMismatch // the field that gets the focus in that case

	choices []promptChoice // offered instead of a fix, if the question has several answers

	keepLabel phrase.Text // labels the answer that changes nothing
}

// promptChoice is one of several answers to a prompt.
type promptChoice struct {
	id    string
	label phrase.Text
	take  func()
}

// checkState records what the user has been asked about the edited item. It is not stored.
type checkState struct {
	open           string         // the ID of the prompt at which publishing has stopped
	dismissed      []string       // the IDs of the prompts answered with "keep"
	seenMismatches []dateMismatch // publishing has stopped at these once already

	description string // as typed on the page that asks for a picture's description
}

// sentEdition returns the stored edition of the edited item that has passed these checks, or nil if
// there is none. Saving a draft skips the checks.
func (it editedItem) sentEdition() *signage.Edition {
	item, isStored := it.office.signage.Item(it.buffer.Item)
	if !isStored || item.Phase == signage.Draft && item.Live == nil {
		return nil
	}
	return cmp.Or(item.Live, item.Draft)
}

// wasSentAsItIs reports whether the item has already passed these checks with the same texts and
// times, and is not going to the web for the first time.
func (it editedItem) wasSentAsItIs() bool {
	was, is := it.sentEdition(), &it.buffer.Edition
	if was == nil {
		return false
	}

	sameWords := slices.EqualFunc(textsOf(&was.Content), textsOf(&is.Content), func(a, b *signage.Text) bool { return *a == *b })
	sameTimes := was.Content.At == is.Content.At && was.Schedule.Until == is.Schedule.Until
	becomesPublic := len(is.Audience.Web) > len(was.Audience.Web)
	return sameWords && sameTimes && !becomesPublic
}

// pendingPrompts returns the prompts that have no answer yet, in the order in which they are asked.
func (it editedItem) pendingPrompts() (all []textPrompt) {
	// Cells and dates can change while the words stay, so these are always checked.
	finders := []func() (textPrompt, bool){it.webContactsPrompt, it.movedEndPrompt, it.gapPrompt, it.doublingPrompt}
	if !it.wasSentAsItIs() {
		finders = append(finders,
			it.mailBoilerplatePrompt, it.wrongWeekdayPrompt, it.closurePrompt,
			it.warningLevelPrompt, it.warningStartPrompt, it.extendedEndPrompt, it.relativeDayPrompt,
		)
	}

	for _, find := range finders {
		q, isDue := find()
		if isDue && !slices.Contains(it.buffer.checks.dismissed, q.id) {
			all = append(all, q)
		}
	}
	return all
}

// duePrompt returns the ID of the prompt that stops publishing, or "". The prompt about "tomorrow"
// waits until the item has an end, since the item may be shown only today.
func (it editedItem) duePrompt() string {
	for _, q := range it.pendingPrompts() {
		if q.id != relativeDayID || !it.buffer.awaitsEnd() {
			return q.id
		}
	}
	return ""
}

// stopAtPrompt stops publishing and shows the prompt that is due.
func (sv *saver) stopAtPrompt() {
	sv.editor.buffer.checks.open = sv.editor.duePrompt()
	sv.stopAtNote(phrase.T("wordcheck.answer_first"))
}

// stopAtNote says why nothing was sent, and opens a page that shows the prompts and mismatches.
func (sv *saver) stopAtNote(why phrase.Text) {
	if sv.route.current() != pageEnd {
		sv.route.open(pageEdit)
	}
	sv.route.nav.Warn(why)
}

// promptNote shows the prompt at which publishing has stopped. Its answers resume publishing.
func (pb *editorPages) promptNote() {
	checks := &pb.editor.buffer.checks
	if checks.open == "" {
		return
	}
	pending := pb.editor.pendingPrompts()
	at := slices.IndexFunc(pending, func(q textPrompt) bool { return q.id == checks.open })
	if at < 0 { // the user has fixed the item by hand
		return
	}
	prompt := pending[at]

	answer := func(id string, label phrase.Text, change func()) screen.Item {
		return pb.answerButton(prompt.id+"_"+id, label, func() {
			change()
			checks.open = ""
		})
	}

	var buttons []screen.Item
	switch {
	case prompt.choices != nil:
		buttons = builder.Map(prompt.choices, func(c promptChoice) screen.Item { return answer(c.id, c.label, c.take) })
	case prompt.fix != nil:
		buttons = append(buttons, answer("yes", prompt.fixLabel, prompt.fix))
	default:
		buttons = append(buttons, pb.Button(prompt.id+"_edit", phrase.T("editor.do.correct"), func() { pb.focusMismatch(prompt.manualFix) }))
	}
	keep := answer("no", prompt.keepLabel, func() { checks.dismissed = append(slices.Clip(checks.dismissed), prompt.id) })
	pb.Warning(prompt.text, append(buttons, keep)...)
}

// answerButton returns a button that changes the edited item, and then goes on publishing it. If it
// has changed the slide, the user first sees the new preview.
func (pb *editorPages) answerButton(id string, label phrase.Text, change func()) screen.Item {
	ed := pb.editor
	return pb.Button(id, label, func() {
		seen := cloneEdition(&ed.buffer.Edition)
		change()
		ed.markChanged()

		if sameContent(&seen, &ed.buffer.Edition) {
			pb.saver.save(ed.furthestPhase())
		} else {
			pb.saver.saveAfterPreview(ed.furthestPhase())
		}
	})
}

// mailBoilerplatePrompt asks before a greeting that was meant for the user, and its sender's
// name, become public.
func (it editedItem) mailBoilerplatePrompt() (textPrompt, bool) {
	notice, hasBoilerplate := pastetext.WithoutMailBoilerplate(it.shownText())
	return textPrompt{
		id:        "mail_frame",
		text:      phrase.T("wordcheck.mail_frame"),
		fixLabel:  phrase.T("pasted.no_frame"),
		fix:       func() { it.writeText(notice) },
		keepLabel: phrase.T("wordcheck.relative.keep"),
	}, hasBoilerplate
}
