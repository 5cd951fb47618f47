package preview

import (
	"strconv"
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
)

// BenchmarkTypingALongNotice measures what a key costs the toolkit's thread, with pages for two shapes.
func BenchmarkTypingALongNotice(b *testing.B) {
	w := contenttest.Open(b, true)
	w.Templates = Templates
	w.Restart()
	w.SignIn(contenttest.Editor)
	w.Press("new")
	var text strings.Builder
	for n := range 38 {
		text.WriteString("Uwagi do działki " + strconv.Itoa(n) + " może wnieść każdy, na piśmie albo przez internet. ")
	}
	for n := 0; b.Loop(); n++ {
		w.Type("text", text.String()+strconv.Itoa(n))
	}
}
