package flow

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/spoken"
	"okienko/internal/ui/screen"
)

// fact is one thing that the window shows. It is said when it appears, and when its state changes.
type fact struct {
	about string
	state string
	says  []string
	gone  []string // said when it disappears
	when  occasion

	urgent bool // it comes first, and interrupts
	rings  bool // it is said again with the bell
	typed  bool // its state is the text of a field
}

// occasion says when a fact is told.
type occasion int

const (
	whenNew   occasion = iota // or changed, or asked for
	onChange                  // only when its state changes
	onRequest                 // only by SayAgain
)

// What the facts are about, where a key refers to one.
const (
	aboutTitle    = "title"
	aboutResult   = "result"
	aboutQuestion = "question"
	aboutTyped    = "typed"
	aboutChoices  = "choices"
	aboutChoice   = "choice"
	aboutPerson   = "person"
	aboutDesk     = "desk"
	aboutHand     = "hand"
	aboutStep     = "step"
	aboutList     = "list"
)

// script holds the facts of a screen, in the order of telling.
type script struct {
	m      Model
	screen Screen
	facts  []fact
}

func (s *script) add(f fact) {
	if f.state == "" && !f.typed {
		f.state = strings.Join(f.says, " ")
	}
	s.facts = append(s.facts, f)
}

// all returns everything that applies now.
func (s *script) all() (said []string) {
	for _, f := range s.facts {
		if f.when != onChange {
			said = append(said, f.says...)
		}
	}
	return said
}

// first returns the first of some facts that is there.
func (s *script) first(about ...string) []string {
	for _, name := range about {
		if f, is := find(s.facts, name); is {
			return f.says
		}
	}
	return nil
}

func find(all []fact, about string) (fact, bool) {
	if i := slices.IndexFunc(all, func(f fact) bool { return f.about == about }); i >= 0 {
		return all[i], true
	}
	return fact{}, false
}

// changes is what differs between two screens.
type changes struct {
	urgent, others []string
	called         bool // another ticket is in hand
}

func (c changes) all() []string { return slices.Concat(c.urgent, c.others) }

func (s *script) changes(heard []fact) (c changes) {
	for _, f := range heard {
		if _, stays := find(s.facts, f.about); !stays && s.screen.Name != SigningIn && !slices.Equal(c.others, f.gone) {
			c.others = append(c.others, f.gone...)
		}
	}
	for _, f := range s.facts {
		switch old, known := find(heard, f.about); {
		case f.when == onRequest, known && old.state == f.state, !known && f.when == onChange:
		case f.urgent:
			c.urgent = append(c.urgent, f.says...)
		case f.typed && known:
			c.others = append(c.others, s.echo(old.state, f.state)...)
		default:
			c.others = append(c.others, f.says...)
			c.called = c.called || f.about == aboutHand && s.screen.Hand.Number != ""
		}
	}
	return c
}

// echo says how the text of a field has changed: the character, the finished word, or else all of it.
func (s *script) echo(was, is string) []string {
	if added, grew := strings.CutPrefix(is, was); grew && utf8.RuneCountInString(added) == 1 {
		if word := was[strings.LastIndex(was, " ")+1:]; added == " " && word != "" {
			return s.say(phrase.Words(word))
		}
		return s.say(s.character(added))
	}
	if lost, shrank := strings.CutPrefix(was, is); shrank && utf8.RuneCountInString(lost) == 1 {
		return s.say(phrase.T("desk.voice.deleted"), s.character(lost))
	}
	if is == "" {
		return s.say(phrase.T("desk.voice.empty"))
	}
	return s.say(phrase.Words(is))
}

// signs names the characters that a voice passes over.
var signs = map[string]string{" ": "space", ".": "dot", ",": "comma", ":": "colon", "-": "dash", "@": "at", "_": "underscore", "+": "plus"}

func (s *script) character(c string) phrase.Text {
	if name, has := signs[c]; has {
		return phrase.T("desk.voice.sign." + name)
	}
	if !strings.ContainsFunc(c, readable) {
		return phrase.T("desk.voice.sign.symbol")
	}
	return phrase.Words(c)
}

func readable(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

// say makes one sentence of its parts, or none if there is nothing to hear in them.
func (s *script) say(parts ...phrase.Text) []string {
	var text string
	for _, part := range parts {
		if key, discreet := ownHelp[part.Key]; discreet {
			part = phrase.T(key)
		}
		if words := strings.TrimSpace(i18n.Say(s.m.lang, part)); strings.ContainsFunc(words, readable) {
			text = strings.TrimSpace(withMark(text, ",") + " " + words)
		}
	}
	if text == "" {
		return nil
	}
	return []string{withMark(text, ".")}
}

// each makes a sentence of each text.
func (s *script) each(all ...phrase.Text) (said []string) {
	for _, t := range all {
		said = append(said, s.say(t)...)
	}
	return said
}

// withMark returns a text with a mark at its end, unless it has one.
func withMark(text, mark string) string {
	if last, _ := utf8.DecodeLastRuneInString(text); text == "" || strings.ContainsRune(".,:?!…", last) {
		return text
	}
	return text + mark
}

// item says what a button does, and its key.
func (s *script) item(it screen.Item) []string {
	parts := []phrase.Text{it.Label}
	switch {
	case it.On:
		parts = append(parts, phrase.T("speech.is_on"))
	case it.Off:
		parts = append(append(parts, phrase.T("speech.unavailable")), it.Detail...)
	}
	key := phrase.Words(Shortcut(Action(it.ID)))
	if len(key.Words) == 1 { // a bare digit would sound like a part of the label
		key = phrase.T("desk.voice.digit_key", "Key", key.Words)
	}
	return s.say(append(parts, key)...)
}

var forTheEar = strings.NewReplacer("Ctrl+", "Control ", "Shift+", "Shift ", "Esc.", "Escape.", " · ", ", ")

// speak rewrites sentences for the voice.
func (s *script) speak(said []string, after bool) Speak {
	lang := s.m.lang
	var own []spoken.Pronunciation
	if s.m.office != nil {
		own = spoken.Own(s.m.office.Plan.Pronunciations, lang)
	}
	for _, l := range i18n.Languages { // a voice cannot read what another language calls itself
		if l.Code != lang {
			own = append(own, spoken.Pronunciation{Written: l.Name, Said: i18n.Say(lang, phrase.T("desk.voice.language."+l.Code))})
		}
	}
	i := Speak{Lang: lang, Rate: s.m.cfg.Voice.Rate, After: after}
	for _, text := range said {
		i.Sentences = append(i.Sentences, spoken.Text(lang, forTheEar.Replace(text), own))
	}
	return i
}
