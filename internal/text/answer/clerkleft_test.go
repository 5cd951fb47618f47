package answer

import (
	"testing"

	"okienko/office/public"
)

func TestAHallListsAnEmptyQueueOnlyIfItsClerkHasLeftForTheDay(t *testing.T) {
	for cause, want := range map[public.Cause]bool{public.ClerkLeft: true, public.NobodyAttends: false} {
		a := public.Answer{Offer: public.Offer{Status: public.Open, Advice: public.Advice{Cause: cause}}}
		if got := IsDisplayed(a, false); got != want {
			t.Errorf("%s: got %t, want %t", cause, got, want)
		}
	}
}
