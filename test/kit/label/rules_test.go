package label

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/BurntSushi/toml"

	"okienko/internal/text/i18n"
)

// End-to-end tests must take the product's texts from package label. This file checks the string
// literals in those tests: none may spell out a text of the catalogue, and each key must exist.

// endToEnd lists the folders of test/ that read the screens and pages of real programs.
var endToEnd = []string{"system/e2e", "system/browser", "system/real", "release/packages", "release/windows"}

// data lists names, paths and commands of the tests that the catalogue only happens to mention.
var data = []string{
	"Anna Nowak", "Anna Now", "Urząd Gminy", "Parter", "Front office", "Dowód osobisty", "Numer PESEL", "Sala widowiskowa",
	"sudo -u okienko-web", `C:\Program Files\Okienko\`,
}

var (
	// takesKey matches functions whose arguments are keys, such as label.Of.
	takesKey = regexp.MustCompile(`^label\.|\.(follows|pointsBelow|touchesIfOffered)$`)

	// looksFor matches functions that search a screen for a text, such as tab.UntilText.
	looksFor = regexp.MustCompile(`(?i)(sees|seesGone|untilGone|isTold|shows|reads|points|touches|clickOn|Text)$`)

	keyShape   = regexp.MustCompile(`^[a-z]+(\.[a-z0-9_]+)+$`)                                            // hall.desk
	fileName   = regexp.MustCompile(`\.(log|js|css|html|txt|json|yaml|png|pdf|db|exe|example|pl|en|uk)$`) // hall.log
	capital    = regexp.MustCompile(`^\p{Lu}`)                                                            // Biletomat
	value      = regexp.MustCompile(`{{.*?}}|\d+`)                                                        // {{.Number}} or 3
	separators = regexp.MustCompile(`[\s\x{a0}.,:;!?…„“”]+`)                                              // spaces and punctuation
	longWord   = regexp.MustCompile(`\pL{4}`)                                                             // four letters in a row
)

func TestEndToEndTestsTakeTextsFromTheCatalogue(t *testing.T) {
	c := readCatalogue(t)
	for _, dir := range endToEnd {
		for _, path := range glob(t, "../../"+dir+"/*_test.go") {
			for _, breach := range c.breachesIn(t, path, nil) {
				t.Error(breach)
			}
		}
	}
}

func TestTheRuleTellsTextsFromData(t *testing.T) {
	c := catalogue{groups: map[string]bool{"hall": true}, texts: make(map[string][]entry)}
	c.add("pl", "hall", map[string]any{"a": "W czym możemy pomóc?", "b": "Stanowisko {{.Number}}", "c": "Biletomat", "d": "Na przykład: Anna Nowak"})
	c.add("en", "hall", map[string]any{"a": "You are next in the queue."})
	for body, want := range map[string]int{
		`n.sees("W czym możemy pomóc?")`:          1,
		`const question = "czym może"`:            1,
		`o.shows(d, "desk", "Stanowisko 3")`:      1,
		`n.points("Biletomat")`:                   1,
		`tab.UntilText("You are next")`:           1,
		`n.sees(label.Of("hal.queues"))`:          1,
		`keys := []string{"hall.no_such_text"}`:   1,
		`n.sees(label.Of("hall.waiting"), "F6")`:  0,
		`n.sees(label.Of("hall." + name))`:        0,
		`o.sits("Biletomat", "kiosk")`:            0,
		`n.sees("Anna Nowak"); n.sees("Koncert")`: 0,
		`n.sees("B001"); n.types("22 000 00 00")`: 0,
		`o.until("the queue"); open("hall.log")`:  0,
	} {
		if got := c.breachesIn(t, "", "package p; func f() { "+body+" }"); len(got) != want {
			t.Errorf("in %s it finds %q, want %d", body, got, want)
		}
	}
}

type catalogue struct {
	groups map[string]bool    // the first words of the keys
	texts  map[string][]entry // by language
}

type entry struct{ key, simplified string }

func readCatalogue(t *testing.T) catalogue {
	c := catalogue{groups: make(map[string]bool), texts: make(map[string][]entry)}
	for _, lang := range i18n.Codes() {
		for _, path := range glob(t, "../../../internal/text/i18n/catalogue/*"+lang+".toml") {
			var tables map[string]any
			if _, err := toml.DecodeFile(path, &tables); err != nil {
				t.Fatal(err)
			}
			for group, table := range tables {
				c.groups[group] = true
				c.add(lang, group, table)
			}
		}
	}
	return c
}

func (c catalogue) add(lang, key string, content any) {
	switch content := content.(type) {
	case string:
		c.texts[lang] = append(c.texts[lang], entry{key, simplify(content)})
	case map[string]any:
		for name, inner := range content {
			c.add(lang, key+"."+name, inner)
		}
	}
}

// simplify drops case and punctuation, makes all values and numbers alike, and puts a space before each word.
func simplify(text string) string {
	return " " + strings.TrimSpace(separators.ReplaceAllString(value.ReplaceAllString(strings.ToLower(text), "#"), " "))
}

// breachesIn checks the literals of a source, or of the file at path if that is nil.
func (c catalogue) breachesIn(t *testing.T, path string, source any) (found []string) {
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, path, source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}

	givenTo := make(map[ast.Node]string)
	for node := range ast.Preorder(file) {
		switch node := node.(type) {
		case *ast.CallExpr:
			for _, arg := range node.Args {
				givenTo[arg] = types.ExprString(node.Fun)
			}
		case *ast.BasicLit:
			text, _ := strconv.Unquote(node.Value) // a number gives no text
			if breach := c.breach(text, givenTo[node]); breach != "" {
				found = append(found, fmt.Sprintf("%s: %q %s", set.Position(node.Pos()), text, breach))
			}
		}
	}
	return found
}

// breach says what is wrong with a literal. function is empty unless the literal is an argument.
func (c catalogue) breach(text, function string) string {
	if keyShape.MatchString(text) {
		group, _, _ := strings.Cut(text, ".")
		isKey := takesKey.MatchString(function) || c.groups[group] && !fileName.MatchString(text)
		if isKey && !i18n.Has(text) {
			return "is no key of the catalogue"
		}
		return ""
	}
	if key := c.keyOf(text, function); key != "" && !slices.Contains(data, strings.TrimSpace(text)) {
		return "spells out " + key + ": take it from package label, or list it as data"
	}
	return ""
}

// keyOf returns the key of a text that a literal spells out. Several words count wherever they stand, and as
// any part of a text. One word is often a name, so it counts only as a whole text that a test looks for.
func (c catalogue) keyOf(text, function string) string {
	simplified := simplify(text)
	isPhrase := strings.Contains(text, " ") && len(strings.Fields(simplified)) > 1
	isCapital := capital.MatchString(text)
	if !longWord.MatchString(text) || !isPhrase && !(isCapital && looksFor.MatchString(function)) {
		return ""
	}

	for _, lang := range i18n.Codes() {
		if lang == "en" && !(isPhrase && isCapital) {
			continue // the tests' own messages and the names of keys are English too
		}
		for _, e := range c.texts[lang] {
			if e.simplified == simplified || isPhrase && strings.Contains(e.simplified, simplified) {
				return e.key
			}
		}
	}
	return ""
}

func glob(t *testing.T, pattern string) []string {
	paths, err := filepath.Glob(pattern)
	if err != nil || len(paths) == 0 {
		t.Fatalf("%s matches no files: %v", pattern, err)
	}
	return paths
}
