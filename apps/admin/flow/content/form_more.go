package content

import (
	"math"
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// The editor's last tab has what is rarely changed: the unit that owns a new item, such as a library,
// how many seconds each slide stays, and the consent of an item without pictures.

// moreForm builds the last tab: the owning unit, the time on screen and the consent.
func (pb *editorPages) moreForm() {
	e := &pb.editor.buffer.Edition
	pb.Page.Focus = "seconds"
	if own := pb.office.writableUnits(); len(own) > 1 && pb.editor.buffer.Revision == 0 {
		name := func(u plan.UnitID) phrase.Text { return phrase.Literal(pb.office.unitName(u)) }
		pb.dropDown("owner", pb.editor.bufferOptions(pb.editor.buffer.Unit, pb.editor.setOwner, name, own...))
	}

	var seconds *float64
	if n := float64(e.Seconds); n > 0 {
		seconds = &n
	}
	setSeconds := func(n *float64) {
		e.Seconds = 0
		if n != nil {
			e.Seconds = int(math.Round(*n))
		}
	}
	b := pb.fields.number("seconds", seconds, 0, signage.MaxSeconds, setSeconds)
	b.Empty = phrase.T("editor.blank.seconds")
	b.HalfWidth = false
	if all, shown := pb.preview.slides(pb.editor.buffer.item()); len(all) > 0 && all[shown].Length > 0 {
		b.Hint = phrase.T("editor.seconds_hint", "Seconds", strconv.Itoa(int(all[shown].Length.Seconds())))
	}

	if pb.editor.buffer.consentTab() == moreTab {
		pb.fields.consentForm()
	}
}

// setOwner moves a new item to another unit, and with it to that unit's screens. It also goes to
// that unit's web page, unless it is a copy or the user has unticked the web.
func (it editedItem) setOwner(u plan.UnitID) {
	if u == it.buffer.Unit {
		return
	}

	if a := &it.buffer.Edition.Audience; slices.Equal(a.Units, []plan.UnitID{it.buffer.Unit}) {
		a.Units = []plan.UnitID{u}
	}

	isUnticked := it.office.signage.HasWeb(it.buffer.Unit) && !it.buffer.IsWebTicked
	it.buffer.Unit = u
	it.buffer.IsWebTicked = it.buffer.isOriginal() && !isUnticked

	// A unit's closure never becomes the office's in this way. If its words say that, closurePrompt
	// asks.
	it.buffer.Edition.Content.Closes = it.buffer.Edition.Content.Closes && it.office.canClose(u)
}
