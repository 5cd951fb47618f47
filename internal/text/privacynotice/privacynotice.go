// Package privacynotice has the office's privacy notice, which article 13 of the GDPR requires. The web
// pages show it to residents, and Management shows the same text to the manager. It is a legal
// document, so each language has its own template. It mentions only the features that the office uses.
package privacynotice

import (
	"embed"
	"html"
	"html/template"
	"regexp"
	"strings"
	"sync"
	"time"

	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/public"
)

// Files holds pages/privacy.LANGUAGE.html. Each defines the template "main", whose .Data is a [Facts].
// It calls the function "name", and the templates "telephone" and "mailto".
//
//go:embed pages/*.html
var Files embed.FS

// Facts is what the notice says about an office.
type Facts struct {
	public.Privacy
	Phone                string
	Mails, Texts, Pushes bool // the office sends mail, text messages and push notifications
	Abroad               bool // Polish law does not apply, and the office may itself be outside the EEA
}

// Days returns how long an appointment is stored after its time.
func (Facts) Days() int { return int(booking.KeepFor / (24 * time.Hour)) }

// ClockJumpWorkDays returns for how many working days an appointment is stored, hidden, after the
// office's clock has jumped ahead.
func (Facts) ClockJumpWorkDays() int { return booking.ClockJumpWorkDays }

// ClockJumpDays is like ClockJumpWorkDays, for the days on which the system runs.
func (Facts) ClockJumpDays() int { return booking.ClockJumpDays }

// Paragraph is a part of the notice as plain text.
type Paragraph struct {
	Text      string
	IsHeading bool
}

// templates has the parsed template of each language, with plain texts in place of links.
var templates = sync.OnceValue(func() map[string]*template.Template {
	const links = `{{define "telephone"}}{{.}}{{end}}{{define "mailto"}}{{.}}{{end}}`
	all := make(map[string]*template.Template)
	for _, lang := range plan.Languages("") {
		name := func(names plan.Names) string { return names.In(lang) }
		t := template.Must(template.New("").Funcs(template.FuncMap{"name": name}).Parse(links))
		all[lang] = template.Must(t.ParseFS(Files, "pages/privacy."+lang+".html"))
	}
	return all
})

var (
	// block matches an element that is a paragraph. The templates do not nest those, and the values in
	// them are escaped.
	block = regexp.MustCompile(`(?s)<(h2|h3|p|li|div)\b[^>]*>(.*?)</(?:h2|h3|p|li|div)>`)
	tag   = regexp.MustCompile(`<[^>]*>`)

	separators = strings.NewReplacer("</dt>", ": ", "<br>", ", ", "\n", " ")
)

// Paragraphs returns the notice in one of the languages of a plan, without its title.
func Paragraphs(facts Facts, lang string) ([]Paragraph, error) {
	var page strings.Builder
	if err := templates()[lang].ExecuteTemplate(&page, "main", map[string]any{"Title": "", "Data": facts}); err != nil {
		return nil, err
	}

	var all []Paragraph
	for _, match := range block.FindAllStringSubmatch(page.String(), -1) {
		element := match[1]
		text := html.UnescapeString(tag.ReplaceAllString(separators.Replace(match[2]), ""))
		if element == "li" {
			text = "• " + text
		}
		all = append(all, Paragraph{Text: text, IsHeading: element == "h2" || element == "h3"})
	}
	return all, nil
}
