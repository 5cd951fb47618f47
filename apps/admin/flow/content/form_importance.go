package content

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// importance is how much of a screen's time an item gets. The user chooses it in one control, and
// it is stored in the edition's Class, Priority, Often and Urgent.
type importance string

// The importances. The form offers the last two only for an item that has them, from an earlier
// release.
const (
	normally importance = "normally"
	often    importance = "often"
	urgent   importance = "urgent" // see form_urgent.go
	alone    importance = "alone"  // hides other items, as do the campaigns and priorities of earlier releases

	urgentAlone importance = "urgent_alone"
	filler      importance = "filler" // shown when there is nothing else
)

func importanceOf(e *signage.Edition) importance {
	switch {
	case e.Class == signage.Fallback:
		return filler
	case e.HidesOthers() && e.Urgent:
		return urgentAlone
	case e.HidesOthers():
		return alone
	case e.Urgent:
		return urgent
	case e.Often:
		return often
	}
	return normally
}

func (i importance) name() phrase.Text { return phrase.T("editor.importance." + string(i)) }

// importanceChoice adds the control, with a hint that says what the chosen importance does.
func (pb *editorPages) importanceChoice() {
	e := &pb.editor.buffer.Edition
	current := importanceOf(e)
	offered := []importance{normally, often, urgent, alone}
	if !slices.Contains(offered, current) {
		offered = append(offered, current)
	}

	// With a label above the control, these forms would scroll on a laptop. Their first option says
	// what is being chosen instead.
	isTight := len(e.Content.Media) > 0 || e.Content.Closes
	name := func(i importance) phrase.Text {
		if isTight && i == normally {
			return phrase.T("editor.show_normally")
		}
		return i.name()
	}

	b := pb.Choice("importance", "editor.field.importance", pb.editor.bufferOptions(current, pb.editor.setImportance, name, offered...))
	b.HidesLabel = isTight
	switch {
	case current == urgent:
		b.Hint = pb.editor.urgentHint()
	case e.HidesOthers():
		b.Hint = phrase.T("editor.alone_hint")
	case current == often: // its name says it all
	case e.Content.Kind == signage.Outage && hasEvent(&e.Content):
		b.Hint = phrase.T("editor.outage_hint")
	case e.Content.Kind == signage.Outage:
		b.Hint = phrase.T("editor.undated_outage_hint")
	}
}

// hasImportanceInForm reports whether the control is in the form, above the controls of the files.
// Otherwise it is above the preview, since the forms of the other kinds are long.
func hasImportanceInForm(c *signage.Content) bool {
	return c.Kind == signage.Notice || hasCommonForm(c.Kind) && len(c.Media) > 0
}

func (it editedItem) setImportance(to importance) {
	e := &it.buffer.Edition
	if to == importanceOf(e) {
		return
	}

	e.Class = signage.Ordinary
	e.Priority = 0
	e.Often = to == often
	it.setUrgent(to == urgent)
	if to == alone {
		e.Class = signage.Campaign
		if e.Schedule.Until == 0 {
			// An item that hides all others may not stay for ever, so that choice is taken back.
			it.buffer.replaceEnd(endImplied)
		}
	}
}
