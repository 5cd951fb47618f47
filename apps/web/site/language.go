package site

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/office/public"
)

// languageKey is the query parameter that carries the language from page to page.
const languageKey = "lang"

var languages = i18n.Codes()

// languageOf returns the language for a request: the one in its URL, or else the browser's, or else
// the office's.
func languageOf(r *http.Request, o *public.Office) string {
	return cmp.Or(chosenLanguage(r), acceptedLanguage(r.Header.Get("Accept-Language")), languageOfOffice(o))
}

// languageOfOffice returns the language of the office o, or the fallback language if o is nil because it
// has not answered yet.
func languageOfOffice(o *public.Office) string {
	if o == nil {
		return i18n.Fallback
	}
	return o.Lang()
}

func (s *Site) officeLanguage() string {
	if n := s.latest.Load(); n != nil {
		return languageOfOffice(n.office)
	}
	return languageOfOffice(nil)
}

// chosenLanguage returns the language that the address names, or "".
func chosenLanguage(r *http.Request) string {
	if lang := r.URL.Query().Get(languageKey); slices.Contains(languages, lang) {
		return lang
	}
	return ""
}

// acceptedLanguage returns the supported language that the browser prefers, or "". An
// Accept-Language header reads like "uk-UA,pl;q=0.8,en;q=0.5", where q is the weight.
func acceptedLanguage(header string) (best string) {
	bestWeight := 0.0
	for item := range strings.SplitSeq(strings.ToLower(header), ",") {
		tag, quality, weighted := strings.Cut(item, ";")
		lang, _, _ := strings.Cut(strings.TrimSpace(tag), "-")
		weight := 1.0
		if weighted {
			weight, _ = strconv.ParseFloat(strings.TrimPrefix(strings.TrimSpace(quality), "q="), 64)
		}
		if weight > bestWeight && slices.Contains(languages, lang) {
			best = lang
			bestWeight = weight
		}
	}
	return best
}

// preferLanguage uses the language of a ticket or booking, unless the address names one.
func (req *request) preferLanguage(lang string) {
	if chosenLanguage(req.r) == "" && slices.Contains(languages, lang) {
		req.lang = lang
	}
}

// changesLanguage reports whether a form was sent only to show it again in the request's language.
// On a page with typed fields the languages are buttons of its form (see page.Typed), so that the
// text is kept without script and never enters an address.
func (req *request) changesLanguage() bool { return req.r.PostForm.Get("do") == "translate" }

// link returns the address of a page in a language. The path is below the office's web address,
// such as "b/TOKEN", and the query is given as name and value pairs.
func (s *Site) link(lang, path string, query ...string) string {
	values := url.Values{}
	for i := 0; i+1 < len(query); i += 2 {
		values.Add(query[i], query[i+1])
	}
	values.Set(languageKey, lang)
	address := url.URL{Path: s.root() + strings.TrimLeft(path, `/\`), RawQuery: values.Encode()}
	return address.String()
}

// translation is a link to the same page in a language.
type translation struct {
	i18n.Language
	Link string
}

// translations returns the links to a page, given as its path and query, in every language.
func (s *Site) translations(here *url.URL) []translation {
	var query []string
	for name, values := range here.Query() {
		for _, value := range values {
			query = append(query, name, value)
		}
	}

	all := make([]translation, len(i18n.Languages))
	for i, l := range i18n.Languages {
		all[i] = translation{l, s.link(l.Code, here.Path, query...)}
	}
	return all
}
