package audittrail

import (
	"strings"

	"okienko/office/queue"
)

// Kind is a category of audit entries, for searching.
type Kind string

// The kinds.
const (
	OfTickets   Kind = "tickets"
	OfDesks     Kind = "desks" // shifts, breaks, calls for help
	OfSignIns   Kind = "sign_ins"
	OfPINs      Kind = "pins"
	OfPlan      Kind = "plan"
	OfDays      Kind = "days"     // opening, closing, hours, stops and messages
	OfComputers Kind = "machines" // computers, printers, certificates, shared secrets
	OfScreens   Kind = "screens"  // content, sources, alerts
	OfLooks     Kind = "looks"    // searches and exports
)

// Kinds returns all kinds in display order.
func Kinds() []Kind {
	return []Kind{OfTickets, OfDesks, OfSignIns, OfPINs, OfPlan, OfDays, OfComputers, OfScreens, OfLooks}
}

// kindsByPath maps the first path element of an entry's About to its kind.
var kindsByPath = map[string]Kind{
	"ticket":  OfTickets,
	"booking": OfTickets,

	"desk": OfDesks,
	"help": OfDesks,

	"pins": OfPINs,

	"plan":     OfPlan,
	"calendar": OfPlan,
	"mail":     OfPlan,

	"day":        OfDays,
	"service":    OfDays,
	"department": OfDays,
	"hall":       OfDays,
	"history":    OfDays,

	"machine":    OfComputers,
	"printer":    OfComputers,
	"speech":     OfComputers,
	"invitation": OfComputers,
	"office":     OfComputers,
	"secret":     OfComputers,

	"item":   OfScreens,
	"screen": OfScreens,
	"source": OfScreens,
	"alert":  OfScreens,
	"unit":   OfScreens,

	"trace":   OfLooks,
	"export":  OfLooks,
	"contact": OfLooks,
}

// KindOf returns the category of an entry. Unknown entries count as OfComputers, so that they can
// still be found.
func KindOf(e queue.Traced) Kind {
	first, rest, _ := strings.Cut(e.About, "/")
	switch {
	case first == "person" && strings.HasSuffix(rest, "/pin"):
		return OfPINs
	case first == "person":
		return OfSignIns
	}

	if k, known := kindsByPath[first]; known {
		return k
	}
	return OfComputers
}
