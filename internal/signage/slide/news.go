package slide

import (
	"strings"

	"okienko/internal/text/i18n"
)

func (p *page) news() {
	story, day := first(p.Content.Data.News), ""
	if story.At != 0 {
		day = i18n.DayOfMonth(p.lang, p.local(story.At))
	}
	if p.Content.Source != "" && story.Picture.Width > 0 {
		story.Text = lead(story.Text)
	}
	t := bold(0.8, p.accent)
	label := t.text(joined(p.title(), day))
	if p.brief > 0 {
		label = p.fine(t, joined(p.title(), day))
	}
	p.announce(stack(0.4, label, bold(1.7, p.ink).asHeadline().text(story.Title), p.summary(story.Text)))
}

// lead returns the first sentence, and those after it that still leave the page to the photograph.
func lead(text string) (kept string) {
	const most = 22 // words
	for _, sentence := range sentencesOf(text) {
		if kept != "" && wordCount(kept+sentence) > most {
			break
		}
		kept += sentence
	}
	return kept
}

// summary sets a story's text. A crowded page keeps the sentences that fit whole, or the beginning of
// the first, and at last only the headline.
func (p *page) summary(text string) block {
	switch p.brief {
	case 0:
		return p.prose(text)
	case 1:
		return nil
	}
	var shorter []block
	for kept := sentencesOf(text); len(kept) > 0; kept = kept[:len(kept)-1] {
		shorter = append(shorter, light(1, p.ink).text(strings.Join(kept, "")))
	}
	begun := p.prose(text)
	return func(width float64, s sizes) box {
		for _, b := range shorter {
			if laid := b.in(width, s); len(laid.elements) <= p.brief {
				return laid
			}
		}
		return begun.in(width, s)
	}
}
