package stats

import (
	"okienko/office/history"
	"okienko/office/queue"
)

// addTicket adds a visit to the summary for each stay of a ticket.
func (b *builder) addTicket(t *history.Ticket) {
	stays := b.staysOf(t)
	var atHome int64 // milliseconds, in all visits so far
	isTimed := true  // all visits so far were timed

	for i, s := range stays {
		v := b.visit(t, s)
		v.First = i == 0
		v.Stay = -1 // none, unless it is set below

		// The estimate on the ticket is compared only with the first wait, and only if all of that was spent in the office.
		if i == 0 && t.Told != nil && v.AtHome == 0 {
			v.Told = true
			v.From = t.Told.From
			v.To = t.Told.To
		}

		if v.Untimed {
			b.untimed = append(b.untimed, s)
			isTimed = false
		}
		atHome += s.millisAtHome(interval{stays[0].from, s.until}, b.opens)
		if s.last && v.End == Served && isTimed {
			v.Stay = seconds(int64(s.until-stays[0].from) - atHome)
		}

		b.legs[t.ID] = append(b.legs[t.ID], legIndex{began: s.leg.Began, reference: s.leg.Reference, visit: len(b.summary.Visits)})
		b.addDone(s.leg.Done)
		b.summary.Visits = append(b.summary.Visits, v)
	}
}

// visit converts a stay to a Visit.
func (b *builder) visit(t *history.Ticket, s stay) Visit {
	totals := s.totals()
	wait := s.wait(totals)
	atHome := s.millisAtHome(wait, b.opens)

	return Visit{
		Service:    b.wordIndex(string(s.leg.Service)),
		Department: b.departmentOf[s.leg.Service],
		Desk:       b.wordIndex(string(totals.desk)),
		Clerk:      b.wordIndex(totals.clerk),
		Class:      b.wordIndex(string(t.Class)),
		Source:     b.wordIndex(string(t.Source)),

		Began:      b.secondOfDay(s.from),
		End:        s.end(totals),
		Result:     outcomes[s.leg.Outcome],
		Called:     totals.called && totals.callReason != queue.CameWithoutTicket,
		AtDesk:     totals.callReason == queue.CameToDesk,
		Flag:       s.wasCalledOffline(),
		Untimed:    s.isUntimed(),
		FromCall:   totals.fromCall,
		Companions: t.PeopleFor(s.leg.Service) - 1,
		Combined:   t.Combines(s.leg.Service),

		Wait:    seconds(int64(wait.to-wait.from) - atHome),
		AtHome:  seconds(atHome),
		Way:     seconds(totals.way),
		Serving: seconds(totals.serving),
		Parked:  seconds(totals.parked),
	}
}

// outcomes maps queue outcomes to summary outcomes.
var outcomes = map[queue.Outcome]Outcome{queue.CouldBeDone: CouldBeDone, queue.NotPossible: NotPossible}

// addDone adds the services done in the visit that is about to be appended.
func (b *builder) addDone(list []queue.Done) {
	for _, d := range list {
		b.summary.Done = append(b.summary.Done, Done{
			Visit:      len(b.summary.Visits),
			Service:    b.wordIndex(string(d.Service)),
			Department: b.departmentOf[d.Service],
			Count:      d.Count,
		})
	}
}

// seconds truncates millis to whole seconds. Negative values give zero.
func seconds(millis int64) int { return int(max(0, millis) / 1000) }
