package stats

import (
	"slices"

	"okienko/office/history"
	"okienko/office/queue"
)

// A ticket is overtaken when a desk calls another ticket whose wait began later. Each call records
// the tickets that it passed over, and this file keeps the worst case for each visit.

// findOvertakings finds the longest overtaking of each visit, with the reason recorded at the time of
// the call.
func (b *builder) findOvertakings(tickets []history.Ticket) {
	numbers := make(map[queue.TicketID]string, len(tickets))
	for i := range tickets {
		numbers[tickets[i].ID] = queue.Ticket{Series: tickets[i].Series, No: tickets[i].No}.Number()
	}

	longest := make(map[int]int) // visit index to index in Overs
	for i := range tickets {
		t := &tickets[i]
		for _, m := range queue.CountedMoves(t.Moves) {
			if m.Why == nil {
				continue
			}
			for _, id := range m.Why.PassedOver {
				over, ok := b.overtakingOf(t.ID, id, m.At)
				if !ok {
					continue
				}
				over.Number = b.wordIndex(numbers[id])
				over.By = b.wordIndex(numbers[t.ID])
				over.Class = b.wordIndex(string(t.Class))
				over.Rail = b.wordIndex(string(m.Why.Rail))
				b.keepLongest(over, longest)
			}
		}
	}

	// Sort by visit, so that the earlier visit is reported in case of a tie.
	slices.SortFunc(b.summary.Overs, func(a, b Over) int { return a.Visit - b.Visit })
}

// overtakingOf returns the overtaking of passed by called at the given moment, with only Visit and
// Seconds set. It returns false if the called ticket did not arrive later, or if the passed ticket
// is in another day's file.
func (b *builder) overtakingOf(called, passed queue.TicketID, at queue.Moment) (Over, bool) {
	calledLeg := b.legAt(called, at)
	passedLeg := b.legAt(passed, at)
	if calledLeg == nil || passedLeg == nil || passedLeg.reference >= calledLeg.reference {
		return Over{}, false
	}
	return Over{Visit: passedLeg.visit, Seconds: seconds(int64(calledLeg.reference - passedLeg.reference))}, true
}

// keepLongest stores over if it is the longest for its visit so far. longest maps a visit to its
// index in Summary.Overs.
func (b *builder) keepLongest(over Over, longest map[int]int) {
	k, known := longest[over.Visit]
	switch {
	case !known:
		longest[over.Visit] = len(b.summary.Overs)
		b.summary.Overs = append(b.summary.Overs, over)
	case b.summary.Overs[k].Seconds < over.Seconds:
		b.summary.Overs[k] = over
	}
}

// legAt returns the leg that a ticket was in at m, or nil.
func (b *builder) legAt(id queue.TicketID, m queue.Moment) *legIndex {
	legs := b.legs[id]
	for i := len(legs) - 1; i >= 0; i-- {
		if legs[i].began <= m {
			return &legs[i]
		}
	}
	return nil
}
