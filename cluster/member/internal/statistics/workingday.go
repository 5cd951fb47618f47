package statistics

import (
	"context"
	"encoding/json"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/history"
	"okienko/office/manifest"
	"okienko/office/queue"
)

// answerWorkingDay answers AboutWorkingDay with one past day for a window to simulate. A member
// never runs a simulation itself, since that would slow down the queue.
func (a *archive) answerWorkingDay(_ context.Context, from service.Asker, args json.RawMessage) (any, error) {
	var want cluster.WorkingDayAsked
	if json.Unmarshal(args, &want) != nil {
		return nil, service.ErrWrongRequest
	}
	if _, err := service.Permit(a.host, from, audittrail.ExportOf(audittrail.Figures, "")); err != nil {
		return nil, err
	}

	seal, earlier := a.workingDayBefore(want.Before)
	result := cluster.WorkingDay{Date: seal.Date, TooLarge: seal.Count > cluster.MaxWorkingTickets}
	if seal.Date != "" && !result.TooLarge {
		if packed, err := a.packDay(seal); err != nil {
			a.Log.Warn("a sealed day could not be read", "date", seal.Date, "error", err)
		} else {
			result = packed
		}
	}

	result.Earlier = earlier
	return result, nil
}

// workingDayBefore returns the latest sealed day with tickets before date, and how many such days
// precede it. An empty date means no limit. Days before the beginning of statistics are left out.
func (a *archive) workingDayBefore(date string) (latest history.Seal, earlier int) {
	a.host.Read(func(s *office.State) {
		for _, seal := range s.History.Sealed {
			if seal.Count == 0 || !s.History.IsCounted(seal.Date) || date != "" && seal.Date >= date {
				continue
			}
			earlier++
			if seal.Date >= latest.Date {
				latest = seal
			}
		}
	})
	return latest, max(0, earlier-1)
}

// packDay reads a sealed day, and returns it anonymised and packed.
func (a *archive) packDay(seal history.Seal) (none cluster.WorkingDay, err error) {
	a.workMu.Lock()
	defer a.workMu.Unlock()

	address, err := manifest.ParseSum(seal.Sum)
	if err != nil {
		return none, err
	}
	file, err := a.Days.Get(address)
	if err != nil {
		return none, err
	}
	day, err := history.Decode(file)
	if err != nil {
		return none, err
	}
	return cluster.PackDay(anonymised(day))
}

// anonymised leaves out what could identify a clerk, such as their computer. It also drops the recorded reasons
// for each call, whose size grows with the square of the queue's length.
func anonymised(day history.Day) history.Day {
	day = day.Nameless() // a copy
	for i := range day.Tickets {
		t := &day.Tickets[i]
		t.Machine = ""
		t.Print = queue.Print{}
		for j := range t.Moves {
			m := &t.Moves[j]
			m.Machine = ""
			if m.Why != nil {
				m.Why = &queue.Reason{Rail: m.Why.Rail, Helping: m.Why.Helping}
			}
		}
	}
	return day
}
