package content

import (
	"slices"

	"okienko/apps/admin/flow/cancelform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// The edited item is saved in a phase: as a draft, as submitted for approval, or as published. Before
// that, several things may need the user, such as a missing title or a question about the item's
// end. nextStep names the first of them, and save shows it. Each answer calls save again, until the
// next step is to send the item.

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

// saveStep is what must happen next for the edited item to be saved.
type saveStep int

const (
	stepFixInput     saveStep = iota // a field has text that was rejected
	stepAwaitImport                  // a file is still on its way into the item
	stepConflict                     // somebody else has changed the item meanwhile
	stepRemovePESEL                  // it contains a person's identification number
	stepFixFault                     // it breaks a rule, or lacks something
	stepEncoding                     // its source cannot be read until an encoding is chosen
	stepPosterText                   // a new upright poster has no words to stand beside it
	stepPrompt                       // its text and its settings seem to disagree
	stepSendClosure                  // it is sent as an entry of the calendar, and not as an item
	stepChooseEnd                    // nobody has said until when it is shown
	stepSeeMismatch                  // its text still names an old date
	stepDescribe                     // a picture would go to the web without a description
	stepTranslations                 // its translations have not been corrected with its text
	stepSendCopy                     // it begins later, so it is sent as a copy of the shown item
	stepSend
)

// nextStep returns the first step that applies. The cases are in the order in which the user meets
// them. A draft skips all questions.
func (sv *saver) nextStep(phase signage.Phase) saveStep {
	ed := sv.editor
	_, hasRejectedText := ed.buffer.firstInvalidField()
	_, hasConflict := ed.conflictingItem()
	_, isClosure := ed.closureEntry()

	switch {
	case hasRejectedText:
		return stepFixInput
	case sv.importer.awaitsFile():
		return stepAwaitImport
	case hasConflict:
		return stepConflict
	case sv.office.peselInEdition(&ed.buffer.Edition) != "":
		return stepRemovePESEL
	case ed.faultFor(phase) != "":
		return stepFixFault
	case phase == signage.Draft:
		return stepSend
	case ed.awaitsEncoding():
		return stepEncoding
	case ed.mustAskForPosterText():
		return stepPosterText
	case ed.duePrompt() != "":
		return stepPrompt
	case isClosure && phase == signage.Published:
		return stepSendClosure
	case sv.mustAskForEnd():
		return stepChooseEnd
	case ed.hasUnseenMismatch():
		return stepSeeMismatch
	case ed.mustAskForDescription():
		return stepDescribe
	case sv.route.current() != pageTranslations && len(ed.outdatedVariants()) > 0:
		return stepTranslations
	case ed.isSavedAsCopy():
		return stepSendCopy
	}
	return stepSend
}

// save takes the next step towards saving the edited item in a phase.
func (sv *saver) save(phase signage.Phase) {
	stored, _ := sv.office.signage.Item(sv.editor.buffer.Item) // zero for a new item

	switch sv.nextStep(phase) {
	case stepFixInput:
		sv.showRejectedField()
	case stepAwaitImport:
		sv.route.nav.Warn(phrase.T("editor.line_importing"))
	case stepConflict:
		sv.route.nav.Warn(phrase.T("editor.line_overtaken"))
	case stepRemovePESEL:
		sv.stopAtPESEL()
	case stepFixFault:
		sv.showFault(sv.editor.faultFor(phase))
	case stepEncoding:
		sv.stopAtEncoding()
	case stepPosterText:
		sv.askForPosterText()
	case stepPrompt:
		sv.stopAtPrompt()
	case stepSendClosure:
		entry, _ := sv.editor.closureEntry()
		sv.saveClosure(entry)
	case stepChooseEnd:
		sv.askForEnd()
	case stepSeeMismatch:
		sv.stopAtMismatch()
	case stepDescribe:
		sv.askForDescription()
	case stepTranslations:
		sv.route.open(pageEdit) // so that "Back" leads past the question about the end
		sv.route.open(pageTranslations)
	case stepSendCopy:
		sv.sendAsCopy(stored)
	case stepSend:
		sv.sendBuffer(phase, stored)
	}
}

// saveAfterPreview is like save for an item whose slide the user has not seen yet. The pages that ask
// questions show the preview too, so it stops only at a step that shows none.
func (sv *saver) saveAfterPreview(phase signage.Phase) {
	switch sv.nextStep(phase) {
	case stepSend, stepSendCopy, stepSendClosure, stepTranslations:
		sv.route.open(pageEdit)
		sv.route.nav.Warn(phrase.T("editor.line_new_preview", "Key", mainKey))
	default:
		sv.save(phase)
	}
}

// mustAskForEnd reports whether the edited item has no end yet, or only inherits one that the user
// has not been asked about.
func (sv *saver) mustAskForEnd() bool {
	w := sv.editor.buffer
	stored, _ := sv.office.signage.Item(w.Item)
	wasAsked := slices.Contains([]pageID{pageEnd, pageDescribe, pageTranslations}, sv.route.current())
	return w.awaitsEnd() || w.inheritsEnd(stored, sv.office.now) && !wasAsked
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

// furthestPhase returns Published if the user may publish the edited item alone, and Submitted
// otherwise.
func (ed *editor) furthestPhase() signage.Phase {
	if ed.office.env.Forbids(ed.saveCommand(signage.Published)) == nil {
		return signage.Published
	}
	return signage.Submitted
}
