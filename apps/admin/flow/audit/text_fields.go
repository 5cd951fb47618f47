package audit

import (
	"slices"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
)

// partNames maps the log's names for the parts of a plan to catalogue keys.
var partNames = map[string]string{
	"name":           "setup.row.name",
	"zone":           "setup.field.zone",
	"status_address": "setup.field.status_address",
	"front_office":   "setup.field.front_office",
	"hours":          "setup.field.hours",
	"sites":          "setup.field.site",
	"departments":    "setup.part.departments",
	"series":         "setup.part.numbers",
	"services":       "setup.part.services",
	"desks":          "setup.part.desks",
	"halls":          "setup.part.places",
	"kiosks":         "setup.part.places",
	"pronunciations": "setup.part.speech",
	"menu":           "setup.part.menu",
	"rules":          "setup.part.rules",
	"park_reasons":   "setup.part.reasons",
	"break_reasons":  "setup.part.reasons",
	"roles":          "setup.part.roles",
	"people":         "setup.part.people",
	"appointments":   "setup.part.appointments",
	"absences":       "trace.absences",
	"units":          "trace.units",
}

// partText labels a top-level part of the plan.
func partText(name string) phrase.Text {
	if key, known := partNames[name]; known {
		return phrase.T(key)
	}
	return fieldText(name)
}

// fieldNames lists the fields whose catalogue key does not follow from their name.
var fieldNames = map[string]string{
	"en":       "setup.field.name_en",
	"uk":       "setup.field.name_uk",
	"work":     "desk.break.back_office",
	"revision": "setup.fact_revision",
	"order":    "setup.field.rule_order",
	"menu":     "setup.part.menu",
	"people":   "setup.field.family",
}

// fieldText labels a field of a plan item or machine. Unless the audit trail has its own label, it
// uses the label of the set-up form, so a new field needs nothing here.
func fieldText(name string) phrase.Text {
	lower := strings.ToLower(name) // calendar fields are capitalised in the log
	return firstKnown(name, fieldNames[lower], "trace.field."+lower, "setup.field."+lower)
}

func ruleText(name string) phrase.Text { return firstKnown(name, "setup.field."+"rule_"+name) }

// firstKnown returns the text of the first key that the catalogue has, or else name itself. The log
// may have words from any release, so the catalogue is their dictionary. Only the wording depends on it.
func firstKnown(name string, keys ...string) phrase.Text {
	if i := slices.IndexFunc(keys, i18n.Has); i >= 0 {
		return phrase.T(keys[i])
	}
	return phrase.Literal(name)
}
