package config

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"go.yaml.in/yaml/v3"

	"okienko/internal/text/phrase"
)

// Sentences shared by many mistakes. Their text is in the catalogue.

// found describes the content of a node.
func found(n *yaml.Node) phrase.Text {
	switch {
	case n.Kind == yaml.MappingNode:
		return phrase.T("mistake.found_keys")
	case n.Kind == yaml.SequenceNode:
		return phrase.T("mistake.found_list")
	case n.Value == "" || isNull(n):
		return phrase.T("mistake.found_nothing")
	}
	return written(n.Value)
}

func written(s string) phrase.Text { return phrase.T("mistake.found", "Written", shown(s)) }

// shown returns s on one line, truncated for display.
func shown(s string) string {
	const most = 60
	plain := []rune(strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return ' '
		}
		return r
	}, s))
	if len(plain) > most {
		return string(plain[:most]) + "…"
	}
	return string(plain)
}

// like returns a sentence that gives an example.
func like(example string) phrase.Text { return phrase.T("mistake.like", "Example", example) }

// absent returns sentences asking for a missing key, with an optional example.
func absent(key, example string) []phrase.Text {
	says := []phrase.Text{phrase.T("problem.missing"), addKey(key)}
	if example != "" {
		says = append(says, like(key+": "+example))
	}
	return says
}

func addKey(key string) phrase.Text { return phrase.T("mistake.add_key", "Key", key) }

// allowed returns sentences that list the allowed names and suggest the closest.
func allowed(written string, names []string) []phrase.Text {
	if len(names) == 0 {
		return []phrase.Text{phrase.T("mistake.none_described")}
	}
	var once []string
	for _, n := range names {
		if !slices.Contains(once, n) {
			once = append(once, n)
		}
	}
	return append([]phrase.Text{phrase.T("mistake.allowed", "Names", strings.Join(once, ", "))}, didYouMean(written, once)...)
}

// didYouMean suggests the closest name, or returns nil.
func didYouMean(written string, names []string) []phrase.Text {
	if meant := nearest(written, names); meant != "" {
		return []phrase.Text{phrase.T("mistake.did_you_mean", "Name", meant)}
	}
	return nil
}

// outOfRange asks for a number within a range.
func outOfRange(from, to string) phrase.Text {
	return phrase.T("problem.out_of_range", "From", from, "To", to)
}

// again points to the line of an earlier occurrence of s.
func again(s string, line int) phrase.Text {
	return phrase.T("mistake.again", "Written", shown(s), "Line", strconv.Itoa(line))
}
