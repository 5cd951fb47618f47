package online

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"okienko/internal/status/remote"
	"okienko/internal/text/hostport"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/plaintext"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The web address is part of the office's plan, because tickets print it. This step sets it, and
// checks that the chosen web computer answers there.
//
// The plan has two views of it. StatusPage is the prefix to which a ticket's code is appended, such
// as "https://kolejka.gmina.pl/t/". WebAddress is the root of the web pages, and is empty unless
// that prefix has the usual ending. The probe is a test request to the web pages. Its Address field is
// the problem that it met, and so is unset after a success.

const webAddressID = "web_address"

func (m Model) addressVerdict() verdict {
	if m.plan.StatusPage() == "" {
		return toDo.because("online.address_none")
	}
	if m.plan.WebAddress() == "" {
		return failing.because("online.address_ending")
	}
	if v, isUnreported := m.verdictWithoutReport(); isUnreported || m.tests.Probe == nil {
		return v
	}

	// The pages cannot answer before a method of HTTPS is chosen and has its certificate.
	report, _ := m.report()
	isTooEarly := !report.Chosen || awaitsCertificate(report)
	switch problem := m.tests.Probe.Address; {
	case problem.Kind == remote.SilentAddress && isTooEarly:
		return waiting.because("online.address_waits")
	case problem.IsSet():
		return failure(problem)
	case !m.isReachable(): // another web computer has answered
		return waiting.because("online.address_other")
	}
	return working.because("online.address_works", "Address", m.plan.WebAddress())
}

// isReachable reports whether the chosen computer has answered at the address. The secret, which
// each web program makes up for one run, tells that computer's answer from another's.
func (m Model) isReachable() bool {
	r, _ := m.report()
	return m.tests.Probe != nil && !m.tests.Probe.Address.IsSet() && m.tests.Probe.Secret == r.Secret
}

func (m Model) savedAddress() string { return cmp.Or(m.plan.WebAddress(), m.plan.StatusPage()) }

// siteURL returns the address of the web pages. The URL is empty, but not nil, if they have none.
func (m Model) siteURL() *url.URL {
	u, _ := url.Parse(m.plan.WebAddress())
	return cmp.Or(u, &url.URL{})
}

func (pb *pageBuilder) addressForm() {
	address := pb.field(webAddressID, pb.savedAddress())
	address.Empty = phrase.Literal("kolejka.gmina.pl")
	address.Hint = phrase.T("online.address_hint")
	pb.SmallPrint(phrase.T("online.address_inside"))
	pb.next("online.do_save_test", pb.saveAddress)
}

// saveAddress validates the typed address and saves a plan with it. An unchanged address is only
// tested again.
func (m *Model) saveAddress() {
	typed := m.value(webAddressID, m.savedAddress())
	next := m.plan
	next.StatusAddress = cmp.Or(ticketAddress(plan.Tidy(plaintext.Decode(typed))), plan.PageToCome) // PageToCome means no address yet
	next.Revision++

	switch {
	case m.plan.Revision == 0:
		m.nav.Warn(phrase.T("online.no_office"))
	case slices.ContainsFunc(next.Check(), func(p plan.Problem) bool { return p.Path == "status_address" }):
		m.reject(webAddressID, webAddressErrorKey(typed))
	case next.StatusAddress == m.plan.StatusAddress:
		m.retest()
	case next.StartsUntold(&m.plan): // booking would begin under an incomplete privacy notice
		m.nav.Warn(phrase.T("online.privacy_first", "Step", i18n.Localize(m.env.Lang, privacyStep.name())))
	case m.plan.StatusPage() != "" && !m.isSecondPress(): // printed tickets have the old address
		m.askForSecondPress("online.address_again")
	default:
		m.send(job{phrase.T("online.saved"), page.Fields{webAddressID: typed}}, queue.AdoptPlan{Plan: next})
	}
}

// webAddressErrorKey returns the catalogue key of the error for a refused web address. It names the
// mistake if that is in the host or the port.
func webAddressErrorKey(typed string) string {
	if _, rest, hasScheme := strings.Cut(typed, "://"); hasScheme {
		typed = rest
	}

	host, _, _ := strings.Cut(typed, "/")
	if _, problem := hostport.Parse(host); host != "" && !problem.Empty() {
		return problem.Key
	}
	return "online.want_address"
}

// ticketAddress completes an address as people type it to the prefix that a ticket's code is
// appended to: "kolejka.gmina.pl" becomes "https://kolejka.gmina.pl/t/". Any other text is returned
// unchanged, for plan.Check to judge.
func ticketAddress(typed string) string {
	address := typed
	if host, _, _ := strings.Cut(typed, "/"); strings.Contains(host, ".") {
		address = "https://" + typed
	}

	u, err := url.Parse(address)
	if err != nil || u.Host == "" || u.User != nil || strings.ContainsAny(address, "?#") {
		return typed
	}

	scheme, rest, _ := strings.Cut(address, "://")
	return scheme + "://" + strings.TrimSuffix(strings.TrimRight(rest, "/"), "/t") + "/t/"
}
