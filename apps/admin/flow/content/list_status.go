package content

import (
	"slices"
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// Each row of the list says how far its item has come, and stands out if somebody must act. The status
// combines what the rules plan with what the screens report. statusOf names it, and statusCell words it.

// itemStatus is the most important thing to know about an item.
type itemStatus int

const (
	statusOfGroup       itemStatus = iota // its first group says it all, such as "draft" or "ended"
	statusNoFile                          // the office has lost one of its pictures
	statusUnsaved                         // it is work that only this computer has
	statusLingers                         // it was taken down, but a screen without contact may show it
	statusTakenDown                       // it was withdrawn or deleted
	statusNoScreen                        // it is published for no screen that shows content
	statusNoData                          // it is published, but has nothing to show
	statusPicturesAwait                   // its words are published, and other units must approve its pictures

	// These are for an item whose time has come.
	statusHidden     // an item that is shown alone hides it everywhere
	statusOnlyOnWeb  // the web shows it, and no screen
	statusLeftOut    // the web has no room for it
	statusDead       // no screen has reported it, and one of its screens does not answer
	statusUnreported // no screen has reported it yet
	statusOnSome     // only some of its screens have reported it
	statusShown      // all its screens have reported it
)

// screenCount says how an item fares on the screens on which the rules show it now.
type screenCount struct {
	due, reported int
	hasDead       bool // one of those that have not reported does not answer at all
}

func (mo *monitor) countScreens(item signage.Item) screenCount {
	n := screenCount{due: len(mo.due.on[item.ID])}
	for _, id := range mo.due.on[item.ID] {
		if mo.hasReported(id, item) {
			n.reported++
		} else if mo.office.displays[id].IsDead {
			n.hasDead = true
		}
	}
	return n
}

// statusOf returns an item's status. The cases are in the order of their importance.
func (mo *monitor) statusOf(item listItem, n screenCount) itemStatus {
	first := item.groups[0]
	isDown := item.Phase == signage.Withdrawn || item.Phase == signage.Deleted
	isCurrent := item.Phase == signage.Published && item.Live != nil && !mo.isOver(item.Item)

	switch {
	case first != endedGroup && mo.fileChecker.lacksFile(item.Edition()):
		return statusNoFile
	case item.isUnsaved:
		return statusUnsaved
	case isDown && len(mo.lingersOn(item.Item)) > 0:
		return statusLingers
	case isDown:
		return statusTakenDown
	case isCurrent && mo.lacksScreen(item.Item):
		return statusNoScreen
	case isCurrent && mo.lacksData(item.Item):
		return statusNoData
	case first == awaitingGroup && mo.office.onlyPicturesWait(item.Item) && len(mo.office.picturesAwaitingUser(item.Item)) == 0:
		return statusPicturesAwait
	case first == liveGroup:
		return mo.liveStatus(item.Item, n)
	}
	return statusOfGroup
}

// liveStatus is statusOf for an item whose time has come.
func (mo *monitor) liveStatus(item signage.Item, n screenCount) itemStatus {
	switch {
	case !n.hasDead && mo.isLeftOut(item):
		return statusLeftOut
	case n.due == 0 && mo.due.hidden[item.ID]:
		return statusHidden
	case n.due == 0 && mo.web.shown[item.ID]:
		return statusOnlyOnWeb
	case n.reported == 0 && n.hasDead:
		return statusDead
	case n.reported == 0:
		return statusUnreported
	case n.reported < n.due:
		return statusOnSome
	}
	return statusShown
}

// groupTones holds the tone of each group whose items do not have the plain one.
var groupTones = map[group]page.Tone{awaitingGroup: page.Strong, returnedGroup: page.Strong, overdueGroup: page.Strong, endedGroup: page.Dim}

// statusCell returns the list's cell for a status.
func statusCell(status itemStatus, item listItem, n screenCount) page.Cell {
	cell := func(tone page.Tone, key string, pairs ...string) page.Cell {
		return page.Cell{Text: phrase.T(key, pairs...), Tone: tone, Order: int64(slices.Index(groups, item.groups[0]))}
	}

	switch status {
	case statusNoFile:
		return cell(page.Bad, "editor.status.no_file")
	case statusUnsaved:
		return cell(page.Strong, "editor.status.unsaved")
	case statusLingers:
		return cell(page.Bad, "editor.status.lingers")
	case statusTakenDown:
		return cell(page.Dim, "editor.status."+string(item.Phase))
	case statusNoScreen:
		return cell(page.Bad, "editor.status.no_screen")
	case statusNoData:
		return cell(page.Bad, "editor.status.no_data")
	case statusPicturesAwait:
		return cell(page.Strong, "approval.words_status")
	case statusHidden:
		return cell(page.Strong, "editor.status.hidden")
	case statusOnlyOnWeb:
		return cell(page.Plain, "onweb.status")
	case statusLeftOut:
		return cell(page.Bad, "onweb.status_left_out")
	case statusDead:
		return cell(page.Bad, "editor.status.dead")
	case statusUnreported:
		return cell(page.Plain, "editor.status.published")
	case statusOnSome:
		tone := page.Plain
		if n.hasDead {
			tone = page.Bad
		}
		return cell(tone, "editor.status.on_some", "Some", strconv.Itoa(n.reported), "All", strconv.Itoa(n.due))
	case statusShown:
		return cell(page.Plain, "editor.status.hanging")
	}
	return cell(groupTones[item.groups[0]], "editor.status."+string(item.groups[0]))
}

// isShownCancelled reports whether screens mark an item, or one of its days, as cancelled.
func (mo *monitor) isShownCancelled(item signage.Item) bool {
	return (item.IsCancelled(item.Live) || item.HasCancelledDay(item.Live)) && !mo.isOver(item)
}

// withCancellation returns a status's cell for a cancelled item. A status that needs somebody stays
// beside the cancellation.
func (ov *officeView) withCancellation(cell page.Cell, item signage.Item) page.Cell {
	cancelled := phrase.T("calloff.status")
	if item.HasCancelledDay(item.Live) {
		cancelled = ov.cancelledDayText("calloff.standing.status", item)
	}

	if item.Phase == signage.Published && cell.Tone == page.Plain {
		cell.Text, cell.Tone = cancelled, page.Strong
	} else {
		cell.Text = joinDetails(ov.localize(cancelled), ov.localize(cell.Text))
	}
	return cell
}
