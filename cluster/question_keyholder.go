package cluster

import (
	"context"
	"errors"

	"okienko/internal/sys/sleep"
)

// Some questions carry a resident's contact data or a password. Only a key holder may see them: a
// trusted member, which has the keys of contact data. A member in a public place, such as a kiosk,
// could be tampered with.

// AboutKeyHolders asks a member for the members that hold the keys of contact data.
const AboutKeyHolders = "key_holders"

// AboutCarriedKeys gives a member the keys of contact data that a user account of its own computer
// has from an earlier membership. It takes a slice of vault.Key.
const AboutCarriedKeys = "carried_keys"

// errNoKeyHolder means that a question was not sent, because the member stands in a public place.
var errNoKeyHolder = errors.New("the member holds no keys")

// askKeyHolder is like [Client.Ask], for questions that a member in a public place must never see.
// If the client is connected to such a member, it asks a trusted member instead.
func (c *Client) askKeyHolder(ctx context.Context, topic string, args, result any) error {
	ctx, cancel := withTimeout(ctx, answerTimeout)
	defer cancel()

	const private = true
	for {
		err := c.ask(ctx, topic, args, result, private)
		if errors.Is(err, errNoKeyHolder) {
			err = c.askOtherHolder(ctx, topic, args, result)
		}
		if !errors.Is(err, errNoKeyHolder) {
			return err
		}
		sleep.For(ctx, askRetryPause)
	}
}

// askOtherHolder gets the list of key holders from the connected member, and asks them in turn. It
// returns errNoKeyHolder if none of them answers or refuses.
func (c *Client) askOtherHolder(ctx context.Context, topic string, args, result any) error {
	question, err := questionFrame(topic, c.name, args)
	if err != nil {
		return err
	}

	var holders []Member
	if err := c.Ask(ctx, AboutKeyHolders, nil, &holders); err != nil {
		return err
	}

	for _, m := range holders {
		err := c.askIfTrusted(ctx, m, question, topic, result)
		var refused *RefusedError
		if err == nil || errors.As(err, &refused) {
			return err
		}
	}
	return errNoKeyHolder
}

// askIfTrusted asks a member only if the client's own register trusts it. The list of holders came from a member
// in a public place, and may be false.
func (c *Client) askIfTrusted(ctx context.Context, m Member, question Frame, topic string, result any) error {
	conn, err := Dial(ctx, c.cfg.Identity, m)
	if err != nil {
		return err
	}
	defer conn.Close()

	if !c.routes.trusts(conn.peer) {
		return errNoKeyHolder
	}
	return askOn(ctx, c.cfg.Identity, conn, question, topic, result)
}
