package computers

import (
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
)

// A member that is marked as switched off at times loses its vote. That can cost the office its
// protection, and takes a moment in which the member must stay on.

// staysOnCheck adds the tick box for the mark. It asks first if that takes a vote away.
func (pb *pageBuilder) staysOnCheck(one machines.Machine) {
	box := pb.Add(page.Block{Kind: page.Check, ID: staysOnID, Text: phrase.T("admin.do_stays_on"), On: one.StaysOn})
	if pb.w.Forbids(machines.MarkStaysOn{}) != nil {
		box.Off = true
		return
	}
	pb.OnPress(staysOnID, pb.choosing(one, func() {
		if one.Keeps && one.StaysOn {
			pb.show(markingOff)
		} else {
			pb.send(machines.MarkStaysOn{Machine: one.ID, StaysOn: !one.StaysOn}, overview)
		}
	}))
}

func (pb *pageBuilder) markPage() {
	one, _ := pb.selected()
	pb.page.Title = phrase.T("computers.title_mark", "Name", one.Title())
	pb.Heading(phrase.T("computers.mark_lead"))
	others := pb.otherAlwaysOnNames(one)
	after := pb.Add(page.Block{Kind: page.Note, ID: "after", Weight: page.Warning})
	switch names := strings.Join(others, ", "); {
	case len(others) == 0:
		after.Weight, after.Text = page.Alarm, phrase.T("computers.mark_leaves_none")
	case len(others) == 1:
		after.Text = phrase.T("computers.mark_leaves_one", "Name", names)
	case len(others) < minAlwaysOn:
		after.Text = phrase.T("computers.mark_leaves_two", "Names", names)
	default:
		after.Weight, after.Glyph = page.Info, "check"
		after.Text = phrase.T("computers.mark_leaves_enough")
	}
	if len(others) > 0 && pb.isIndispensable(one) {
		pb.Note(page.Warning, phrase.T("computers.mark_wait")).ID = "needed"
	}
	pb.Body(phrase.T("computers.mark_undo"))
	pb.buttons(pb.backTo(overview), pb.dangerButton("computers.do_mark", func() { pb.send(machines.MarkStaysOn{Machine: one.ID}, overview) }))
}

// otherAlwaysOnNames returns the names of the other members that stay on.
func (f fleet) otherAlwaysOnNames(one machines.Machine) (names []string) {
	for _, other := range f.list {
		if other.Keeps && other.StaysOn && other.ID != one.ID {
			names = append(names, other.Title())
		}
	}
	return names
}

// isIndispensable reports whether the office would stop without a machine right now.
func (f fleet) isIndispensable(one machines.Machine) bool {
	c, _ := f.condition(one.ID)
	return c.Votes && c.Reachable && f.health.Failures <= 0
}

// mustStayOn reports whether a machine is needed although its mark says that it may go off.
func (f fleet) mustStayOn(one machines.Machine) bool { return !one.StaysOn && f.isIndispensable(one) }
