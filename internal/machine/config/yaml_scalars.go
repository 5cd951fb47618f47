package config

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"go.yaml.in/yaml/v3"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// This file parses single values: texts, names, numbers and identifiers. Each parser reports its
// own mistakes; see yaml_reader.go.

// text parses one line of text. YAML numbers and dates are returned as written: a room may be
// called 012.
func (v value) text() string { return v.scalar("mistake.want_text") }

// scalar parses a single line that is not empty, or returns "" after reporting a mistake. wantKey
// is the catalogue key of the sentence that says what was expected.
func (v value) scalar(wantKey string) string {
	if isNull(v.node) {
		v.reportInvalid(phrase.T("mistake.nothing"))
		return ""
	}
	if !v.expectKind(yaml.ScalarNode, phrase.T(wantKey)) {
		return ""
	}

	s := strings.TrimSpace(v.node.Value)
	switch {
	case v.hasStrayEscape():
		v.reportInvalid(phrase.T("mistake.backslash"))
		return ""
	case s == "":
		v.reportInvalid(phrase.T("mistake.nothing"))
	case strings.ContainsFunc(s, unicode.IsControl):
		v.reportInvalid(phrase.T("mistake.one_line"))
		return ""
	}
	return s
}

// displayText parses and tidies text that is shown to people.
func (v value) displayText() string {
	s := v.text()
	if v.isCutByComment() {
		v.reportInvalid(foundText(s), phrase.T("mistake.comment_sign"))
	}
	return plan.Tidy(s)
}

// names parses a name in each language, {pl: ..., en: ..., uk: ...}, or a single text in the
// office's language.
func (v value) names() (n plan.Names) {
	switch v.node.Kind {
	case yaml.ScalarNode:
		return plan.NameIn(v.language, v.displayText())
	case yaml.MappingNode:
	default:
		v.expectKind(yaml.MappingNode, phrase.T("mistake.want_names"), example("{pl: ..., en: ..., uk: ...}"))
		return n
	}

	v.fields(
		readInto("pl", &n.PL, value.displayText),
		readInto("en", &n.EN, value.displayText),
		readInto("uk", &n.UK, value.displayText),
	)
	own := plan.Languages(v.language)[0] // the office's language
	if n.Only(own) == "" && !v.isUnusable(v.path+"."+own) {
		v.reportInvalid(phrase.T("problem."+string(plan.NotIn(own))), addKey(own))
	}
	return n
}

// number parses an integer. Range checks are left to plan.Check.
func (v value) number() int {
	s := v.scalar("mistake.want_number")
	if s == "" {
		return 0
	}
	n, err := strconv.Atoi(s)
	if err != nil {
		v.reportInvalid(foundText(s), phrase.T("mistake.want_number"))
	}
	return n
}

// intBetween returns a parser for an integer from lowest to highest.
func intBetween(lowest, highest int) func(value) int {
	return func(v value) int {
		n := v.number()
		if !v.isUnusable(v.path) && (n < lowest || n > highest) {
			v.reportInvalid(foundText(v.node.Value), outOfRange(strconv.Itoa(lowest), strconv.Itoa(highest)))
		}
		return n
	}
}

// boolean parses true or false, ignoring case because spreadsheets use capitals.
func (v value) boolean() bool {
	v.node.Value = strings.ToLower(v.node.Value)
	return v.oneOf("true", "false") == "true"
}

// oneOf parses a value that must be one of words.
func (v value) oneOf(words ...string) string {
	s := v.text()
	if slices.Contains(words, s) {
		return s
	}
	if s != "" {
		v.reportInvalid(append([]phrase.Text{foundText(s)}, allowedNames(s, words)...)...)
	}
	return ""
}

// parseRef parses a reference to an identifier defined elsewhere.
func parseRef[T ~string](v value) T { return T(v.text()) }

// parseRefs parses a list of references and reports duplicates.
func parseRefs[T ~string](v value) []T {
	all := []T{} // not nil: an empty list is not the same as none
	seen := make(map[string]int)
	for _, item := range v.items() {
		s := item.text()
		if line, isRepeated := seen[s]; isRepeated && s != "" {
			item.reportInvalid(repeatedAt(s, line))
		}
		seen[s] = item.node.Line
		all = append(all, T(s))
	}
	return all
}

// parseNonEmptyRefs is like parseRefs, but rejects an empty list, which would mean all.
func parseNonEmptyRefs[T ~string](v value) []T {
	all := parseRefs[T](v)
	if len(all) == 0 && !v.isUnusable(v.path) {
		v.reportInvalid(phrase.T("mistake.none_is_all"))
	}
	return all
}

// parseNewID parses the definition of an identifier. An invalid one is reported but still returned, so
// that references to it are not reported too.
func parseNewID[T ~string](v value) T {
	const maxLength = 40

	s := v.text()
	isAllowed := func(r rune) bool { return 'a' <= r && r <= 'z' || '0' <= r && r <= '9' || r == '-' }
	hasOtherCharacters := strings.TrimFunc(s, isAllowed) != ""
	if hasOtherCharacters || strings.HasPrefix(s, "-") || len(s) > maxLength {
		v.reportInvalid(foundText(s), phrase.T("problem.not_an_id"))
	}
	return T(s)
}
