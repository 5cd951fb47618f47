package config

import (
	"cmp"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"okienko/internal/brand/pictogram"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// This file parses what residents come for and how they are served: services, ticket series, the
// kiosk's menu, the queue's rules, and the reasons that clerks can choose from.

// The numbers of a series for which the file gives no range.
const (
	defaultFirstNumber = 1
	defaultLastNumber  = 999
)

func parseServices(v value) (all []plan.Service) {
	for _, e := range v.namedEntries() {
		s := plan.Service{ID: parseNewID[plan.ServiceID](e.id)}
		e.body.fields(serviceKeys(&s)...)
		all = append(all, s)
	}
	return all
}

// parseBring parses the list of what a resident must bring.
func parseBring(v value) (all []plan.Names) {
	for _, item := range v.items() {
		all = append(all, item.names())
	}
	v.warnAboutCommas()
	return all
}

// parseSeries parses ticket letters with optional number ranges. {A: 1-500, B: } and [A: 1-500, B] are
// equivalent.
func parseSeries(v value) (all []plan.Series) {
	add := func(letters, numbers *yaml.Node) {
		item := v.item(len(all), letters)
		s := plan.Series{
			Letters: item.key("letters", letters).text(),
			First:   defaultFirstNumber,
			Last:    defaultLastNumber,
		}
		if numbers != nil && !isNull(numbers) {
			s.First, s.Last = item.key("numbers", numbers).numberRange()
			v.nodes[item.path] = numbers // a problem with the series is then reported at its numbers
		}
		all = append(all, s)
	}

	if v.node.Kind == yaml.MappingNode {
		for letters, numbers := range v.pairs() {
			add(letters, numbers)
		}
		return all
	}

	for _, item := range v.items() {
		if n := item.node; n.Kind == yaml.MappingNode && len(n.Content) == 2 { // one key and its value, as in "A: 1-500"
			add(n.Content[0], n.Content[1])
		} else {
			add(n, nil)
		}
	}
	return all
}

// numberRange parses a range such as "1-999". An invalid range is reported and treated as 1-999.
func (v value) numberRange() (first, last int) {
	s := v.text()
	from, to, hasDash := strings.Cut(s, "-")
	first, err1 := strconv.Atoi(strings.TrimSpace(from))
	last, err2 := strconv.Atoi(strings.TrimSpace(to))
	if hasDash && err1 == nil && err2 == nil {
		return first, last
	}

	if s != "" {
		v.reportInvalid(foundText(s), phrase.T("problem.wrong_numbers"), example("1-999"))
	}
	return defaultFirstNumber, defaultLastNumber
}

// parseMenu parses a list of tiles, each a service ID or a named group.
func parseMenu(v value) []plan.MenuItem {
	var all []plan.MenuItem
	for _, item := range v.items() {
		var tile plan.MenuItem
		if item.node.Kind == yaml.MappingNode {
			item.fields(
				readInto("name", &tile.Name, value.names),
				readInto("pictogram", &tile.Pictogram, parsePictogram),
				readInto("entries", &tile.Items, parseMenu),
			)
		} else {
			item.key("service", item.node) // records the node under the path that plan.Check uses
			tile.Service = plan.ServiceID(item.tile())
		}
		all = append(all, tile)
	}
	return all
}

// tile parses a menu tile that is not a group, and returns its service ID.
func (v value) tile() string {
	if v.node.Kind != yaml.ScalarNode {
		v.expectKind(yaml.ScalarNode, phrase.T("mistake.want_tile"))
		return ""
	}
	return v.text()
}

func parsePictogram(v value) string { return v.oneOf(pictogram.Names()...) }

// parseAnyLanguage parses a text that, unlike a name, need not be given in the office's language.
func parseAnyLanguage(v value) (n plan.Names) {
	if v.node.Kind != yaml.MappingNode {
		return v.names()
	}
	v.fields(
		readInto("pl", &n.PL, value.displayText),
		readInto("en", &n.EN, value.displayText),
		readInto("uk", &n.UK, value.displayText),
	)
	return n
}

func parseRules(v value) (r plan.Rules) {
	v.fields(ruleKeys(&r)...)

	// A plan stores the default minutes even without a limit, so a written number must be marked as one.
	if r.EarlyMinutes != 0 && !r.LimitsEarly() && v.written("limit_early") == nil {
		r.LimitEarly = true
	}
	return r
}

// parseParkReasons parses the reasons for parking a ticket, keyed by ID.
func parseParkReasons(v value) (all []plan.Reason) {
	for _, e := range v.namedEntries() {
		r := plan.Reason{ID: parseNewID[plan.ReasonID](e.id)}
		e.body.fields(parkReasonKeys(&r)...)
		all = append(all, r)
	}
	return all
}

// parseBreakReasons parses the reasons for breaks, keyed by ID.
func parseBreakReasons(v value) (all []plan.BreakReason) {
	for _, e := range v.namedEntries() {
		r := plan.BreakReason{ID: parseNewID[plan.ReasonID](e.id)}
		e.body.fields(breakReasonKeys(&r)...)
		all = append(all, r)
	}
	return all
}

// noneWord is how plan.None is written in a file.
const noneWord = "none"

// noneOr extends a number parser to accept noneWord.
func noneOr(read func(value) int) func(value) int {
	return func(v value) int {
		if v.node.Kind == yaml.ScalarNode && v.node.Value == noneWord {
			return plan.None
		}
		return read(v)
	}
}

// parseExceptions parses the exceptions of a service. An exception without a last day lasts one
// day.
func parseExceptions(v value) (all []plan.Exception) {
	for _, item := range v.items() {
		var e plan.Exception
		item.fields(exceptionKeys(&e)...)
		e.To = cmp.Or(e.To, e.From)
		all = append(all, e)
	}
	return all
}

func exceptionNode(e plan.Exception) *yaml.Node { return mappingOf(exceptionKeys(&e)).oneLineIfFits() }
