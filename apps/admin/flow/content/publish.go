package content

import (
	"cmp"
	"slices"

	"okienko/apps/admin/flow/cancelform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// saver checks and saves the edited item, handles the office's answers, and undoes the last action.
type saver struct {
	*saverState

	office   *officeView
	route    *route
	unsaved  *draftStore
	list     *itemList
	sender   *sender
	editor   *editor
	preview  *previewer
	importer *importer
}

type saverState struct {
	newDate cancelform.NewDatePrompt
}

// job is the command whose answer is awaited.
type job struct {
	command office.Command
	by      plan.PersonID
	item    signage.Ref
	notice  phrase.Text

	isFromEditor bool
	undoneCopy   signage.ItemID // the later copy of item that the job deletes; see undoCopy
}

// undoable is the user's last action: a change of an item, a discarded draft, a new calendar entry
// or a cancellation. At most one of the four is set.
type undoable struct {
	item         signage.Ref // as the change has left it
	copied       signage.Ref // the later copy that the same change has made of item, if any
	discarded    *EditBuffer
	entry        *plan.CalendarEntry
	cancellation *signage.CancelItems
	notice       phrase.Text // the notice about it, which gets the button
}

// onSucceeded tells the user that a command is done, leaves its page, and remembers how to undo it.
func (sv *saver) onSucceeded(done job) {
	switch c := done.command.(type) {
	case signage.OrderRound, signage.SetScreen, queue.RemoveEntry:
		sv.route.nav.Inform(done.notice)
		return
	case queue.SaveEntry:
		sv.onClosureSaved(done, c.Entry)
		return
	case signage.SetWeb, signage.AddToWeb:
		sv.list.webForm = webForm{unit: sv.list.webForm.unit}
		sv.route.nav.Inform(done.notice)
		return
	case signage.CancelItems:
		if done.by == sv.office.owner {
			if sv.route.current() == pageCancel {
				sv.editor.goHome()
			}
			sv.list.undo = undoable{cancellation: &c, notice: done.notice}
			sv.route.nav.Inform(done.notice)
		}
		return
	case signage.SetSource:
		sv.onSourceSaved(done, c.Origin.ID)
		return
	}

	// Any other command has changed an item, and so raised its revision.
	done.item.Revision++
	if done.undoneCopy != "" {
		sv.onCopyUndone(done)
		return
	}

	// finished says whether to return to the list. That is so if the user is still at the item: in
	// the editor with everything saved, or on a page that acts on the item, but not on the
	// playlist.
	finished := sv.list.chosen == done.item.Item && !sv.route.nav.Contains(pageEdit) && sv.route.current() != pagePlaylist
	undo := undoable{item: done.item, notice: done.notice}
	if save, ok := done.command.(signage.SaveItem); ok && done.isFromEditor {
		finished = sv.onSaved(done, &save.Edition)
		if save.Item != done.item.Item { // see sendAsCopy
			undo.copied = signage.Ref{Item: save.Item, Revision: 1}
		}
	}

	if done.by != sv.office.owner {
		return
	}
	if finished {
		sv.editor.goHome()
		sv.list.choose(cmp.Or(undo.copied.Item, done.item.Item), false)
	}
	sv.list.undo = undo
	sv.route.nav.Inform(done.notice)
	sv.followUpClosure(done)
}

// onSaved discards the draft that the office now has, and reports whether the editor can close.
// Anything that was typed while the command was under way stays, as a draft of the new revision.
func (sv *saver) onSaved(done job, edition *signage.Edition) (shown bool) {
	shown = done.by == sv.office.owner && sv.editor.buffer.Item == done.item.Item
	w, found := sv.unsaved.drafts.find(done.by, done.item.Item)

	// Reinstates marks an edition of a cancelled event that takes place after all. It is set by a
	// question during saving, so it must not count as something typed since.
	w.Edition.Reinstates = edition.Reinstates

	_, hasInvalidField := w.firstInvalidField()
	isAllSaved := !hasInvalidField && sameEdition(&w.Edition, edition)
	if !found || isAllSaved {
		sv.unsaved.forget(done.by, done.item.Item)
		return shown
	}

	w.Ref = done.item
	sv.unsaved.store(done.by, w)
	if shown {
		sv.editor.buffer.Ref = done.item
	}
	return false
}

// conflictingItem returns the stored item that is being edited, and whether somebody else has
// changed it meanwhile.
func (ed *editor) conflictingItem() (signage.Item, bool) {
	item, known := ed.office.signage.Item(ed.buffer.Item)
	job, busy := ed.route.nav.Job()
	mine := busy && job.item.Item == item.ID
	hasNewerRevision := known && item.Revision > ed.buffer.Revision
	return item, hasNewerRevision && !mine && !sameEdition(item.Edition(), &ed.buffer.Edition)
}

// saveCommand returns the command that saves the edited item.
func (ed *editor) saveCommand(phase signage.Phase) signage.SaveItem {
	c := signage.SaveItem{Ref: ed.buffer.Ref, Unit: ed.buffer.Unit, Edition: ed.buffer.Edition, Phase: phase}
	if item, known := ed.office.signage.Item(c.Item); known {
		// save refuses a real conflict beforehand, so the command may name the newest revision.
		c.Revision = max(c.Revision, item.Revision)
	} else {
		c.Revision = 0 // also if it was deleted long ago
	}
	return ed.approval.withOwnApproval(c)
}

// save sends the edited item to the office in a phase, or shows the first thing that stands in the
// way. Each prompt calls save again once it is answered, so the order of the cases is the order of
// the prompts. A draft skips the prompts.
func (sv *saver) save(phase signage.Phase) {
	e := &sv.editor.buffer.Edition
	if id, found := sv.editor.buffer.firstInvalidField(); found {
		sv.showField(sv.editor.buffer.Typed[id].Position, id, phrase.T("editor.line_mend"))
		return
	}

	item, hasConflict := sv.editor.conflictingItem()

	// wrong names the first faulty field, as a key of fieldPositions. Wrong finds broken limits,
	// which even a draft must not have. The consent, such as a parent's for a child's picture, must
	// not have ended by the time the item is first shown.
	wrong := e.Wrong()
	if wrong == "" && phase != signage.Draft {
		wrong = sv.unfitField(e)
	}
	if wrong == "" && sv.editor.buffer.lacksConsent() { // also in a draft, which could not keep the answer
		wrong = "consent"
	}
	if end := e.Consent.Until; wrong == "" && end != 0 && end <= max(sv.office.now, e.Schedule.From) {
		wrong = "consent_over"
	}

	switch entry, isEntry := sv.editor.closureEntry(); {
	case sv.importer.awaitsFile():
		sv.route.nav.Warn(phrase.T("editor.line_importing"))
	case hasConflict:
		sv.route.nav.Warn(phrase.T("editor.line_overtaken"))
	case sv.office.peselInEdition(e) != "":
		sv.stopAtPESEL()
	case wrong != "":
		sv.showWrongField(wrong)
	case phase != signage.Draft && sv.editor.awaitsEncoding():
		sv.stopAtEncoding()
	case phase != signage.Draft && sv.editor.duePrompt() != "":
		sv.stopAtPrompt()
	case isEntry && phase == signage.Published:
		sv.saveClosure(entry)
	case phase != signage.Draft && sv.mustAskForEnd(item):
		sv.askForEnd()
	case phase != signage.Draft && sv.editor.hasUnseenMismatch():
		sv.stopAtMismatch()
	case phase != signage.Draft && sv.editor.mustAskForDescription():
		sv.askForDescription()
	case phase != signage.Draft && sv.route.current() != pageTranslations && len(sv.editor.outdatedVariants()) > 0:
		sv.route.open(pageEdit) // so that "Back" leads past the question about the end
		sv.route.open(pageTranslations)
	case phase != signage.Draft && sv.editor.isSavedAsCopy():
		sv.sendAsCopy(item)
	default:
		sv.sendBuffer(phase, item)
	}
}

// sendBuffer sends the edited item, which has passed the checks of save. item is the stored item,
// or zero for a new one. A prompt about a cancelled event's new date may still come first.
func (sv *saver) sendBuffer(phase signage.Phase, item signage.Item) {
	c := sv.editor.saveCommand(phase)
	done := sv.office.doneText(sv.office.saveID(c, string(phase)), &sv.editor.buffer.Edition)

	// For lists the units whose screens get the item at once, and WordsFirst publishes an outage's
	// text. Without either, a draft or a submission changes no screen, and the notice says that the
	// published edition stays.
	publishesNothing := phase != signage.Published && c.For == nil && !c.WordsFirst
	if publishesNothing && item.Live != nil && !sv.office.hasEnded(item, item.Live) {
		done = sv.office.sentences(done, phrase.T("editor.earlier_stays"))
	}

	// Of several dropped files only the first opens, and the others are easily taken for published.
	unsaved := builder.Map(sv.unsaved.drafts[sv.office.owner], func(w EditBuffer) signage.ItemID { return w.Item })
	if waiting := sv.editor.waitingText(unsaved); !waiting.Empty() {
		done = sv.office.sentences(done, waiting)
	}

	prompt := cancelform.NewDatePrompt{Save: c, DoneText: done}
	if phase != signage.Draft && prompt.IsNeeded(sv.office.announced) {
		sv.newDate = prompt
		sv.route.open(pageNewDate)
		return
	}
	sv.sender.sendOrAsk(c, c.Ref, done)
}

// mustAskForEnd reports whether the edited item has no end yet, or only inherits one that the user
// has not been asked about.
func (sv *saver) mustAskForEnd(item signage.Item) bool {
	if sv.editor.buffer.awaitsEnd() {
		return true
	}
	wasAsked := slices.Contains([]pageID{pageEnd, pageDescribe, pageTranslations}, sv.route.current())
	return sv.editor.buffer.inheritsEnd(item, sv.office.now) && !wasAsked
}

// unfitField returns the key in fieldPositions of what keeps an edition from being published, or "".
func (sv *saver) unfitField(e *signage.Edition) string {
	switch missing := e.Missing(); {
	case missing != "":
		return missing
	case sv.editor.buffer.isFirstRowAmbiguous():
		return "first_row"
	case topLineOf(&e.Content).Unanswered():
		return "top_line"
	case sv.office.hasPastDate(e):
		return sv.endedField(e)
	case e.Content.Closes && !isOnePeriod(&e.Content):
		return "one_period"
	}
	return ""
}

// endedField names the date to fix in an edition whose time is over. If the end only follows from the
// event, fixing the end would publish an invitation with the wrong date.
func (sv *saver) endedField(e *signage.Edition) string {
	at := cmp.Or(e.Content.At, e.Content.Until)
	isPast := at != 0 && at <= sv.office.now
	endFollowsEvent := e.Content.Kind == signage.Countdown || e.Schedule.Until == sv.office.eventEnd(&e.Content)
	if isPast && endFollowsEvent {
		return "past"
	}
	return "ended"
}

// doneText returns the notice of success for an action on an edition.
func (ov *officeView) doneText(what string, e *signage.Edition) phrase.Text {
	return phrase.T("editor.done."+what, "Title", ov.localize(titleOf(e)))
}

// fieldPositions gives the tab and the field to show for each problem that save can find.
var fieldPositions = map[string]struct {
	tab   editorTab
	focus string
}{
	"title":        {contentTab, "title"},
	"media":        {contentTab, "choose_file"},
	"at":           {contentTab, "at"},
	"data":         {contentTab, ""},
	"audience":     {whenTab, "audience"},
	"until":        {contentTab, "until"},
	"ended":        {contentTab, "until"},
	"every_weeks":  {contentTab, "from"},
	"consent":      {moreTab, "consent"},
	"consent_over": {moreTab, "consent_until"},
	"past":         {contentTab, "at"},
	"one_period":   {contentTab, "at"},
	"top_line":     {contentTab, ""},
	"first_row":    {contentTab, ""},
}

// showWrongField turns the editor to the field of a problem, and says what is wrong.
func (sv *saver) showWrongField(field string) {
	where, known := fieldPositions[field]
	if !known {
		sv.route.nav.Warn(phrase.T("editor.line_too_much"))
		return
	}

	if where.tab == moreTab { // these are the fields of consent
		where.tab = sv.editor.buffer.consentTab()
	}
	isTimeOfShowing := where.focus == "from" || where.focus == "until"
	if isTimeOfShowing && isOneWarning(&sv.editor.buffer.Edition.Content) {
		where.tab = whenTab
	}
	if field == "title" && sv.editor.buffer.Edition.Content.Untitled { // its field has another label then
		field = "name_in_list"
	}
	sv.showField(Position{Tab: where.tab}, where.focus, phrase.T("editor.lacks."+field))
}

// showField turns the editor to a field.
func (sv *saver) showField(at Position, id string, why phrase.Text) {
	sv.editor.buffer.Position = at
	sv.editor.openEditor(*sv.editor.buffer)
	sv.route.focusOn(id)
	sv.route.nav.Warn(why)
}

// furthestPhase returns Published if the user may publish the edited item alone, and Submitted
// otherwise.
func (ed *editor) furthestPhase() signage.Phase {
	if ed.office.env.Forbids(ed.saveCommand(signage.Published)) == nil {
		return signage.Published
	}
	return signage.Submitted
}
