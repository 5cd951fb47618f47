package staff

import (
	"strconv"
	"strings"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office/people"
	"okienko/office/queue"
)

// From the first PIN on (see package firstpin), Management and residents' data need a PIN. The
// manager can then require PINs for the queue too, at once or from the next day. An office that
// cannot set a first PIN prepares its PINs instead: people get them, but nobody is asked for one
// until they are required.

// maxNames is how many names a sentence lists.
const maxNames = 12

// isPreparing reports whether no window asks for a new PIN yet.
func (m Model) isPreparing() bool { return !m.isProtected() }

// requirePage says whom PINs would stop, and asks from when they are required.
func (pb *pageBuilder) requirePage() {
	pb.page.Title = phrase.T("staff.title_require")
	pb.buttons(pb.homeButton())

	warn := func(id string, text phrase.Text) {
		pb.Add(page.Block{Kind: page.Note, ID: id, Severity: page.Warning, Glyph: "warning", Text: text})
	}
	if !pb.isManagerReady {
		warn("no_manager", refusal.Text(&queue.Refusal{Code: people.NoManagerPIN}))
		return
	}

	pb.Heading(phrase.T("staff.require_lead"))
	pb.Body(phrase.T("staff.require_queue"))
	pb.Body(phrase.T("staff.require_visits"))

	without, unlisted := pb.namesWithoutPIN(), pb.unlistedClerks()
	if len(without) > 0 {
		warn("without", phrase.T("staff.require_without", "Names", joinNames(without)))
	}
	if len(unlisted) > 0 {
		warn("unlisted", phrase.T("staff.require_unlisted", "Names", joinNames(unlisted)))
	}
	if len(without)+len(unlisted) > 0 {
		pb.Body(phrase.T("staff.require_stops"))
	} else {
		pb.Body(phrase.T("staff.require_ready"))
	}

	pb.Body(phrase.T("staff.require_final"))
	pb.buttons(
		builder.Danger(pb.Button("require_now", phrase.T("staff.do_require_now"), func() { pb.send(people.RequirePINs{}) })),
		pb.nextButton("staff.do_require_tomorrow", func() { pb.send(people.RequirePINs{From: pb.tomorrow()}) }),
	)
}

// namesWithoutPIN returns the names of the people who have no PIN. People at a desk come first.
func (m Model) namesWithoutPIN() []string {
	var working, others []string
	for _, p := range m.presentStaff() {
		switch {
		case m.needsPIN(p):
			working = append(working, p.Name)
		case !m.hasPIN(p.ID):
			others = append(others, p.Name)
		}
	}
	return append(working, others...)
}

// unlistedClerks returns the names under which desks are taken although the plan does not list them.
func (m Model) unlistedClerks() (names []string) {
	for _, d := range m.desks {
		if d.person == "" {
			names = append(names, d.clerk)
		}
	}
	return names
}

// joinNames lists up to maxNames names. It counts the rest, as in "(+3)", which reads well before a full stop.
func joinNames(names []string) string {
	if len(names) > maxNames {
		return strings.Join(names[:maxNames], ", ") + " (+" + strconv.Itoa(len(names)-maxNames) + ")"
	}
	return strings.Join(names, ", ")
}

// tomorrow returns the next midnight in the office's zone.
func (m Model) tomorrow() queue.Moment {
	year, month, day := m.now.Time().In(m.zone).Date()
	return queue.At(time.Date(year, month, day+1, 0, 0, 0, 0, m.zone))
}
