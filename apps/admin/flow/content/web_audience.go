package content

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// A unit can turn on a web page for its items, which the kiosk shows too. The editor then has a tick
// box for it. The edited item's Audience.Web is set only while the rules would accept that, so that
// the summary says what will be saved. If the box is ticked but the content cannot go to the web,
// IsWebSuspended remembers the tick.

const webLabel = "onweb.name"

// newAudience returns where a unit's new item goes.
func (ov *officeView) newAudience(u plan.UnitID) signage.Audience {
	a := signage.Audience{Units: []plan.UnitID{u}}
	if ov.signage.HasWeb(u) {
		a.Web = []plan.UnitID{u}
	}
	return a
}

// whyNotOnWeb says what keeps the edited item off the web, if anything does.
func (w EditBuffer) whyNotOnWeb() phrase.Text {
	switch {
	case w.needsConsent():
		return phrase.T("onweb.not.consent")
	case w.Edition.Content.Kind == signage.Contacts:
		return phrase.T("onweb.not.contacts")
	case !w.Edition.SuitsWeb():
		return phrase.T("onweb.not.source")
	}
	return phrase.Text{}
}

func (w EditBuffer) goesToWeb() bool { return len(w.Edition.Audience.Web) > 0 }

func (w EditBuffer) isWebTicked() bool { return w.goesToWeb() || w.IsWebSuspended }

// isOriginal reports whether the edited item is a new item, and no copy.
func (w EditBuffer) isOriginal() bool { return w.Revision == 0 && w.CopyOf == nil }

// withWeb returns the buffer with the web ticked or not, as far as its unit and its content allow.
func (ov *officeView) withWeb(w EditBuffer, isTicked bool) EditBuffer {
	w.Edition.Audience.Web = nil
	w.IsWebSuspended = false
	switch {
	case !isTicked || w.DeclinesWeb || !ov.signage.HasWeb(w.Unit):
	case w.whyNotOnWeb().Empty():
		w.Edition.Audience.Web = []plan.UnitID{w.Unit}
	default:
		w.IsWebSuspended = true
	}
	return w
}

// syncWeb suspends or restores the web's tick after a change of the edited item.
func (ed *editor) syncWeb() { ed.buffer = ed.office.withWeb(ed.buffer, ed.buffer.isWebTicked()) }

// syncWebUnits adapts the unsaved drafts to the units that have the web now. A new item gets the
// tick if the user has gone from it to turn the web on.
func (ed *editor) syncWebUnits(before []plan.UnitID) {
	if ed.office.plan.Revision == 0 { // the office's state has not arrived
		return
	}

	for who, buffers := range ed.unsaved.drafts {
		hasLostWeb := func(w EditBuffer) bool { return w.isWebTicked() && !ed.office.signage.HasWeb(w.Unit) }
		if !slices.ContainsFunc(buffers, hasLostWeb) {
			continue
		}
		buffers = slices.Clone(buffers)
		for i, w := range buffers {
			buffers[i] = ed.office.withWeb(w, w.isWebTicked())
		}
		ed.unsaved.setDrafts(who, buffers)
	}
	ed.syncWeb()

	isTurnedOn := ed.office.signage.HasWeb(ed.buffer.Unit) && !slices.Contains(before, ed.buffer.Unit)
	cameFromEditor := ed.route.current() == pageWeb && ed.route.nav.Contains(pageEdit)
	if isTurnedOn && cameFromEditor && ed.buffer.isOriginal() {
		ed.buffer.DeclinesWeb = false
		ed.buffer = ed.office.withWeb(ed.buffer, true)
		if _, hasDraft := ed.unsaved.unsavedBuffer(ed.buffer.Item); hasDraft {
			ed.unsaved.store(ed.office.owner, ed.buffer)
		}
	}
}

// webChoice adds the web's tick box, or says why the item cannot go there.
func (pb *editorPages) webChoice() {
	w := &pb.editor.buffer
	if !pb.office.signage.HasWeb(w.Unit) {
		return
	}
	if why := w.whyNotOnWeb(); !why.Empty() {
		pb.Body(why)
		return
	}

	tick := pb.Checkbox("web", webLabel, w.goesToWeb(), func(on bool) {
		w.DeclinesWeb = !on
		*w = pb.office.withWeb(*w, on)
		pb.editor.markChanged()
	})
	tick.Hint = phrase.T("onweb.tick_hint")
}

// webLink adds the button to the page on which a unit turns the web on or off.
func (pb *editorPages) webLink() {
	pb.Actions("web_link", pb.Button("web_page", phrase.T("onweb.link"), func() { pb.list.openWeb(pb.editor.buffer.Unit) }))
}

// leavesWeb reports whether a withdrawal takes an item off the web.
func leavesWeb(c signage.WithdrawItem, item signage.Item) bool {
	return item.WebEdition() != nil && (c.For == nil || slices.Contains(c.For.All(), item.Unit))
}

// commandDoneText is like doneText for a command about a stored item. It mentions the web where the
// usual text mentions only screens.
func (ov *officeView) commandDoneText(what string, c signage.Command, item signage.Item) phrase.Text {
	publishes := what == "approve" || what == "hang_again"
	if publishes && ov.isShownNowhere(item.Edition()) {
		what = nowhereID
	}
	text := ov.doneText(what, item.Edition())
	withdrawal, withdraws := c.(signage.WithdrawItem)
	returnsToWeb := what == "hang_again" && len(item.Edition().Audience.Web) > 0
	if returnsToWeb || withdraws && leavesWeb(withdrawal, item) {
		text.Key = "onweb.done." + what
	}
	if _, deletes := c.(signage.DeleteItem); withdraws || deletes {
		return ov.withPredecessorsEnd(text, item)
	}
	return text
}
