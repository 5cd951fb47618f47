package statistics

import (
	"context"
	"encoding/json"

	"okienko/cluster/member/internal/service"
	"okienko/office"
	"okienko/office/account"
	"okienko/office/audittrail"
	"okienko/office/history"
	"okienko/office/manifest"
)

// answerTicket answers AboutTicket with the history of one ticket, called its account. The asker
// needs the right to read the audit trail.
func (a *archive) answerTicket(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
	var q account.Query
	if json.Unmarshal(args, &q) != nil {
		return nil, service.ErrWrongRequest
	}
	if _, err := service.Permit(a.host, from, audittrail.RecordAuditView{}); err != nil {
		return nil, err
	}

	a.workMu.Lock()
	defer a.workMu.Unlock()

	var shelf account.Shelf
	var sealed []history.Seal
	var unsealed []history.Day
	a.host.Read(func(s *office.State) {
		shelf.Zone = zoneOf(s.Queue.Plan.Zone)
		unsealed = account.Unsealed(&s.Queue)
		sealed = s.History.Sealed // safe to retain, since it is only replaced or appended to
	})

	// The shelf lists the sealed days and then the unsealed ones, and reads a day on demand.
	for _, seal := range sealed {
		shelf.Dates = append(shelf.Dates, seal.Date)
	}
	for _, d := range unsealed {
		shelf.Dates = append(shelf.Dates, d.Date)
	}
	shelf.Read = func(i int) (history.Day, bool) {
		if i >= len(sealed) {
			return unsealed[i-len(sealed)], true
		}
		address, _ := manifest.ParseSum(sealed[i].Sum) // the rules have checked it
		file, err := a.Days.Get(address)
		if err != nil || ctx.Err() != nil {
			return history.Day{}, false
		}
		day, err := history.Decode(file)
		return day, err == nil
	}

	return shelf.Find(q), nil
}
