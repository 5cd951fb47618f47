package cluster

import (
	"context"

	"okienko/office/public"
)

// AboutPublic is the question for what anybody may know of the office.
const AboutPublic = "public"

// Public returns what anybody may know of the office.
func (c *Client) Public(ctx context.Context) (o public.Office, err error) {
	err = c.Ask(ctx, AboutPublic, nil, &o)
	return o, err
}
