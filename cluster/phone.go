package cluster

import (
	"context"

	"okienko/office/plan"
	"okienko/office/queue"
)

// AboutPhoneCode asks which tickets a resident's phone can take with the code that a display shows.
// It takes a [queue.PhoneCode] and returns a [PhoneOffer].
const AboutPhoneCode = "phone_code"

// PhoneOffer lists the services for which a display's code lets a phone take a ticket, and until when.
type PhoneOffer struct {
	Site plan.SiteID     `json:"site"`
	Ends queue.Moment    `json:"ends"`
	Menu []plan.MenuItem `json:"menu"`
}

// PhoneOffer returns the offer for a code. A code that is not valid is refused as by the command
// [queue.IssueToPhone].
func (c *Client) PhoneOffer(ctx context.Context, code queue.PhoneCode) (offer PhoneOffer, err error) {
	err = c.Ask(ctx, AboutPhoneCode, code, &offer)
	return offer, err
}
