package joining

import (
	"crypto/x509"
	"slices"
	"testing"
)

func TestSameOffice(t *testing.T) {
	issuedBy := func(a Authority, authorities ...*x509.Certificate) Credentials {
		cert := must(a.Issue(&newKey().PublicKey, Subject{Machine: "m-1", Role: "desk", Office: "o-1"}, noon))
		creds := Credentials{Office: "o-1", Certificate: cert.Raw}
		for _, c := range slices.Concat(authorities, []*x509.Certificate{a.Certificate}) {
			creds.Authorities = append(creds.Authorities, c.Raw)
		}
		return creds
	}

	first := must(NewAuthority("o-1", noon))
	second, cross, err := first.Succeed(noon)
	if err != nil {
		t.Fatal(err)
	}

	// Another office has the same ID, and signs the first office's public key.
	other := must(NewAuthority("o-1", noon))
	adopted := must(sign(first.Certificate, other.Certificate, &first.Key.PublicKey, other.Key))

	for name, c := range map[string]struct {
		creds Credentials
		want  bool
	}{
		"the same authority":               {issuedBy(first), true},
		"its successor":                    {issuedBy(second, cross), true},
		"another office with the same ID":  {issuedBy(other), false},
		"another that lists our authority": {issuedBy(other, first.Certificate), false},
		"another that signs our authority": {issuedBy(other, adopted), false},
		"no credentials":                   {Credentials{}, false},
	} {
		own := issuedBy(first)
		if got, reverse := own.SameOffice(c.creds), c.creds.SameOffice(own); got != c.want || reverse != c.want {
			t.Errorf("%s: got %t, and %t in reverse, want %t", name, got, reverse, c.want)
		}
	}
}
