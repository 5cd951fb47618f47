package online

import (
	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
)

// The web computer can order its certificate from Let's Encrypt and renew it, once the manager has
// agreed to that authority's terms. This file has the form for that, and follows the order.
//
// In the web computer's report, Serving.Automatic.Name is the host name for which it orders
// certificates, and is empty if it orders none. Ordering is the progress of the order.

const consentID = "consent"

const termsAddress = "https://letsencrypt.org/repository/"

// awaitsCertificate reports whether the pages cannot answer yet, because their first certificate is still to come.
func awaitsCertificate(r remote.WebReport) bool {
	return r.Serving.Automatic.Name != "" && r.Certificate.Ends.IsZero()
}

// orderVerdict returns the verdict on an order that has failed or is under way, or false if there
// is no such order.
func (m Model) orderVerdict(r remote.WebReport) (_ verdict, applies bool) {
	name := r.Serving.Automatic.Name
	order := r.Ordering
	switch {
	case name == "": // no automatic certificate is set up
	case name != remote.CertificateName(m.siteURL().Hostname()) && !r.ServingInFile:
		return failing.because("acme.other_name", "Fact", name), true
	case order.Problem.IsSet() && !order.Next.IsZero(): // an attempt has failed, and the next is scheduled
		return failure(order.Problem), true
	case order.Problem.IsSet() || !order.HasCertificate:
		return underWay.because("acme.ordering", "Fact", name), true
	}
	return verdict{}, false
}

// orderNotes adds the time of the next attempt, and the problem with plain HTTP, if the report has
// them.
func (pb *pageBuilder) orderNotes(r remote.WebReport) {
	if next := r.Ordering.Next; !next.IsZero() {
		pb.Body(phrase.T("acme.next", "Date", pb.date(next), "Time", phrase.Clock(next.In(pb.env.Zone))))
	}
	if r.Ordering.NoHTTP != "" {
		pb.SmallPrint(phrase.T("acme.no_http", "Detail", r.Ordering.NoHTTP))
	}
}

// hasConsent reports whether the terms are agreed to. A saved automatic certificate implies that
// they are.
func (m Model) hasConsent() bool {
	r, _ := m.report()
	if typed, changed := m.typed[consentID]; changed {
		return typed != ""
	}
	return r.Serving.Automatic.Name != ""
}

func (pb *pageBuilder) automaticForm(r remote.WebReport) {
	pb.orderNotes(r)
	pb.methodChoice()
	pb.Body(phrase.T("acme.how", "Name", pb.siteURL().Hostname()))
	pb.field(portID, pb.savedHTTPSPort()).HalfWidth = true
	pb.Checkbox(consentID, "acme.consent", pb.hasConsent(), pb.setConsent)
	pb.FooterButton(pb.Button("terms", phrase.T("acme.do_terms"), func() { pb.request(Browse{termsAddress}) }), "")

	label := "acme.do_order"
	if r.Ordering.Problem.IsSet() {
		label = "acme.do_again"
	} else if r.Ordering.HasCertificate {
		label = "online.do_save_test"
	}
	pb.restrictedNext(label, pb.saveAutomatic)
}

func (m *Model) setConsent(on bool) {
	if on {
		m.setField(consentID, "yes")
	} else {
		m.setField(consentID, "")
	}
}
