package config

import (
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"okienko/internal/text/phrase"
	"okienko/office/machines"
)

// AnswerFile holds the input for joining an office, read from a file on machines that are set up
// without a screen.
type AnswerFile struct {
	Invitation string   // the text that the inviting machine shows
	Code       string   // or the short code
	At         []string // host:port of the inviting machine
	SetAside   bool     // quarantine another office's data found on this machine
	Name       string   // this machine's name in a roll-out; if empty, its host name
	Settings   string   // the keys that belong in the machine file, as YAML
}

// ReadAnswerFile reads an answer file. The error, if any, is of the type Mistakes.
func ReadAnswerFile(path string) (AnswerFile, error) {
	text, err := load(path)
	if err != nil {
		return AnswerFile{}, err
	}
	return readAnswers(path, text)
}

func readAnswers(file string, text []byte) (AnswerFile, error) {
	var answers AnswerFile
	r := parseFile(file, text, func(v value) {
		settings := machineSettings(&Machine{})
		v.fields(append([]field{
			readInto("invitation", &answers.Invitation, value.text),
			readInto("code", &answers.Code, value.text),
			readInto("at", &answers.At, parseAddresses),
			readInto("set_aside", &answers.SetAside, value.boolean),
			readInto("name", &answers.Name, parseMachineName),
		}, settings...)...)

		if len(v.mistakes) == 0 {
			answers.Settings = v.yamlOfKeys(settings)
		}
		hasBothOrNeither := (answers.Invitation == "") == (answers.Code == "")
		if hasBothOrNeither && !v.isUnusable("invitation") && !v.isUnusable("code") {
			v.report(v.node, phrase.T("mistake.one_answer"))
		}
	})

	if err := r.mistakes.err(); err != nil {
		return AnswerFile{}, err
	}
	return answers, nil
}

// FormatAnswerFile returns the text of an answer file that Management saves. It contains only the
// invitation, the name, the addresses and the settings.
func FormatAnswerFile(a AnswerFile) string {
	text := "invitation: " + strconv.Quote(a.Invitation) + "\n"
	if a.Name != "" {
		text += "name: " + strconv.Quote(a.Name) + "\n"
	}
	if len(a.At) > 0 {
		text += "at:\n"
	}
	for _, address := range a.At {
		text += "  - " + strconv.Quote(address) + "\n"
	}
	return text + a.Settings
}

// yamlOfKeys returns the given keys of a mapping as YAML.
func (v value) yamlOfKeys(keys []field) string {
	var text strings.Builder
	for key, val := range v.pairs() {
		if findParser(keys, key.Value) != nil {
			bareKey := &yaml.Node{Kind: yaml.ScalarNode, Value: key.Value} // without its comments
			pair := &yaml.Node{Kind: yaml.MappingNode, Content: []*yaml.Node{bareKey, val}}
			encoded, _ := yaml.Marshal(pair) // cannot fail: it was just parsed
			text.Write(encoded)
		}
	}
	return text.String()
}

// parseMachineName parses a machine's name, with the limit of the office's rules.
func parseMachineName(v value) string {
	name := v.text()
	if len(name) > machines.MaxName {
		v.reportInvalid(phrase.T("computers.too_long"))
	}
	return name
}

// parseAddresses parses a list of "host:port".
func parseAddresses(v value) []string {
	var all []string
	for _, item := range v.items() {
		all = append(all, parseReachableAddress(item))
	}
	return all
}
