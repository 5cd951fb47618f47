package flow

import (
	"regexp"
	"strconv"
	"strings"

	"okienko/internal/text/hours"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The office's own sentences may be long, and may be written in one language only.

const sentencePrefix = "sentence:"

// quoting returns words that hold some of the office's sentences. Their With gives the language of each that the
// office has not translated, for the voice.
func quoting(words, lang string, sentences ...plan.Names) phrase.Text {
	t := phrase.Words(words)
	for _, s := range sentences {
		if quote := strings.TrimRight(s.In(lang), ". "); quote != "" && s.LangIn(lang) != lang {
			if t.With == nil {
				t.With = make(map[string]string)
			}
			t.With[quote] = s.LangIn(lang)
		}
	}
	return t
}

func ownWords(lang string, sentences ...plan.Names) (all []phrase.Text) {
	for _, s := range sentences {
		all = append(all, quoting(s.In(lang), lang, s))
	}
	return all
}

// sentencesOf returns what the office says of a service to somebody who comes at a moment.
func (m Model) sentencesOf(e entry, at queue.Moment) []plan.Names {
	return hours.Current(e.sentences, at.Time().In(m.cfg.Zone))
}

// withSentences adds those to a text for paper, each on a line of its own.
func (m Model) withSentences(text string, e entry, at queue.Moment, lang string) phrase.Text {
	for _, s := range m.sentencesOf(e, at) {
		text += "\n" + s.In(lang)
	}
	return phrase.Words(strings.TrimSpace(text))
}

// ownBlocks returns a notice for each sentence. One that is higher than maxHeight takes several.
func (f *frame) ownBlocks(prefix, icon string, sentences []plan.Names, width, maxHeight float32) (blocks []block) {
	lang := f.m.visit.lang
	for _, s := range sentences {
		for words := strings.Fields(s.In(lang)); len(words) > 0; {
			blockOf := func(n int) block {
				part := plan.NameIn(s.LangIn(lang), strings.Join(words[:n], " "))
				return f.notice(screen.Item{ID: prefix + strconv.Itoa(len(blocks)), Glyph: icon, Label: ownWords(lang, part)[0]}, width)
			}
			n := len(words)
			for n > 1 && blockOf(n).minHeight > maxHeight {
				n--
			}
			blocks, words = append(blocks, blockOf(n)), words[n:]
		}
	}
	return blocks
}

// cutQuote divides a text around a sentence that another voice should say. lang is empty if there is none.
func (s *script) cutQuote(t phrase.Text) (before, quote, after phrase.Text, lang string) {
	if t.Key != "" {
		return before, quote, after, ""
	}
	for words, written := range t.With {
		pattern, err := regexp.Compile("(?i)" + regexp.QuoteMeta(words)) // a line may have given it a capital
		if err != nil || !s.m.audio.hasVoice(written) || len(words) < len(quote.Words) {
			continue
		}
		if at := pattern.FindStringIndex(t.Words); at != nil {
			before, quote, after, lang = t, phrase.Words(words), t, written
			before.Words, after.Words = strings.TrimRight(t.Words[:at[0]], " –"), strings.TrimLeft(t.Words[at[1]:], ". ")
		}
	}
	return before, quote, after, lang
}
