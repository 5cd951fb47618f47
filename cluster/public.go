package cluster

import (
	"cmp"
	"context"
	"slices"
	"time"

	"okienko/office/machines"
	"okienko/office/public"
	"okienko/office/queue"
)

// The public view is what anybody may know of the office, such as its services and its queue. The
// web program has no copy of the state, so it long-polls a member for this view. The view has
// several parts, each with a version, and the member sends only the parts that have changed. A part
// that is nil in a reply is therefore unchanged.
//
// The parts are Setup, Live and Notices. Live includes the tickets that have ended. That list only
// grows, so it travels apart from the rest of Live, and the member can send just the new tickets.

// AboutPublic asks for the public view. It takes a [PublicQuestion].
const AboutPublic = "public"

// PublicPoll is how long a member keeps the question open while nothing changes.
const PublicPoll = 2 * time.Second

// PublicVersion identifies each part of the public view by a digest of its content, so it is valid at any member.
type PublicVersion struct {
	Setup string `json:"setup"`
	Live  string `json:"live"`

	Ended public.Mark `json:"ended,omitzero"` // how far the list of ended tickets goes

	Notices string `json:"notices,omitempty"` // empty unless they were asked for, and the member knows them
}

// PublicQuestion asks for the public view. Its PublicVersion names the parts that the asker has.
type PublicQuestion struct {
	PublicVersion

	LastKnown bool `json:"last_known,omitempty"` // answer at once, also without a majority

	WithNotices bool `json:"with_notices,omitempty"` // the asker wants Public.Notices
}

// Public is the public view of the office. On the wire it lacks the parts that the asker has.
type Public struct {
	Version PublicVersion `json:"version"`
	At      queue.Moment  `json:"at"` // when the member answered, by the office's clock
	Setup   *public.Setup `json:"setup,omitempty"`
	Live    *public.Live  `json:"live,omitempty"`

	// Notices are the texts of the information screens at the time At. Only the web program gets
	// them, and it must not store them.
	Notices *public.Notices `json:"notices,omitempty"`

	Lapsed   bool         `json:"lapsed,omitempty"`   // booking.ReportPages is due
	Reopened queue.Moment `json:"reopened,omitempty"` // when a manager last opened on-line booking again

	parts *liveParts // a pointer, so that Public stays comparable
}

// liveParts is Public.Live as it is sent: the ended tickets, which are only appended to, and everything else.
type liveParts struct {
	ended []public.Ticket
	rest  *public.Live
}

// Public returns the public view as soon as it differs from known, which may be zero, or after
// PublicPoll. Unchanged parts are shared with known.
func (c *Client) Public(ctx context.Context, known Public) (Public, error) {
	return c.public(ctx, known, false /* lastKnown */)
}

// LastKnownPublic is like Public, but returns at once, and also accepts an answer from a member whose state may be
// out of date. At is then the time of its last command.
func (c *Client) LastKnownPublic(ctx context.Context, known Public) (Public, error) {
	return c.public(ctx, known, true /* lastKnown */)
}

// public asks for the parts of the view that differ from known, and completes them from known.
func (c *Client) public(ctx context.Context, known Public, lastKnown bool) (Public, error) {
	var reply struct {
		Public
		Ended []public.Ticket `json:"ended"` // the ended tickets, or only the new ones
	}

	version, knownParts := known.Version, known.parts
	if knownParts == nil {
		// known is zero, or the caller built it. Its live part cannot be extended, so ask for it whole.
		version = PublicVersion{Setup: version.Setup}
		knownParts = &liveParts{}
	}

	question := PublicQuestion{PublicVersion: version, LastKnown: lastKnown}
	question.WithNotices = c.cfg.Identity.Self().Role == machines.Web
	if err := c.Ask(ctx, AboutPublic, question, &reply); err != nil {
		return known, err
	}

	result := reply.Public
	result.Setup = cmp.Or(result.Setup, known.Setup)
	if result.Version.Notices != "" {
		// Reuse the known notices only if the member sends their version. A member of an earlier
		// release does not, and would never say that a notice was taken down.
		result.Notices = cmp.Or(result.Notices, known.Notices)
	}

	isLiveUnchanged := result.Live == nil && result.Version.Ended == version.Ended
	if isLiveUnchanged {
		result.Live = known.Live
		result.parts = knownParts
		return result, nil
	}

	// Put the live part together again. If the reply has fewer ended tickets than its version
	// counts, they continue the known list.
	result.parts = &liveParts{ended: reply.Ended, rest: cmp.Or(result.Live, knownParts.rest)}
	if result.Version.Ended.Count > len(reply.Ended) {
		result.parts.ended = slices.Concat(knownParts.ended, reply.Ended)
	}
	if rest := result.parts.rest; rest != nil {
		whole := rest.WithEnded(result.parts.ended)
		result.Live = &whole
	}
	return result, nil
}
