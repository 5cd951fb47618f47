package online

import (
	"testing"

	"okienko/internal/ui/page"
)

func TestAnAddressThatCannotBeUsedHasItsCauseNamed(t *testing.T) {
	for _, c := range []struct {
		step               stepID
		field, typed, want string
	}{
		{mailStep, addressID, "10.0.0.300", "address.bad_ip"},
		{mailStep, addressID, "smtps://smtp.example.pl", "address.link"},
		{mailStep, senderID, "wizyty@example,pl", "refusal.mail_comma"},
		{mailStep, testToID, "zofia", "refusal.mail_no_at"},
		{addressStep, webAddressID, "https://kolejka example.pl/", "address.characters"},
	} {
		g := atMail(t, relay)
		g.tell(page.Picked{ID: stepsID, Row: string(c.step)})
		g.write(c.field, c.typed)
		g.press(nextID)
		if field, _ := g.page().Block(c.field); field.Value != c.typed || field.Error.Key != c.want {
			t.Errorf("got %q with the error %q, want %q with %q", field.Value, field.Error.Key, c.typed, c.want)
		}
	}
}
