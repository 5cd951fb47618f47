package joining

import (
	"crypto/x509"
	"slices"
)

// SameOffice reports whether two machines' certificates descend from one authority, whatever their
// dates. Either may be the older: a restored backup can bring back an authority that was replaced.
// The field Office proves nothing, since anybody can found an office with a given ID.
func (creds Credentials) SameOffice(other Credentials) bool {
	own, others := creds.chain(), other.chain()
	return hasSignedAny(own, others) || hasSignedAny(others, own)
}

// chain returns the machine's certificate, and those of its authorities from which that certificate
// descends. It returns nil if the credentials are damaged.
func (creds Credentials) chain() []*x509.Certificate {
	leaf, leafErr := creds.Leaf()
	authorities, err := Certificates(creds.Authorities)
	if leafErr != nil || err != nil {
		return nil
	}

	chain := []*x509.Certificate{leaf}
	for i := 0; i < len(chain); i++ { // the chain grows meanwhile
		for _, a := range authorities {
			if !slices.Contains(chain, a) && chain[i].CheckSignatureFrom(a) == nil {
				chain = append(chain, a)
			}
		}
	}
	return chain
}

// hasSignedAny reports whether one of the signers has signed one of the certificates.
func hasSignedAny(signers, certificates []*x509.Certificate) bool {
	for _, signer := range signers {
		for _, c := range certificates {
			if c.CheckSignatureFrom(signer) == nil {
				return true
			}
		}
	}
	return false
}
