package site

import (
	"bytes"
	"cmp"
	"embed"
	"fmt"
	"html/template"
	"io/fs"
	"net/http"
	"net/url"
	"path"
	"strings"
	"sync"

	"okienko/internal/brand/pictogram"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/privacynotice"
	"okienko/internal/text/queuetext"
	"okienko/internal/text/typeset"
	"okienko/office/plan"
	"okienko/office/public"
)

// A handler fills in a page and calls render. That wraps the page in a document, and runs the
// template "layout" of pages/_layout.html, which includes the "main" of the page's own file.

// pageFiles holds one template for each page. Files that begin with an underscore hold what pages
// share.
//
//go:embed pages/*.html
var pageFiles embed.FS

// page is what a handler gives to its template.
type page struct {
	Title   string      // of the window; templates usually repeat it as their heading
	Errors  []formError // listed above the page
	Scripts []string    // names in assets/
	Back    string      // link to the previous step, if any
	Here    string      // link that shows this page again, if not the request's own, as after a form
	Typed   bool        // it has a form with the id "typed", which a change of language posts to Here
	Indexed bool        // search engines may list it
	Phone   string      // to call, if not the office's own
	Data    any         // the page's own data, such as a ticketPage

	PostsBack bool // with Typed: "Back" posts the form too, so that what was typed is kept
}

// formError is a mistake in the form control with the id Field.
type formError struct{ Field, Text string }

// ErrorOf returns the mistake in a field, or "".
func (p page) ErrorOf(field string) string {
	for _, e := range p.Errors {
		if e.Field == field {
			return e.Text
		}
	}
	return ""
}

// document is what a page's template gets as ".".
type document struct {
	page
	FullTitle    string
	Lang         string
	Office       *public.Office // nil until it is known
	Translations []translation  // links to this page in each language
	Buildings    []public.Site  // for the footer
}

// templates holds the parsed pages by language and name. Each is parsed when it is first shown.
type templates map[[2]string]func() *template.Template

func (s *Site) listTemplates() templates {
	all := templates{}
	for _, lang := range languages {
		shared := sync.OnceValue(func() *template.Template {
			return template.Must(template.New("").Funcs(s.functions(lang)).ParseFS(pageFiles, "pages/_*.html"))
		})
		for _, folder := range []fs.FS{pageFiles, privacynotice.Files} {
			files, _ := fs.Glob(folder, "pages/[^_]*.html") // the pattern is well formed
			for _, file := range files {
				name := strings.TrimSuffix(path.Base(file), ".html")
				all[[2]string{lang, name}] = sync.OnceValue(func() *template.Template {
					own := template.Must(shared().Clone())
					return template.Must(own.ParseFS(folder, file))
				})
			}
		}
	}
	return all
}

// functions returns what templates can call:
//
//	{{t "site.as_of" "Time" .Time}}   {{n "common.people" 5}}   {{say .Phrase}}   {{name .Service.Name}}
//	{{link "b/TOKEN" "day" .Day}}     {{asset "live.js"}}       {{untranslated .Address}} {{typeset .Text}}
//	{{with own "crest.png"}}          {{dial .Phone}}           {{unbroken .Phone}}      {{strokes .Pictogram}}
func (s *Site) functions(lang string) template.FuncMap {
	return template.FuncMap{
		"t": func(key string, pairs ...string) string { return i18n.Localize(lang, phrase.T(key, pairs...)) },
		"n": func(key string, n int, pairs ...string) string {
			return i18n.Localize(lang, phrase.Plural(key, n, pairs...))
		},
		"say":          func(text phrase.Text) string { return i18n.Localize(lang, text) },
		"name":         func(names plan.Names) string { return marker{page: lang}.name(names) },
		"untranslated": func(text string) string { return marker{lang, s.officeLanguage()}.untranslated(text) },
		"typeset":      func(text string) string { return strings.Join(typeset.Words(text), " ") },
		"link":         func(path string, query ...string) string { return s.link(lang, path, query...) },
		"dial":         plan.Dialled,
		"strokes":      pictogram.Path,
		"unbroken":     unbroken,
		"own":          s.brandAsset,
		"asset":        func(name string) string { return s.root() + "assets/" + s.assets.version + "/" + name },
	}
}

// formatRoom returns "room 5, ground floor", or as much of it as is known.
func formatRoom(lang, room string, floor plan.Names) string {
	return i18n.Localize(lang, queuetext.Location(room, floor, lang))
}

// render sends the page of pages/NAME.html.
func (req *request) render(status int, name string, p page) {
	body, err := req.execute(name, "layout", req.document(p))
	if err != nil {
		req.renderFailed(name, err)
		return
	}
	req.send(status, htmlType, body)
}

// renderFailed logs a template's error, and answers with status 500 in plain text.
func (req *request) renderFailed(name string, err error) {
	req.site.cfg.Log.Error("a page could not be written", "page", name, "error", err)
	http.Error(req.w, req.t("site.not_now"), http.StatusInternalServerError)
}

// fullTitle adds the office's name to a page's title.
func (req *request) fullTitle(title string) string {
	if req.office == nil {
		return title
	}
	return unmarked(title) + " – " + req.office.Name.In(req.lang)
}

// document adds to a page what the layout needs.
func (req *request) document(p page) document {
	// The links to other languages lead to p.Here, if it is given. Its root is cut off, since link adds that again.
	here := req.r.URL
	if given, err := url.Parse(p.Here); p.Here != "" && err == nil {
		given.Path = strings.TrimPrefix(given.Path, req.site.root())
		here = given
	}

	p.Phone = unbroken(cmp.Or(p.Phone, req.officePhone()))
	d := document{
		page:         p,
		FullTitle:    req.fullTitle(p.Title),
		Lang:         req.lang,
		Office:       req.office,
		Translations: req.site.translations(here),
	}
	d.Buildings = req.footerBuildings()
	for _, t := range d.Translations {
		if t.Code == req.lang {
			d.Here = cmp.Or(d.Here, t.Link)
		}
	}
	return d
}

// unbroken replaces the spaces in text with non-breaking ones.
func unbroken(text string) string { return strings.ReplaceAll(text, " ", "\u00a0") }

// execute runs the template part, which pages/NAME.html defines or shares, and returns its HTML.
func (req *request) execute(name, part string, data any) ([]byte, error) {
	parsed, known := req.site.templates[[2]string{req.lang, name}]
	if !known {
		return nil, fmt.Errorf("there is no template pages/%s.html", name)
	}
	var body bytes.Buffer
	err := parsed().ExecuteTemplate(&body, part, data)
	return withLanguages(body.Bytes()), err
}
