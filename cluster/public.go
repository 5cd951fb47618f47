package cluster

import (
	"context"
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
}

// Public is the public view of the office. On the wire it lacks the parts that the asker has.
type Public struct {
	Version PublicVersion `json:"version"`
	At      queue.Moment  `json:"at"` // when the member answered, by the office's clock
	Setup   *public.Setup `json:"setup,omitempty"`
	Live    *public.Live  `json:"live,omitempty"`
}

// Public returns the public view as soon as it differs from known, which may be zero, or after
// PublicPoll. Unchanged parts are shared with known.
func (c *Client) Public(ctx context.Context, known Public) (Public, error) {
	var told Public
	if err := c.Ask(ctx, AboutPublic, known.Version, &told); err != nil {
		return known, err
	}
	if told.Setup == nil {
		told.Setup = known.Setup
	}
	if told.Live == nil {
		told.Live = known.Live
	}
	return told, nil
}
