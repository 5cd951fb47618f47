package content

import (
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// importance is how much of a screen's time an item gets. The user chooses it in one drop-down, and
// it is stored in the edition's Class, Priority and Often.
type importance string

// The importances.
const (
	normally importance = "normally"
	often    importance = "often"
	alone    importance = "alone"  // hides other items, as do the campaigns and priorities of earlier releases
	filler   importance = "filler" // shown when there is nothing else; only earlier releases could set it
)

func importanceOf(e *signage.Edition) importance {
	switch {
	case e.Class == signage.Fallback:
		return filler
	case e.HidesOthers():
		return alone
	case e.Often:
		return often
	}
	return normally
}

func (i importance) name() phrase.Text { return phrase.T("editor.importance." + string(i)) }

func (pb *editorPages) importanceChoice() {
	e := &pb.editor.buffer.Edition
	current := importanceOf(e)
	offered := []importance{normally, often, alone}
	if current == filler {
		offered = append(offered, filler)
	}

	b := pb.dropDown("importance", bufferOptions(pb.editor, current, pb.editor.setImportance, importance.name, offered...))
	switch {
	case current == alone:
		b.Hint = phrase.T("editor.alone_hint")
	case current == often:
		b.Hint = phrase.T("editor.often_hint")
	case e.Content.Kind == signage.Outage:
		b.Hint = phrase.T("editor.outage_hint")
	}
}

func (ed *editor) setImportance(to importance) {
	e := &ed.buffer.Edition
	if to == importanceOf(e) {
		return
	}

	e.Class = signage.Ordinary
	e.Priority = 0
	e.Often = to == often
	if to == alone {
		e.Class = signage.Campaign
		if e.Schedule.Until == 0 {
			// An item that hides all others may not stay for ever, so that choice is taken back.
			ed.chooseEnd(0, false)
		}
	}
}
