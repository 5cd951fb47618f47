package handbook

import (
	"bytes"
	"io/fs"
	"maps"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

var checkout = os.DirFS("../..")

func read(t *testing.T, name string) string {
	t.Helper()
	content, err := fs.ReadFile(checkout, name)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

func built(t *testing.T) site {
	t.Helper()
	s, err := build(checkout, "1.2.3")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func pagesOf(t *testing.T, lang string) []*page {
	t.Helper()
	pages, err := readPages(checkout, lang)
	if err != nil {
		t.Fatal(err)
	}
	return pages
}

// eachPage runs a subtest for every page of every language.
func eachPage(t *testing.T, test func(t *testing.T, lang string, p *page)) {
	for _, l := range languages {
		for _, p := range pagesOf(t, l.Code) {
			t.Run(l.Code+"/"+p.Name, func(t *testing.T) { test(t, l.Code, p) })
		}
	}
}

// captured returns the first group of every match.
func captured(pattern, text string) (all []string) {
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		all = append(all, match[1])
	}
	return all
}

func TestWriteReplacesTheFolderWithTheSameBytes(t *testing.T) {
	want, dir := built(t), t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "stale.html"), nil, 0o644); err != nil {
		t.Fatal(err)
	}
	t.Chdir("../..")
	if err := Write(dir, "1.2.3"); err != nil {
		t.Fatal(err)
	}
	got := site{}
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		return got.copy(name, os.DirFS(dir), name)
	})
	if err != nil || !maps.EqualFunc(got, want, bytes.Equal) {
		t.Errorf("written: %v, %v, want the built files", slices.Sorted(maps.Keys(got)), err)
	}
	// The packages and the manager's window open these.
	for _, name := range []string{"index.html", "pl/index.html", "en/index.html"} {
		if !bytes.Contains(got[name], []byte("Okienko 1.2.3")) {
			t.Errorf("%s does not say its version", name)
		}
	}
}

func TestEverythingThatPagesReferToIsShipped(t *testing.T) {
	s := built(t)
	for name, content := range s {
		if ext := path.Ext(name); ext != ".html" && ext != ".css" {
			continue
		}
		text := string(content)
		for _, target := range captured(`(?:href="|src="|url\()([^")]*)`, text) {
			link, err := url.Parse(target)
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			linked := content
			if file, _, _ := strings.Cut(target, "#"); file != "" {
				linked = s[path.Join(path.Dir(name), file)]
			}
			lacksAnchor := link.Fragment != "" && !strings.Contains(string(linked), `id="`+link.Fragment+`"`)
			if target == "" || linked == nil || lacksAnchor {
				t.Errorf("%s refers to %s, which is not there", name, target)
			}
		}
		if strings.Contains(text, "<script") || strings.Contains(text, "raw HTML omitted") {
			t.Errorf("%s has a script, or HTML in its Markdown", name)
		}
	}
}

func TestLanguagesHaveTheSamePages(t *testing.T) {
	outline := func(p *page) []string {
		tags := captured(`<(h\d|li|tr|pre|img|blockquote)\b`, string(p.Body))
		return slices.Concat([]string{p.Name}, p.links, tags, captured(`<kbd>(.*?)<`, string(p.Body)))
	}
	model := pagesOf(t, languages[0].Code)
	for _, l := range languages {
		pages := pagesOf(t, l.Code)
		files, _ := fs.Glob(checkout, path.Join(sources, l.Code, "*.md"))
		if len(pages) != len(files) || len(pages) != len(model) {
			t.Fatalf("%s has %d files and %d pages in its index; the first language has %d", l.Code, len(files), len(pages), len(model))
		}
		for i, p := range pages {
			if got, want := outline(p), outline(model[i]); !slices.Equal(got, want) {
				t.Errorf("%s/%s has other links, parts or keys than in the first language:\n%v\n%v", l.Code, p.Name, got, want)
			}
		}
	}
}

// A view test compares every picture that lies beside the layout of its scene, which is kept in Polish.
func TestPicturesAreGoldenAndInThePagesLanguage(t *testing.T) {
	eachPage(t, func(t *testing.T, lang string, p *page) {
		golden := regexp.MustCompile(`^(apps|internal/window)/\w+/view/testdata/[a-z-]+-` + lang + `(-\w+)*\.png$`)
		for _, picture := range p.pictures {
			layout := strings.Replace(strings.TrimSuffix(picture, "png")+"txt", "-"+lang+".", "-pl.", 1)
			if _, err := fs.Stat(checkout, layout); err != nil || !golden.MatchString(picture) {
				t.Errorf("%s is not the picture of a scene in this language", picture)
			}
		}
	})
}

func TestPagesSuitScreenReaders(t *testing.T) {
	s := built(t)
	eachPage(t, func(t *testing.T, lang string, p *page) {
		text := string(s[lang+"/"+p.Name+".html"])
		if !strings.Contains(text, `<html lang="`+lang+`">`) {
			t.Error("the page does not name its language")
		}
		if levels := strings.Join(captured(`<h(\d)`, text), ""); !regexp.MustCompile(`^1(23*)*$`).MatchString(levels) {
			t.Errorf("the headings have the levels %s, want one title and no level skipped", levels)
		}
		if strings.Contains(string(p.Body), `alt=""`) {
			t.Error("a picture has no description")
		}
	})
}

// The tests of widgets check the contrast of the palette.
func TestColoursAreThoseOfTheProduct(t *testing.T) {
	day := captured(`(?s)var Day = Palette\{(.*?)\}`, read(t, "widgets/palette.go"))[0]
	for _, colour := range captured(`(\w+: #\w+);`, string(built(t)["style.css"])) {
		if !strings.Contains(strings.ToLower(day), strings.ToLower(strings.Replace(colour, "#", "hex(0x", 1))) {
			t.Errorf("the palette Day has no %s", colour)
		}
	}
}

func TestMistakesNameTheirFile(t *testing.T) {
	for text, want := range map[string]string{
		"":                               "title",
		"## Late":                        "title",
		"# A\n[b](../../admin.md)":       "../../admin.md is no page",
		"# A\n[b](https://example.org/)": "is no page",
		"# A\n[b](gone.md)":              "gone.md",
		"# A\n![b](gone.png)":            "gone.png",
		"# A\n![b](index.md)":            "png",
	} {
		_, err := readPages(fstest.MapFS{sources + "/en/index.md": {Data: []byte(text)}}, "en")
		if err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), sources+"/en/") {
			t.Errorf("%q: %v, want an error with %q and the page", text, err, want)
		}
	}
}

func TestTypeset(t *testing.T) {
	for _, c := range []struct{ lang, html, want string }{
		{"en", "take a <code>Ctrl+Z</code> <code>F2.txt</code>", "take a <kbd>Ctrl+Z</kbd> <code>F2.txt</code>"},
		{"pl", "<p>W oknie i w\nsali <a href>", "<p>W\u00a0oknie i\u00a0w\u00a0sali <a href>"},
		{"en", `<h2 id="a">A</h2>`, "</section>\n<section>\n<h2 "},
		{"pl", "<code>msiexec i a</code>", "<code>msiexec i a</code>"},
	} {
		if got := typeset(c.html, c.lang); !strings.Contains(got, c.want) {
			t.Errorf("%q became %q, want %q", c.html, got, c.want)
		}
	}
}
