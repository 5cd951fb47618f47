package member

import (
	"context"
	"encoding/json"

	"okienko/office"
	"okienko/office/public"
)

func (m *Member) tellPublic(context.Context, asker, json.RawMessage) (any, error) {
	if !m.current() {
		return nil, errRetry
	}
	var o public.Office
	m.machine.withState(func(s *office.State) { o = public.OfficeOf(s) })
	return o, nil
}
