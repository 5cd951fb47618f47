package cluster

import (
	"cmp"
	"context"
	"slices"
	"time"

	"okienko/office/public"
	"okienko/office/queue"
)

// AboutPublic is the question for what anybody may know of the office.
const AboutPublic = "public"

// PublicPoll is how long a member keeps the question open while nothing changes.
const PublicPoll = 2 * time.Second

// PublicVersion names the parts of the public view by their content, so it holds at any member.
type PublicVersion struct {
	Setup string `json:"setup"`
	Live  string `json:"live"`

	Ended public.Mark `json:"ended,omitzero"`
}

// PublicQuestion asks for the public view.
type PublicQuestion struct {
	PublicVersion
	Apart bool `json:"apart,omitempty"` // the asker takes ended tickets apart from Live; earlier releases do not
}

// Public is the public view of the office. On the wire it lacks the parts that the asker has.
type Public struct {
	Version PublicVersion `json:"version"`
	At      queue.Moment  `json:"at"` // when the member answered, by the office's clock
	Setup   *public.Setup `json:"setup,omitempty"`
	Live    *public.Live  `json:"live,omitempty"`

	// Live as it is sent, in two parts.
	ended []public.Ticket
	rest  *public.Live
}

// Public returns the public view as soon as it differs from known, which may be zero, or after
// PublicPoll. Unchanged parts are shared with known.
func (c *Client) Public(ctx context.Context, known Public) (Public, error) {
	var reply struct {
		Public
		Ended []public.Ticket `json:"ended"` // the last entries of Version.Ended
	}
	if err := c.Ask(ctx, AboutPublic, PublicQuestion{known.Version, true}, &reply); err != nil {
		return known, err
	}
	told := reply.Public
	if told.Setup == nil {
		told.Setup = known.Setup
	}
	told.rest, told.Live, told.ended = cmp.Or(told.Live, known.rest), known.Live, reply.Ended
	if told.Version.Ended.Count > len(reply.Ended) {
		told.ended = known.ended
		if len(reply.Ended) > 0 {
			told.ended = slices.Concat(known.ended, reply.Ended)
		}
	}
	if told.rest != nil && (told.rest != known.rest || told.Version.Ended != known.Version.Ended) {
		whole := told.rest.WithEnded(told.ended)
		told.Live = &whole
	}
	return told, nil
}
