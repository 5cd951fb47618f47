package publicview

import (
	"context"
	"encoding/json"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// phoneCodes answers AboutPhoneCode, which asks what tickets a phone can take with the code that a
// display shows. The codes are too long to be guessed, so wrong ones are not counted.
type phoneCodes struct{ host service.Host }

func (p phoneCodes) answer(_ context.Context, _ service.Asker, args json.RawMessage) (any, error) {
	var code queue.PhoneCode
	if json.Unmarshal(args, &code) != nil {
		return nil, service.ErrWrongRequest
	}
	if !p.host.Current() {
		return nil, service.ErrRetry
	}

	var offer cluster.PhoneOffer
	var refusal *queue.Refusal
	now := queue.At(p.host.Now())
	p.host.Read(func(s *office.State) {
		var shown queue.ShownCode
		shown, refusal = s.Queue.PhoneCode(code, now)
		if refusal != nil {
			return
		}

		today, _ := calendar.ParseDate(s.Queue.Day.Date) // the rules have checked it
		menu := s.Queue.Plan.WithSeasons(s.Queue.Plan.MenuIn(shown.Site), today)
		offer = cluster.PhoneOffer{Site: shown.Site, Ends: shown.Ends(), Menu: menu}
	})
	if refusal != nil {
		return nil, &cluster.RefusedError{Code: string(refusal.Code)}
	}
	return offer, nil
}
