package convert

import "testing"

// withOffice lets a test find LibreOffice only in some places.
func withOffice(t *testing.T, places ...string) {
	usual := officePlaces
	officePlaces = func() []string { return places }
	t.Cleanup(func() { officePlaces = usual })
}
