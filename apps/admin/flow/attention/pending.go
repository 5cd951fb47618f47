package attention

import (
	"cmp"
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/builder"
	"okienko/office"
	"okienko/office/machines"
)

// The sections report all their warnings, and this file decides which of them are listed, and in
// what order. A warning can be dismissed in two ways, both of which the office stores as
// acknowledged notices:
//
//   - A warning with a Notice is acknowledged, and is then left out.
//   - A warning with Risks is accepted by acknowledging all of them. It then stays at the end of the
//     list, as a mere notice.

// Pending returns one warning for each cause, the most severe first.
func (m Model) Pending(all []section.Warning) (pending []section.Warning) {
	ranked := builder.Map(all, m.withAcceptance)
	slices.SortStableFunc(ranked, func(a, b section.Warning) int { return cmp.Compare(rank(b), rank(a)) })

	// An acknowledged warning also hides the lesser ones with its cause.
	hasCause := map[string]bool{}
	for _, w := range ranked {
		isAcknowledged := w.Notice.Kind != "" && slices.Contains(m.acknowledged, w.Notice)
		if !hasCause[w.Cause] && !isAcknowledged {
			pending = append(pending, w)
		}
		hasCause[w.Cause] = true
	}
	return pending
}

// withAcceptance returns a warning as a mere notice if the office has accepted all its risks.
func (m Model) withAcceptance(w section.Warning) section.Warning {
	if w.Risks != nil && m.commandsToAccept(w) == nil {
		w.IsAccepted = true
		w.Severity = section.Notice
	}
	return w
}

// commandsToAccept returns the commands that acknowledge a warning's remaining risks, or nil if
// none remains.
func (m Model) commandsToAccept(w section.Warning) (all []office.Command) {
	for _, n := range w.Risks {
		if !slices.Contains(m.acknowledged, n) {
			all = append(all, machines.AcknowledgeNotice{Notice: n})
		}
	}
	return all
}

// rank is higher for a more severe warning. Within one severity, a long-term warning ranks below
// the others, so each severity takes two numbers.
func rank(w section.Warning) int {
	switch {
	case w.IsAccepted:
		return -1
	case w.IsLongTerm:
		return 2 * int(w.Severity)
	}
	return 2*int(w.Severity) + 1
}

// Headline returns the warning that the status line shows: the first that is not long-term, or else
// the first of all. The list must not be empty.
func Headline(pending []section.Warning) section.Warning {
	for _, w := range pending {
		if !w.IsLongTerm {
			return w
		}
	}
	return pending[0]
}
