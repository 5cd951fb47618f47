package site

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"okienko/test/kit/virtual"
)

// unread matches what lies outside a page's main part, is folded away or is not on the screen, and all tags.
var unread = regexp.MustCompile(`(?s)^.*<main[^>]*>|</main>.*|</summary>.*?</details>|<p class="print-only">.*?</p>|<span class="unseen">.*?</span>|<[^>]*>`)

func TestBookingTakesFewPagesAndWords(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newTown(t, 1).withMail().takingUpTo(5).askingSurnames(true)
		for n, lang := range languages {
			within := func(budget int, p seen) seen {
				t.Helper()
				if words := strings.Fields(unread.ReplaceAllString(p.says(200).body, " ")); len(words) > budget {
					t.Errorf("%s has %d words, want at most %d: %s", p.Request.URL, len(words), budget, words)
				}
				return p
			}
			r, inLang := w.resident(), "?lang="+lang
			within(65, r.open("/book"+inLang))
			details := within(85, within(145, r.open(cardPath+inLang)).pick(novemberAt("24 09:00").Add(time.Duration(n)*time.Hour)))
			waiting := within(70, details.send("mail", lang+"@example.org"))
			link := within(25, r.open(w.ConfirmPath(waiting.token())+inLang))
			within(25, link.send())
			within(115, waiting.below("").says(200, `id="code"`))
		}
	})
}
