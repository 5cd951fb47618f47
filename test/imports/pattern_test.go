package imports

import (
	"regexp"
	"strings"
	"testing"
)

const module = "okienko/"

// A set names packages by patterns with spaces between them. As for the go command, "..." is any text and
// "a/..." includes a; "*" is any text without a slash. A pattern after "!" takes packages out again. One that
// does not begin with a host name is about our module.
type set string

type pattern struct {
	*regexp.Regexp
	text     string
	excludes bool
}

var (
	// hostName matches an import path outside our module, such as "fyne.io/fyne/v2".
	hostName = regexp.MustCompile(`^\w+\.\w`)

	// wildcards translates the wildcards of a quoted pattern into a regular expression.
	wildcards = strings.NewReplacer(`/\.\.\.$`, `(/.*)?$`, `\.\.\.`, `.*`, `\*`, `[^/]*`)
	compiled  = make(map[set][]pattern)
)

func (s set) patterns() []pattern {
	if compiled[s] == nil {
		for text := range strings.FieldsSeq(string(s)) {
			path, excludes := strings.CutPrefix(text, "!")
			if !hostName.MatchString(path) {
				path = module + path
			}
			re := regexp.MustCompile(wildcards.Replace("^" + regexp.QuoteMeta(path) + "$"))
			compiled[s] = append(compiled[s], pattern{re, text, excludes})
		}
	}
	return compiled[s]
}

// has reports whether a package is in the set. The last pattern that matches decides.
func (s set) has(path string) bool {
	in := false
	for _, p := range s.patterns() {
		if p.MatchString(path) {
			in = !p.excludes
		}
	}
	return in
}

func TestPatterns(t *testing.T) {
	for _, c := range []struct {
		set  set
		path string
		want bool
	}{
		{"cluster", "okienko/cluster", true},
		{"cluster", "okienko/cluster/internal/blob", false},
		{"cluster/...", "okienko/cluster", true},
		{"cluster/...", "okienko/cluster/member/internal/journal", true},
		{"cluster/...", "okienko/clusters", false},
		{"cluster/... !cluster/member/...", "okienko/cluster/member", false},
		{"apps/*", "okienko/apps/desk", true},
		{"apps/*", "okienko/apps/desk/view", false},
		{".../flow/...", "okienko/apps/new/flow", true},
		{".../flow/...", "okienko/apps/hall/flow/player", true},
		{".../flow/...", "okienko/apps/hall/overflow", false},
		{"internal/...", "internal/abi", false},
		{"...", "fyne.io/fyne/v2", false},
		{fyne, "fyne.io/fyne/v2/app", true},
		{product, "okienko/cluster/clustertest", false},
		{product, "okienko/apps/new", true},
	} {
		if got := c.set.has(c.path); got != c.want {
			t.Errorf("%q has %s: %v, want %v", c.set, c.path, got, c.want)
		}
	}
}
