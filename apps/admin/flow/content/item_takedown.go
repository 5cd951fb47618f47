package content

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// Somebody who sees a wrong item in a screen's playlist can take it down from there. The item may be
// on other screens too, and the user may have the right to clear only some, so the page says which.

// takeDown adds the playlist's button that takes an item off all the screens that the user may
// clear, and says beforehand which screens that affects.
func (pb *playlistPages) takeDown(item signage.Item) {
	c := pb.approval.withdrawCommand(item)
	cleared, kept := pb.office.screensAfter(c, item)
	if len(cleared) == 0 || pb.office.env.Forbids(c) != nil {
		return
	}

	names := func(all []signage.Screen) string { return strings.Join(builder.Map(all, pb.office.screenName), ", ") }
	text := phrase.Plural("playlist.clears", len(cleared), "Names", names(cleared))
	dead := slices.DeleteFunc(slices.Clone(cleared), func(screen signage.Screen) bool { return !pb.office.displays[screen.ID].IsDead })
	if len(dead) > 0 {
		text = pb.office.sentences(text, phrase.T("playlist.clears_later", "Names", names(dead)))
	}
	if len(kept) > 0 {
		text = pb.office.sentences(text, phrase.Plural("playlist.stays", len(kept), "Names", pb.office.joinFew(builder.Map(kept, pb.office.screenName))))
	}
	if leavesWeb(c, item) {
		text = pb.office.sentences(text, phrase.T("onweb.leaves"))
	} else if item.WebEdition() != nil {
		text = pb.office.sentences(text, phrase.T("onweb.stays"))
	}
	pb.Add(page.Block{Kind: page.SecondaryText, ID: "clears", Text: text})

	r := &pb.playlist.round
	id := buttonID(c, "withdraw")
	isAtRest := r.playingSince == 0 // while the playlist plays, the next item could slip under the pointer
	pb.FooterButton(pb.buttonIf(isAtRest, id, "editor.do."+id, func() {
		r.keepsItem = true // so that a second press cannot take down the next item
		pb.sender.send(c, c.Ref, pb.office.commandDoneText(id, c, item))
	}), "")
}

// screensAfter returns the screens that a withdrawal clears, and those that keep the item.
func (ov *officeView) screensAfter(c signage.WithdrawItem, item signage.Item) (cleared, kept []signage.Screen) {
	for _, screen := range ov.screensOf(signage.Audience{Everywhere: true}) {
		if !ov.isStillOn(item, screen) {
			continue
		}
		if c.For == nil || slices.Contains(c.For.All(), screen.Settings.Unit) {
			cleared = append(cleared, screen)
		} else {
			kept = append(kept, screen)
		}
	}
	return cleared, kept
}
