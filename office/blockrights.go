package office

import (
	"okienko/office/plan"
	"okienko/office/queue"
)

// blockedDesk returns the sender's own desk, if a change of the calendar only blocks or frees some of its hours.
// What a supervisor has blocked is hers to change, as are leave, weekly hours and stand-ins.
func (check permissionCheck) blockedDesk(c Command) (id plan.DeskID, isOwn bool) {
	if save, is := c.(queue.SaveEntry); is && (save.Replaces != "" || save.Entry.ID == "") {
		return "", false
	}
	for _, e := range touchedEntries(&check.Queue.Plan, c) {
		if e.ID == "" { // no such entry is stored
			continue
		}
		if !e.ByDesk || !e.IsBlock() {
			return "", false
		}
		namesSecondDesk := id != "" && id != e.Who.Desks[0]
		if namesSecondDesk {
			return "", false
		}
		id = e.Who.Desks[0]
	}
	d, _ := check.Queue.Desk(id)
	return id, check.sitsAt(check.by, d)
}
