package websetup

import (
	"cmp"
	"crypto/x509"
	"slices"
	"strings"
	"time"

	"okienko/internal/status/remote"
	"okienko/internal/text/calendartext"
	"okienko/office/calendar"
)

// Browser checks the web pages as a resident's browser would.
type Browser struct {
	Roots *x509.CertPool // the trusted authorities; nil means this computer's
	Now   time.Time
}

// CheckCertificates returns why a browser would warn about a chain of certificates at a host, or
// the zero Problem if it would not. The chain begins with the host's own certificate.
func (b Browser) CheckCertificates(chain []*x509.Certificate, host string) remote.Problem {
	leaf := chain[0]
	date := func(t time.Time) string { return calendartext.FormatDate(calendar.DateOf(t, b.Now.Location())) }
	switch {
	case leaf.VerifyHostname(host) != nil:
		return remote.Problem{Key: "online.cert.other_name", Param: Describe(leaf).Names}
	case b.Now.After(leaf.NotAfter):
		return remote.Problem{Key: "online.cert.expired", Param: date(leaf.NotAfter)}
	case b.Now.Before(leaf.NotBefore):
		return remote.Problem{Key: "online.cert.early", Param: date(leaf.NotBefore)}
	}

	options := x509.VerifyOptions{Roots: b.Roots, Intermediates: x509.NewCertPool(), CurrentTime: b.Now}
	for _, c := range chain[1:] {
		options.Intermediates.AddCert(c)
	}
	paths, err := leaf.Verify(options)

	// Windows fetches a missing intermediate by itself, which not every phone does.
	lacksIntermediate := err == nil && len(chain) == 1 && len(paths[0]) > 2
	if err != nil || lacksIntermediate {
		return remote.Problem{Key: "online.cert.untrusted", Kind: remote.UntrustedCertificate, Param: Describe(leaf).Issuer}
	}
	return remote.Problem{}
}

// maxNames is how many of a certificate's names are shown.
const maxNames = 4

// Describe returns a certificate's names, issuer and expiry, for display.
func Describe(c *x509.Certificate) remote.Certificate {
	names := slices.Clone(c.DNSNames)
	for _, ip := range c.IPAddresses {
		names = append(names, ip.String())
	}

	if len(names) > maxNames {
		names = append(names[:maxNames], "…")
	}
	return remote.Certificate{
		Names:  cmp.Or(strings.Join(names, ", "), "–"),
		Issuer: cmp.Or(c.Issuer.CommonName, c.Issuer.String()),
		Ends:   c.NotAfter,
	}
}
