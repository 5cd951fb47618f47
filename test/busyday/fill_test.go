package busyday_test

import (
	"testing"

	"okienko/cluster/clustertest"
	"okienko/office/officetest"
	"okienko/test/busyday"
)

// BenchmarkFill measures what other benchmarks pay for their day.
func BenchmarkFill(b *testing.B) {
	for b.Loop() {
		o := clustertest.New(b, 3, officetest.Plan())
		identity := o.Identity("window")
		if err := busyday.Fill(b.Context(), identity, o.Members); err != nil {
			b.Fatal(err)
		}
		stop, err := busyday.Follow(b.Context(), identity, o.Members, busyday.Windows)
		if err != nil {
			b.Fatal(err)
		}
		o.Window().Must(busyday.Issue(busyday.Tickets))
		if err := stop(); err != nil {
			b.Fatal(err)
		}
	}
}
