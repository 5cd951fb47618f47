package power

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"
)

func TestHoldRenewsItsRequestWithoutAGap(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var requests, held int
		request := func() (func(), error) {
			requests++
			if requests > 1 && held != 1 {
				t.Errorf("before request %d, %d are held, want 1", requests, held)
			}
			if requests == 2 {
				return nil, errors.New("refused")
			}
			held++
			return func() { held-- }, nil
		}

		ctx, cancel := context.WithTimeout(t.Context(), 3*renewInterval+time.Second)
		defer cancel()
		hold(ctx, request, slog.New(slog.DiscardHandler))
		if requests != 4 || held != 0 {
			t.Errorf("got %d requests of which %d are still held, want 4 and none", requests, held)
		}
	})
}
