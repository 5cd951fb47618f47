package setup

import (
	"cmp"
	"net/url"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/text/plaintext"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// webAddressField returns the field for the address of the office's pages. Empty means no pages.
func webAddressField() field {
	return field{
		about: view.webAddress,
		get:   func(p *plan.Plan) string { return p.StatusAddress },
		set: func(p *plan.Plan, text string, _ calendar.Date) bool {
			p.StatusAddress = cmp.Or(ticketAddress(plan.Tidy(plaintext.Decode(text))), plan.PageToCome)
			return true
		},
	}
}

// ticketAddress completes an address as people know it to the one that a ticket's code is appended
// to. Any other text is returned as it is, for plan.Check to judge.
func ticketAddress(typed string) string {
	address := typed
	if host, _, _ := strings.Cut(typed, "/"); strings.Contains(host, ".") {
		address = "https://" + typed
	}
	if u, err := url.Parse(address); err != nil || u.Host == "" || u.User != nil || strings.ContainsAny(address, "?#") {
		return typed
	}
	scheme, rest, _ := strings.Cut(address, "://")
	return scheme + "://" + strings.TrimSuffix(strings.TrimRight(rest, "/"), "/t") + "/t/"
}

// webAddress explains the address of the office's pages, and shows where it leads residents.
func (v view) webAddress() []page.Block {
	says := phrase.T("setup.web_at", "Address", v.plan.WebAddress())
	switch {
	case v.plan.StatusPage() == "":
		says = phrase.T("setup.web_none")
	case v.plan.WebAddress() == "":
		says = phrase.T("setup.web_ending")
	}
	return []page.Block{{Kind: page.Quiet, ID: "web", Text: phrase.Words(say(v.lang, says) + " " + say(v.lang, phrase.T("setup.web_how")))}}
}
