package config

import (
	"cmp"

	"go.yaml.in/yaml/v3"

	"okienko/office/plan"
)

// parseExceptions parses the exceptions of a service. One without a last day lasts a day.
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
