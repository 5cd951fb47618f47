package contact_test

import (
	"testing"

	"okienko/internal/text/contact"
	"okienko/internal/text/i18n"
)

func TestARefusedMailAddressHasItsMistakeNamed(t *testing.T) {
	for typed, want := range map[string]string{
		"anna.example.org":             "This e-mail address has no @ sign.",
		"a@example.org, b@example.org": "Type only one e-mail address, with one @ sign.",
		"anna@example,org":             "This e-mail address has a comma. Did you mean a dot?",
		"anna nowak@example.org":       "This e-mail address has a space. Remove it.",
		"michał@example.org":           "Before the @ sign, use only Latin letters without accents.",
		"anna@example":                 "This e-mail address is incomplete. Check its beginning and its end.",
		"@example.org":                 "This e-mail address is incomplete. Check its beginning and its end.",
		"anna..nowak@example.org":      "There is a mistake in this e-mail address. Correct it, or leave it empty.",
	} {
		_, isAccepted := contact.ParseMail(typed)
		got := i18n.Translate("en", "refusal."+contact.WrongMailCode(typed), 0, nil)
		if isAccepted || got != want {
			t.Errorf("%q: got %q (accepted: %t), want %q", typed, got, isAccepted, want)
		}
	}
}
