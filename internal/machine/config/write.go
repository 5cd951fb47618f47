package config

import (
	"bytes"
	"strconv"

	"go.yaml.in/yaml/v3"

	"okienko/office/plan"
)

// This file and the other write_*.go files turn a plan into an office file. By convention, a
// function named xNode returns nil if it has nothing to write, and its key is then omitted.

// FormatOffice returns the office file for a plan, in the order of docs/reference/office-file.md, with a
// comment on each section and with defaults omitted. ReadOffice returns the same plan from it,
// except that rules at their default values are left unset.
func FormatOffice(p plan.Plan) []byte {
	p = plainNames(&p)

	file := newMapping()
	file.head = "The office file. docs/reference/office-file.md explains every key.\nA change takes effect when the revision is higher."
	file.put("revision", numberNode(p.Revision))
	file.put("name", namesNode(p.Name))
	file.put("language", textNode(p.Language))
	if p.Zone != defaultZone || p.Language != "" { // parseOffice demands a zone beside a language
		file.put("zone", textNode(p.Zone))
	}
	file.put("status_address", textNode(p.StatusAddress))
	file.put("front_office", textNode(string(p.FrontOffice)))

	if p.Hours.Holidays.Own {
		file.putCommented("hours", "A day that is not here is closed.", hoursNode(p.Hours))
		file.putCommented("holidays", "In place of Poland's public holidays.", holidaysNode(p.Hours.Holidays))
	} else {
		file.putCommented("hours", "A day that is not here is closed. Polish public holidays are known.", hoursNode(p.Hours))
	}

	file.putCommented("sites", "The buildings.", sitesNode(&p))
	file.putCommented("departments", "Who serves.", departmentsNode(&p))
	file.putCommented("series", "The letters on the tickets, with their numbers.", seriesNode(p.Series))
	file.putCommented("services", "What residents come for.", servicesNode(&p))
	file.putCommented("halls", "Where people wait and see the calls.", hallsNode(&p))
	file.putCommented("desks", "A desk serves all of its department, and calls into all halls of its building, unless it says otherwise.", desksNode(&p))
	file.putCommented("kiosks", "Where tickets are given.", kiosksNode(&p))
	file.putCommented("units", "Institutions with information screens and editors of their own.", unitsNode(p.Units))
	file.putCommented("pronunciations", "Names that the voice reads wrongly, spelled as they sound.", listNode(p.Pronunciations, pronunciationNode))
	file.putCommented("menu", "The tiles of the kiosk: at most seven on a page.", menuNode(p.Menu))

	file.putCommented("appointments", "What can be booked, when, and at which desks.", offersNode(&p))
	file.putCommented("absences", "Days on which nobody is expected at a desk.", absencesNode(&p))
	file.putCommented("calendar", "Days off, other hours and the like. A new entry needs no id and no version.", calendarNode(&p))
	// A version without a calendar would tell another office that loads this file that its own entries were deleted.
	if len(p.Calendar) > 0 {
		file.putCommented("calendar_version", "Leave this as it is: it tells which entries were made after this file.", numberNode(p.CalendarVersion))
	}

	file.putCommented("priority", "Who is served first, as residents read it.", namesNode(p.Priority))
	file.putCommented("rules", "Only what is not usual.", rulesNode(&p))
	file.putCommented("park_reasons", "Why somebody is put aside.", parkReasonsNode(p.ParkReasons))
	file.putCommented("break_reasons", "Why a desk calls nobody for a while.", breakReasonsNode(p.BreakReasons))
	file.putCommented("roles", "Rights under a name, besides the roles that every office has.", rolesNode(p.Roles))
	file.putCommented("people", "Who works here. PINs are never written down.", peopleNode(p.People))
	file.putCommented("privacy", "The office's part of the privacy notice on the web pages.", privacyNode(p.Privacy))
	file.putCommented("colour", "The town's colour. Shades are derived from it.", idNode(p.Colour))
	file.putCommented("crest", "A small PNG in base64. The manager's window makes it from any picture.", crestNode(p.Crest))

	return file.encode()
}

// encode returns the file's text, with a blank line above each section.
func (b *mappingBuilder) encode() []byte {
	var out bytes.Buffer
	e := yaml.NewEncoder(&out)
	e.SetIndent(2)
	document := yaml.Node{Kind: yaml.DocumentNode, Content: []*yaml.Node{b.node}, HeadComment: comment(b.head)}
	_ = e.Encode(&document) // plain nodes into memory: it cannot fail
	_ = e.Close()
	return spaceSections(out.Bytes())
}

// spaceSections inserts a blank line above each unindented comment.
func spaceSections(text []byte) []byte {
	var out bytes.Buffer
	followsCommentOrBlank := true
	for line := range bytes.Lines(text) {
		isComment := line[0] == '#'
		if isComment && !followsCommentOrBlank {
			out.WriteByte('\n')
		}
		out.Write(line)
		followsCommentOrBlank = isComment || len(bytes.TrimSpace(line)) == 0
	}
	return out.Bytes()
}

// rulesNode omits default values and writes plan.None as a word. If the plan offers appointments, the weight of booked tickets
// is always written, because a missing one would be read as plan.FairWeightBooked.
func rulesNode(p *plan.Plan) *yaml.Node {
	r := p.Rules
	r.WeightBooked = r.Filled().WeightBooked
	if len(p.Appointments) == 0 && r.WeightBooked == (plan.Rules{}).Filled().WeightBooked {
		r.WeightBooked = 0 // zero is not written
	}
	return mappingOf(ruleKeys(&r)).nodeOrNil()
}

// menuNode lists services by their ids, and groups with their pages.
func menuNode(items []plan.MenuItem) *yaml.Node {
	n := listNode(items, func(item plan.MenuItem) *yaml.Node {
		if item.Service != "" {
			return textNode(string(item.Service))
		}
		b := newMapping()
		b.put("name", namesNode(item.Name))
		b.put("pictogram", textNode(item.Pictogram))
		b.put("entries", menuNode(item.Items))
		return b.node
	})
	if n != nil && isFlat(n) && width(n) <= maxLineWidth {
		n.Style = yaml.FlowStyle
	}
	return n
}

// isFlat reports whether a list holds only scalars.
func isFlat(n *yaml.Node) bool {
	for _, c := range n.Content {
		if c.Kind != yaml.ScalarNode {
			return false
		}
	}
	return true
}

func seriesNode(all []plan.Series) *yaml.Node {
	b := newMapping()
	for _, s := range all {
		b.put(s.Letters, textNode(strconv.Itoa(s.First)+"-"+strconv.Itoa(s.Last)))
	}
	return b.nodeOrNil()
}

func parkReasonsNode(all []plan.Reason) *yaml.Node {
	b := newMapping()
	for _, r := range all {
		b.put(string(r.ID), mappingOf(parkReasonKeys(&r)).oneLineIfFits())
	}
	return b.nodeOrNil()
}

func breakReasonsNode(all []plan.BreakReason) *yaml.Node {
	b := newMapping()
	for _, r := range all {
		b.put(string(r.ID), mappingOf(breakReasonKeys(&r)).oneLineIfFits())
	}
	return b.nodeOrNil()
}

func rolesNode(all []plan.Role) *yaml.Node {
	b := newMapping()
	for _, r := range all {
		b.put(string(r.ID), mappingOf(roleKeys(&r)).node)
	}
	return b.nodeOrNil()
}

func peopleNode(all []plan.Person) *yaml.Node {
	b := newMapping()
	for _, p := range all {
		b.put(string(p.ID), mappingOf(personKeys(&p)).node)
	}
	return b.nodeOrNil()
}

func grantNode(g plan.Grant) *yaml.Node {
	return mappingOf(grantKeys(&g)).oneLineIfFits()
}

func weightsNode(all []plan.Weight) *yaml.Node {
	b := newMapping()
	for _, w := range all {
		b.put(string(w.Service), numberNode(w.Percent))
	}
	return b.oneLineOrNil()
}
