package docs

import (
	"regexp"
	"strings"
	"testing"
)

var (
	directModule = regexp.MustCompile(`(?m)^(?:require |\t)(\S+) v\S+$`) // an indirect one ends with a comment
	moduleRow    = regexp.MustCompile(`(?m)^\| (\w[\w-]*\.[^|]+) \| \w.* \|$`)
)

func TestEveryDirectModuleHasItsReason(t *testing.T) {
	listed := make(map[string]bool)
	for _, row := range moduleRow.FindAllStringSubmatch(text(t, "developers/dependencies.md"), -1) {
		for module := range strings.SplitSeq(row[1], ", ") {
			listed[module] = true
		}
	}
	for _, required := range directModule.FindAllStringSubmatch(text(t, "../go.mod"), -1) {
		if !listed[required[1]] {
			t.Errorf("dependencies.md does not say why %s is needed", required[1])
		}
		delete(listed, required[1])
	}
	for module := range listed {
		t.Errorf("dependencies.md lists %s, which go.mod does not require directly", module)
	}
}
