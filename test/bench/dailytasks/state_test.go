package dailytasks

import (
	"bytes"
	"strings"
	"testing"

	"okienko/apps/admin/flow"
	"okienko/internal/status/feed"
	"okienko/office/signage"
	"okienko/office/wire"
)

// BenchmarkFirstState measures what Management does with the first state that it receives: from
// decoding it to the first page.
func BenchmarkFirstState(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		var sent bytes.Buffer
		if err := wire.WriteState(&sent, o.State); err != nil {
			b.Fatal(err)
		}

		measure(b, func() {
			state, err := wire.ReadState(bytes.NewReader(sent.Bytes()))
			if err != nil {
				b.Fatal(err)
			}
			m := flow.New(flow.Config{Languages: []string{"pl", "en", "uk"}, Zone: warsaw, Self: managersComputer})
			m, _ = flow.Update(m, feed.Contact{Current: true})
			m, _ = flow.Update(m, feed.Update{State: state, Now: o.Now})
			if p := m.Page(); !strings.HasPrefix(p.Name, "now") {
				b.Fatalf("got the page %q, want the overview", p.Name)
			}
		})
	})
}

// BenchmarkWhatNow asks what a screen shows, as its display does for every slide.
func BenchmarkWhatNow(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		q := signage.Query{Screen: o.State.Signage.Screens[0], At: o.Now, Zone: warsaw, Plan: o.plan()}
		measure(b, func() {
			if showing := o.State.Signage.What(q); showing.Slide == nil {
				b.Fatalf("the screen shows no item: %+v", showing)
			}
		})
	})
}
