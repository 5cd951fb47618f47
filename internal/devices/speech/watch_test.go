package speech

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func TestLanguagesAreReportedAsTheyAppear(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		voice := &recorder{only: "none"}
		found := Of(voice).Watch(ctx, "pl", "en", "uk")
		for _, step := range []struct {
			want []string
			next string
		}{{nil, "uk"}, {[]string{"uk"}, "pl"}, {[]string{"pl", "uk"}, "none"}} {
			if got := <-found; !slices.Equal(got, step.want) {
				t.Fatalf("it reports %v, want %v", got, step.want)
			}
			voice.mu.Lock()
			voice.only = step.next
			voice.mu.Unlock()
		}
		if got, open := <-found; open || ctx.Err() == nil {
			t.Errorf("without a change it reports %v, or ends early", got)
		}
	})
}
