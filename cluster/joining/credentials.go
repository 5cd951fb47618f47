package joining

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"time"
)

// Credentials are what a machine receives when it joins or renews: its certificate, the
// office's authorities, and the members to dial. They contain no secret.
type Credentials struct {
	Office      string    `json:"office"`
	Machine     string    `json:"machine"`
	Role        string    `json:"role"`
	Name        string    `json:"name"`        // display name
	Keeps       bool      `json:"keeps"`       // it stores the log
	Certificate []byte    `json:"certificate"` // DER
	Authorities [][]byte  `json:"authorities"` // DER, of all trusted authorities; see Certificates
	Members     []Address `json:"members"`     // members to dial

	// Via is where the machine reached the office when it joined, if no member has that address: a
	// forwarded port, which may lead to any member.
	Via string `json:"via,omitempty"`
}

// Address is where a member listens.
type Address struct {
	Machine string `json:"machine"`
	Address string `json:"address"` // host:port
}

// reachedAt returns creds with Via set for a machine that has received them at the given address.
func (creds Credentials) reachedAt(address string) Credentials {
	creds.Via = ""
	isMemberAddress := slices.ContainsFunc(creds.Members, func(m Address) bool { return m.Address == address })
	if !creds.Keeps && !isMemberAddress {
		creds.Via = address
	}
	return creds
}

// MachineID derives a machine's ID from its key, so that a newcomer knows its ID even if the
// connection was lost.
func MachineID(key *ecdsa.PublicKey) (string, error) {
	der, err := x509.MarshalPKIXPublicKey(key)
	if err != nil {
		return "", err
	}

	sum := sha256.Sum256(der)
	return "m-" + hex.EncodeToString(sum[:8]), nil
}

// newSigningRequest returns a certificate signing request for key.
func newSigningRequest(key *ecdsa.PrivateKey) ([]byte, error) {
	id, err := MachineID(&key.PublicKey)
	if err != nil {
		return nil, err
	}
	return x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{Subject: pkix.Name{CommonName: id}}, key)
}

// readSigningRequest verifies a signing request and returns its key. The other fields are ignored: the
// office decides who a machine is.
func readSigningRequest(der []byte) (*ecdsa.PublicKey, error) {
	request, err := x509.ParseCertificateRequest(der)
	if err != nil {
		return nil, err
	}
	if err := request.CheckSignature(); err != nil {
		return nil, err
	}

	key, ok := request.PublicKey.(*ecdsa.PublicKey)
	if !ok || key.Curve != elliptic.P256() {
		return nil, errors.New("the key is not of the kind that offices use")
	}
	return key, nil
}

// check verifies that the credentials are valid and were issued for key.
func (creds Credentials) check(key *ecdsa.PublicKey, now time.Time) error {
	cert, err := x509.ParseCertificate(creds.Certificate)
	if err != nil {
		return fmt.Errorf("the certificate: %w", err)
	}

	roots, others, err := pools(creds.Authorities)
	if err != nil {
		return err
	}
	_, err = cert.Verify(x509.VerifyOptions{Roots: roots, Intermediates: others, CurrentTime: now, DNSName: creds.Machine})
	if err != nil {
		return fmt.Errorf("the certificate: %w", err)
	}

	if got, ok := cert.PublicKey.(*ecdsa.PublicKey); !ok || !got.Equal(key) {
		return errors.New("the certificate is for another key")
	}
	if o := cert.Subject.Organization; len(o) != 1 || o[0] != creds.Office {
		return errors.New("the certificate is for another office")
	}
	return nil
}

// Chain returns the chain that a member presents: its certificate followed by each authority
// certificate.
func Chain(certificate []byte, authorities [][]byte) ([][]byte, error) {
	certs, err := Certificates(authorities)
	chain := [][]byte{certificate}
	for _, c := range certs {
		chain = append(chain, c.Raw)
	}
	return chain, err
}

// Certificates parses an office's authority certificates. An element of authorities may contain
// several certificates, such as an authority's own and the cross-signed one.
func Certificates(authorities [][]byte) ([]*x509.Certificate, error) {
	var all []*x509.Certificate
	for _, der := range authorities {
		certs, err := x509.ParseCertificates(der)
		if err != nil {
			return nil, fmt.Errorf("an authority of the office: %w", err)
		}
		all = append(all, certs...)
	}
	return all, nil
}

// Roots returns the self-signed certificates among authorities.
func Roots(authorities [][]byte) ([]*x509.Certificate, error) {
	all, err := Certificates(authorities)
	return slices.DeleteFunc(all, func(c *x509.Certificate) bool { return c.CheckSignatureFrom(c) != nil }), err
}

// pools splits an office's authority certificates into roots and cross-signed ones.
func pools(authorities [][]byte) (roots, others *x509.CertPool, err error) {
	roots, others = x509.NewCertPool(), x509.NewCertPool()
	certs, err := Certificates(authorities)
	for _, c := range certs {
		if c.CheckSignatureFrom(c) == nil {
			roots.AddCert(c)
		} else {
			others.AddCert(c)
		}
	}
	return roots, others, err
}
