package source

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
	"golang.org/x/text/runes"
	"golang.org/x/text/transform"
	"golang.org/x/text/unicode/norm"
)

// clean returns text as one line of visible characters, cut after a word if it has more than most.
func clean(text string, most int) string {
	text = strings.Map(func(r rune) rune {
		switch {
		case unicode.IsControl(r):
			return ' '
		case r == unicode.ReplacementChar || unicode.Is(unicode.Cf, r): // such as a change of direction
			return -1
		}
		return r
	}, text)
	letters := []rune(norm.NFC.String(strings.Join(strings.Fields(text), " ")))
	if len(letters) <= most {
		return string(letters)
	}
	end := most - 1
	for end > most/2 && letters[end] != ' ' {
		end--
	}
	if letters[end] != ' ' {
		end = most - 1
	}
	return strings.TrimRight(string(letters[:end]), " ,;:.-–") + "…"
}

// sentences joins the parts that are not empty or repeated.
func sentences(parts ...string) string {
	var text string
	for _, part := range parts {
		part = strings.TrimSpace(part)
		if strings.Contains(text, part) {
			continue
		}
		if text != "" && strings.TrimRight(text, ".!?:…") == text {
			text += "."
		}
		text += " " + part
	}
	return strings.TrimSpace(text)
}

var (
	withinWords = []atom.Atom{atom.A, atom.Abbr, atom.B, atom.Code, atom.Em, atom.Font, atom.I, atom.Mark, atom.Q, atom.Small, atom.Span, atom.Strong, atom.Sub, atom.Sup, atom.U}
	unseen      = []atom.Atom{atom.Script, atom.Style, atom.Iframe, atom.Noscript}
)

// withoutHTML returns the text of a piece of HTML. A word in angle brackets that is no tag stays.
func withoutHTML(markup string) string {
	var text strings.Builder
	var before html.Token
	for z := html.NewTokenizer(strings.NewReader(markup)); z.Next() != html.ErrorToken; {
		raw := string(z.Raw())
		t := z.Token()
		switch {
		case t.Type == html.TextToken && before.Type == html.StartTagToken && slices.Contains(unseen, before.DataAtom):
		case t.Type == html.TextToken:
			text.WriteString(t.Data)
		case t.Type == html.StartTagToken && t.DataAtom == 0 && !strings.ContainsAny(raw, ":-="):
			text.WriteString(raw)
		case !slices.Contains(withinWords, t.DataAtom), t.DataAtom == atom.A && before.DataAtom == atom.A:
			text.WriteByte(' ')
		}
		before = t
	}
	return text.String()
}

// slug returns a name as Polish addresses write it: "Bielsko-Biała" is "bielskobiala".
func slug(name string) string {
	other := runes.Predicate(func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	name, _, _ = transform.String(transform.Chain(norm.NFD, runes.Remove(other)), strings.ToLower(name))
	return strings.ReplaceAll(name, "ł", "l")
}
