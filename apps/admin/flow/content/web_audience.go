package content

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/plan"
	"okienko/office/signage"
)

// A unit, such as a library, can turn on a web page for its items, which the kiosk shows too. The
// editor then has a tick box for it. The buffer stores the tick, and the edition's Audience.Web is
// derived from it: some content cannot go to the web, such as pictures that need a consent. The
// tick outlasts such content, so the item returns to the web when the obstacle is removed.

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

// isOriginal reports whether the edited item is a new item, and no copy.
func (w EditBuffer) isOriginal() bool { return w.Revision == 0 && w.CopyOf == nil }

// withWeb returns the buffer with Audience.Web derived from its tick. A unit without the web has no
// tick box, so the tick goes.
func (ov *officeView) withWeb(w EditBuffer) EditBuffer {
	w.IsWebTicked = w.IsWebTicked && !w.DeclinesWeb && ov.signage.HasWeb(w.Unit)
	w.Edition.Audience.Web = nil
	if w.IsWebTicked && w.whyNotOnWeb().Empty() {
		w.Edition.Audience.Web = []plan.UnitID{w.Unit}
	}
	return w
}

// onWebUnitsChanged adapts the unsaved drafts and the open item to the units that have the web now.
// before lists the units that had it until now.
func (ed *editor) onWebUnitsChanged(before []plan.UnitID) {
	if ed.office.plan.Revision == 0 { // the office's state has not arrived
		return
	}

	hasLostWeb := func(w EditBuffer) bool { return w.IsWebTicked && !ed.office.signage.HasWeb(w.Unit) }
	for who, buffers := range ed.unsaved.drafts {
		if slices.ContainsFunc(buffers, hasLostWeb) {
			ed.unsaved.setDrafts(who, builder.Map(buffers, ed.office.withWeb))
		}
	}

	// A new item gets the tick if the user has gone from it to turn the web on.
	w := ed.buffer
	isTurnedOn := ed.office.signage.HasWeb(w.Unit) && !slices.Contains(before, w.Unit)
	cameFromEditor := ed.route.current() == pageWeb && ed.route.nav.Contains(pageEdit)
	getsTick := isTurnedOn && cameFromEditor && w.isOriginal()
	if getsTick {
		w.tickWeb(true)
	}

	*w = ed.office.withWeb(*w)
	if _, hasDraft := ed.unsaved.unsavedBuffer(w.Item); hasDraft && getsTick {
		ed.unsaved.store(ed.office.owner, *w)
	}
}

// tickWeb stores the user's choice.
func (w *EditBuffer) tickWeb(on bool) {
	w.IsWebTicked = on
	w.DeclinesWeb = !on
}

// webChoice adds the web's tick box, or says why the item cannot go there.
func (pb *editorPages) webChoice() {
	w := pb.editor.buffer
	if !pb.office.signage.HasWeb(w.Unit) {
		return
	}
	if why := w.whyNotOnWeb(); !why.Empty() {
		pb.Body(why)
		return
	}

	tick := pb.Checkbox("web", webLabel, w.goesToWeb(), func(on bool) {
		w.tickWeb(on)
		pb.editor.markChanged()
	})
	tick.Hint = phrase.T("onweb.tick_hint")
}

// webLink adds the button to the page on which a unit turns the web on or off.
func (pb *editorPages) webLink() {
	pb.Actions("web_link", pb.Button("web_page", phrase.T("onweb.link"), func() { pb.list.openWeb(pb.editor.buffer.Unit) }))
}
