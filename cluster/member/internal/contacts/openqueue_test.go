package contacts_test

import (
	"errors"
	"testing"
	"testing/synctest"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/booking"
)

func TestAClerkWhoIsNotSignedInStoresOnlyNewContacts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := start(t, withBooking(t, "a secret a is shared for pins\nboss: zofia sets the first PIN 735281"), "m1")
		h.setConsent(true, office.Level)
		if b, refusal := h.give(t, desk, cluster.AboutSealContact, named); refusal != "" || !b.Contact.HasName {
			t.Fatalf("got %+v (%s), want the new contact sealed", b.Contact, refusal)
		}

		ids := []booking.ID{resident.ID()}
		for topic, args := range map[string]any{
			cluster.AboutResealContact:  cluster.CorrectedContact{Booking: ids[0], Contact: booking.Contact{Mail: "other@home.example"}},
			cluster.AboutOpenContact:    ids,
			cluster.AboutWeekNames:      ids,
			cluster.AboutNamesToPrint:   ids,
			cluster.AboutSearchContacts: "now",
			cluster.AboutFindPhone:      "601 234 567",
		} {
			var answer any
			var refused *cluster.RefusedError
			err := h.Answer(t.Context(), desk, topic, args, &answer)
			if !errors.As(err, &refused) || refused.Code != string(office.NotSignedIn) {
				t.Errorf("%s: got %v (%v), want %s", topic, answer, err, office.NotSignedIn)
			}
		}
	})
}
