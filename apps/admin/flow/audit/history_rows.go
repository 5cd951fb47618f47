package audit

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
	"okienko/internal/ui/page"
	"okienko/office/audittrail"
	"okienko/office/machines"
	"okienko/office/queue"
)

// The audit trail has an entry for each changed value, so one command may leave dozens. This file gathers
// them into acts, one for each command, and puts each act into words once, when the results arrive.

// act is a row of the history: everything that one command has changed.
type act struct {
	first   queue.Traced // the main entry, which gives the action, time, author and location
	changes []change
	row     page.Row
	text    string // all its words, folded for searching
}

// change is an entry in the window's language.
type change struct {
	subject
	from, to string
	isNew    bool // there was no value before
}

// groupByAct gathers the entries that each command has left, in the order in which it wrote them. entries and the
// result have the newest first.
func groupByAct(entries []queue.Traced) (all [][]queue.Traced) {
	for len(entries) > 0 {
		n := 1
		for n < len(entries) && continues(entries[:n], entries[n]) {
			n++
		}
		group := slices.Clone(entries[:n])
		slices.Reverse(group)
		all = append(all, group)
		entries = entries[n:]
	}
	return all
}

// continues reports whether e is of the same command as group. One command changes nothing twice,
// so a second entry about the same thing belongs to another command.
func continues(group []queue.Traced, e queue.Traced) bool {
	first := group[0]
	isSameAuthor := first.Machine == e.Machine && first.Person == e.Person && first.Desk == e.Desk
	if !isSameAuthor || first.What != e.What || first.At != e.At {
		return false
	}
	return !slices.ContainsFunc(group, func(other queue.Traced) bool { return other.About == e.About })
}

// isBookkeeping reports whether an entry only advances a counter, or only follows from the rest of its act.
func isBookkeeping(e queue.Traced) bool {
	switch e.About {
	case "plan/revision", "secret/changes", "office/incarnation":
		return true
	}
	return e.What == (machines.AdmitMachine{}).Kind() && strings.HasPrefix(e.About, "invitation/")
}

// describeActs turns the results into acts. It runs once for each search, and not for each page,
// since there may be a thousand.
func (m *Model) describeActs() {
	m.acts = nil
	m.formerNames = formerNames(m.found.Entries, m.lang)
	for i, entries := range groupByAct(m.found.Entries) {
		a := m.describe(entries)
		a.row.ID = strconv.Itoa(i)
		m.acts = append(m.acts, a)
	}
}

// describe turns the entries of one command into an act: its row, its details, and the text that
// the search looks through.
func (m Model) describe(entries []queue.Traced) act {
	// Bookkeeping is left out, unless the command did nothing else.
	if main := slices.DeleteFunc(slices.Clone(entries), isBookkeeping); len(main) > 0 {
		entries = main
	}

	done, effects := splitEffects(entries)
	what, about := m.headline(done)
	e := done[0]
	a := act{first: e}
	author := page.Cell{Text: m.authorText(e)}
	if e.Person == "" {
		author.Tone = page.Dim
	}

	words := []string{
		m.moment(e.At),
		m.localize(actionText(e)),
		m.localize(what),
		about,
		m.localize(author.Text),
		m.localize(m.locationText(e)),
	}
	for _, e := range slices.Concat(done, effects) {
		c := change{
			subject: m.subjectOf(e),
			from:    m.localize(m.valueInAct(entries, e, e.From)),
			to:      m.localize(m.valueInAct(entries, e, e.To)),
			isNew:   e.From == "",
		}
		if !slices.Contains(a.changes, c) { // several entries may read alike
			a.changes = append(a.changes, c)
			words = append(words, c.thing, c.field, c.from, c.to)
		}
	}

	a.text = textmatch.Fold(strings.Join(words, " "))
	a.row = page.Row{
		Text:  phrase.Literal(m.moment(e.At)),
		Order: int64(e.At),
		Cells: []page.Cell{{Text: what}, {Text: phrase.Literal(about)}, author},
	}
	return a
}

// maxNamed is how many things a summary names. That is already more than a cell can show.
const maxNamed = 8

// summary names the field that an act changed, or else each thing once.
func summary(changes []subject) string {
	if len(changes) == 1 {
		return changes[0].String()
	}

	var things []string
	for _, c := range changes {
		if slices.Contains(things, c.thing) {
			continue
		}
		if len(things) == maxNamed {
			return strings.Join(things, " · ") + "…"
		}
		things = append(things, c.thing)
	}
	return strings.Join(things, " · ")
}

// shownActs returns the indexes of the acts that have all the typed words.
func (m Model) shownActs() (shown []int) {
	var words []string
	if m.typedTicket() == "" { // a ticket's number has already narrowed the search itself
		words = strings.Fields(textmatch.Fold(m.words))
	}
	for i, a := range m.acts {
		isMissing := func(word string) bool { return !strings.Contains(a.text, word) }
		if !slices.ContainsFunc(words, isMissing) {
			shown = append(shown, i)
		}
	}
	return shown
}

// selected returns the index of the act whose details are shown: the chosen act, or the first row
// if the typed words hide the chosen act.
func (m Model) selected(shown []int) int {
	if len(shown) == 0 || slices.Contains(shown, m.chosen) {
		return m.chosen
	}
	return shown[0]
}

// actionText returns a short description of an entry's action.
func actionText(e queue.Traced) phrase.Text {
	switch {
	case e.What == "sign_in" && e.To != audittrail.SignedIn && e.To != "": // a failed attempt, whose outcome is in To
		return phrase.T("trace.try." + e.To)
	case contactUse(e) != "":
		return phrase.T("trace.contact." + string(contactUse(e)))
	case e.About == audittrail.AboutFlood:
		return phrase.T("trace.booking_reopened")
	}
	return phrase.T("trace.what." + e.What)
}
