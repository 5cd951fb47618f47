package source

import (
	"errors"
	"regexp"
	"strings"

	"okienko/internal/text/textfile"
)

// component is a block of an iCalendar file, such as an event, with its properties by name.
type component map[string][]icalProperty

// icalProperty is a value with those of its parameters that matter.
type icalProperty struct {
	value, zone       string // zone is the parameter TZID
	isDate, andFuture bool   // VALUE=DATE and RANGE=THISANDFUTURE
}

func (c component) first(name string) icalProperty {
	if len(c[name]) == 0 {
		return icalProperty{}
	}
	return c[name][0]
}

func (c component) has(name string) bool { return c.first(name).value != "" }

func (c component) is(name, value string) bool {
	return strings.EqualFold(c.first(name).value, value)
}

var unescape = strings.NewReplacer(`\n`, " ", `\N`, " ", `\,`, ",", `\;`, ";", `\\`, `\`)

func (c component) text(name string) string { return unescape.Replace(c.first(name).value) }

// calendarFile holds the parts of an iCalendar file that are used.
type calendarFile struct {
	events []component
	zones  map[string]zoneOffsets // by zoneKey
}

// unfold joins the lines that the format has folded: a continuation begins with a space or a tab.
var unfold = strings.NewReplacer("\r\n ", "", "\r\n\t", "", "\n ", "", "\n\t", "", "\r ", "", "\r\t", "")

// unfolded joins the folded lines of a calendar before it is decoded, since a fold may split the
// bytes of a letter.
func (d document) unfolded() document {
	d.body = []byte(unfold.Replace(string(d.body)))
	return d
}

// DecodeCalendar converts an iCalendar file to UTF-8. chosen is the encoding that the user has
// chosen, or "". If she has to choose one, the error is a [textfile.AmbiguousError].
func DecodeCalendar(file []byte, chosen string) ([]byte, error) {
	text, err := textfile.Read(document{body: file}.unfolded().body, chosen)
	return []byte(text), err
}

// parseCalendar splits a file into its events and time zones. It uses no library, because those
// reject a whole file for one line that Exchange or a web site's plug-in wrote wrongly.
func parseCalendar(text string) (calendarFile, error) {
	text = unfold.Replace(text) // the folds of UTF-16 show only after decoding
	if !strings.HasPrefix(strings.ToUpper(text[:min(len(text), 20)]), "BEGIN:VCALENDAR") {
		return calendarFile{}, errors.New("this is not an iCalendar file: it does not begin with BEGIN:VCALENDAR")
	}

	file := calendarFile{zones: make(map[string]zoneOffsets)}
	var open []string // the names of the components that have begun and not ended
	var zone string   // the key of the time zone that is being defined
	var cancels bool  // the calendar is a message that cancels its events

	for line := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == '\n' || r == '\r' }) {
		name, p := parseProperty(strings.TrimSpace(line))
		inside := open[max(0, len(open)-1):] // the innermost component, if there is one
		switch {
		case name == "BEGIN":
			open = append(open, strings.ToUpper(p.value))
			if open[len(open)-1] == "VEVENT" {
				file.events = append(file.events, component{})
			}
		case len(inside) == 0: // a line outside all components is ignored
		case name == "END":
			open = open[:len(open)-1]
			if inside[0] == "VEVENT" && cancels {
				file.events[len(file.events)-1]["STATUS"] = []icalProperty{{value: "CANCELLED"}}
			}
			cancels = cancels && len(open) > 0 // a file may hold several calendars, each with its own METHOD
		case inside[0] == "VEVENT":
			event := file.events[len(file.events)-1]
			event[name] = append(event[name], p)
		case name == "METHOD":
			cancels = strings.EqualFold(p.value, "CANCEL")
		case name == "TZID":
			zone = zoneKey(p.value)
		case name == "TZOFFSETTO":
			file.zones[zone] = file.zones[zone].with(inside[0], p.value)
		}
	}

	if len(open) > 0 {
		return calendarFile{}, errors.New("the calendar is cut short: it does not end with END:VCALENDAR")
	}
	return file, nil
}

// zoneAndTime matches the times that some servers write with the value inside the zone's quotes, or
// without quotes around a zone that contains a colon:
//
//	DTSTART;TZID="Europe/Warsaw:20260314T180000"
//	DTSTART;TZID=(UTC+01:00) Warsaw:20260314T180000
var zoneAndTime = regexp.MustCompile(`^([A-Z-]+);TZID="?([^";]*):(\d{8}T\d{6})"?$`)

// parseProperty parses a line of the form NAME;PARAMETER=x;PARAMETER="y":value.
func parseProperty(line string) (name string, p icalProperty) {
	if part := zoneAndTime.FindStringSubmatch(line); part != nil {
		return part[1], icalProperty{zone: part[2], value: part[3]}
	}

	quoted := false
	start := 0 // where the current name or parameter begins
	for i, r := range line {
		if r == '"' {
			quoted = !quoted
		}
		if quoted || r != ';' && r != ':' {
			continue
		}

		switch key, value, _ := strings.Cut(line[start:i], "="); {
		case start == 0:
			name = strings.ToUpper(key)
		case strings.EqualFold(key, "TZID"):
			p.zone = strings.Trim(value, `"`)
		case strings.EqualFold(line[start:i], "VALUE=DATE"):
			p.isDate = true
		case strings.EqualFold(line[start:i], "RANGE=THISANDFUTURE"):
			p.andFuture = true
		}
		start = i + 1
		if r == ':' {
			p.value = strings.TrimSpace(line[start:])
			break
		}
	}
	return name, p
}
