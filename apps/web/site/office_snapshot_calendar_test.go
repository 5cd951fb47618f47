package site

import (
	"context"
	"testing"
	"testing/synctest"

	"okienko/cluster"
	"okienko/office/public"
)

// withoutCalendar is the client of an office whose answers lack the calendar.
type withoutCalendar struct{ Client }

func (c withoutCalendar) Public(ctx context.Context, known cluster.Public) (cluster.Public, error) {
	if known.Setup != nil { // nothing has changed
		<-ctx.Done()
		return known, ctx.Err()
	}
	return c.LastKnownPublic(ctx, known)
}

func (withoutCalendar) LastKnownPublic(context.Context, cluster.Public) (cluster.Public, error) {
	return cluster.Public{Version: cluster.PublicVersion{Setup: "1", Live: "1"}, Setup: new(public.Setup), Live: new(public.Live)}, nil
}

func TestAnAnswerWithoutACalendarCountsAsNoAnswer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		site := New(Config{Client: withoutCalendar{}})
		go site.Run(t.Context())
		synctest.Wait()
		if site.Ready() {
			t.Error("the site serves pages from an answer without a calendar")
		}
	})
}
