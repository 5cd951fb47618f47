package member_test

import (
	"crypto/x509"
	"testing"
	"time"

	"okienko/cluster/joining"
)

func leaf(t *testing.T, creds joining.Credentials) *x509.Certificate {
	t.Helper()
	c, err := creds.Leaf()
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// until waits for a condition that no window can observe.
func until(t *testing.T, what string, ok func() bool) {
	t.Helper()
	for end := time.Now().Add(30 * time.Second); !ok(); time.Sleep(pollEvery) {
		if time.Now().After(end) {
			t.Fatalf("not within 30 s: %s", what)
		}
	}
}
