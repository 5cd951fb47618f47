package content

import (
	"cmp"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// The playlist answers "why is this item not on the screen?". The rules give a verdict for each
// item, and this file puts it into words.

// titleOnScreen returns the title of the edition that the playlist's screen has, or else of the
// draft.
func (sc *playlistPlayer) titleOnScreen(item signage.Item) phrase.Text {
	return titleOf(cmp.Or(item.On(sc.currentScreen()).Live, item.Draft))
}

// verdictOn returns the rules' verdict on an item for the playlist's screen and moment.
func (r *round) verdictOn(id signage.ItemID) signage.Verdict {
	at := slices.IndexFunc(r.why.Items, func(v signage.ItemVerdict) bool { return v.Item == id })
	if at < 0 {
		return signage.NotPublished
	}
	return r.why.Items[at].Verdict
}

// verdictText says whether the playlist's screen shows an item, and why not. Beyond the rules'
// verdict, it says what an unpublished item waits for, that a file is lost, and what the screen
// reports.
func (sc *playlistPlayer) verdictText(item signage.Item) phrase.Text {
	screenID := sc.round.key.screen
	isAboutNow := sc.momentText == ""
	verdict := sc.round.verdictOn(item.ID)
	if verdict == signage.Shown && sc.fileChecker.lacksFile(item.Live) {
		verdict = signage.FileMissing
	}

	if verdict == signage.Shown {
		switch {
		case !isAboutNow:
			return phrase.T("editor.verdict.planned")
		case sc.office.displays[screenID].IsDead:
			return phrase.T("editor.verdict.dead")
		case !sc.monitor.hasReported(screenID, item):
			return phrase.T("editor.verdict.unreported")
		}
	}

	if isAboutNow && sc.monitor.lingersOnScreen(screenID, item) {
		return phrase.T("editor.verdict.lingers")
	}
	if item.Live == nil && slices.Contains([]signage.Phase{signage.Submitted, signage.Returned, signage.Withdrawn}, item.Phase) {
		return phrase.T("editor.verdict." + string(item.Phase))
	}
	if verdict == signage.OtherScreens && item.WebEdition() != nil && len(sc.office.screensOf(item.Live.Audience)) == 0 {
		return phrase.T("onweb.only")
	}
	return phrase.T("editor.verdict." + string(verdict))
}

// absentItems lists what is published for a screen but is not in its playlist, each with the
// reason. It has no drafts, since people who edit no content see this page too.
func (pb *playlistPages) absentItems(screen signage.Screen) {
	r := &pb.playlist.round
	var rows []page.Row
	for _, item := range slices.Backward(pb.office.signage.Items) {
		if r.has(item.ID) || !pb.office.isStillOn(item, screen) {
			continue
		}
		rows = append(rows, page.Row{
			ID: string(item.ID), Text: pb.playlist.titleOnScreen(item), On: r.keepsItem && item.ID == pb.list.chosen,
			Cells: builder.Cells(pb.playlist.verdictText(item)),
		})
	}

	if len(rows) == 0 {
		return
	}
	pb.Table("absent", rows, func(i int) {
		r.keepsItem = true
		pb.list.choose(signage.ItemID(rows[i].ID), false)
	}, "playlist.absent", "playlist.reason")
	pb.PressOnOpen("absent", "edit")
}

// isStillOn reports whether an edition that has not ended is published for a screen.
func (ov *officeView) isStillOn(item signage.Item, screen signage.Screen) bool {
	return item.PublishedOn(screen) && !ov.hasEnded(item, item.On(screen).Live)
}
