package online

import (
	"time"

	"okienko/internal/status/remote"
)

// This step of the checklist sets up HTTPS on the web computer: with an automatic certificate, with
// the office's own, or behind a reverse proxy. This file judges whether that works, from two
// sources. The report is what the web computer says about its own settings. The probe is a test
// request to the pages, which shows what a resident's browser would find.

// certificateVerdict judges HTTPS by the report, and then by the probe.
func (m Model) certificateVerdict() verdict {
	if v, isUnreported := m.verdictWithoutReport(); isUnreported {
		return v
	}
	if m.plan.WebAddress() == "" {
		return m.waitingFor(addressStep)
	}

	report, _ := m.report()
	if !report.Chosen && !m.isReachable() { // the settings are the defaults, and do not work
		return toDo.because("online.certificate_none")
	}
	if report.Problem.IsSet() {
		return failure(report.Problem)
	}
	if v, isOrdering := m.orderVerdict(report); isOrdering {
		return v
	}

	if !m.isReachable() { // no probe has reached this computer
		return waiting.because("online.certificate_waits")
	}
	return m.probeVerdict(*m.tests.Probe, report)
}

// probeVerdict judges the certificate that the pages have presented to the probe.
func (m Model) probeVerdict(probe remote.ProbeResult, report remote.WebReport) verdict {
	if probe.HTTPS.IsSet() {
		return failure(probe.HTTPS)
	}

	// Only the office's own certificate must be renewed by hand. An automatic one renews itself,
	// and a proxy may renew its own late.
	renewsItself := report.Ordering.HasCertificate
	isBehindProxy := !report.Serving.HTTPS
	ends := m.date(probe.Certificate.Ends)
	switch {
	case renewsItself:
		return working.because("acme.works", "Date", ends)
	case !isBehindProxy && m.expiresSoon(probe.Certificate.Ends):
		return failing.because("online.certificate_ends", "Date", ends)
	}
	return working.because("online.certificate_works", "Issuer", probe.Certificate.Issuer, "Date", ends)
}

// expiresSoon reports whether a certificate that ends at t is due for renewal. The zero time means
// that there is no certificate.
func (m Model) expiresSoon(t time.Time) bool {
	return !t.IsZero() && t.Sub(m.env.Now.Time()) < remote.RenewBy
}
