package lab

import (
	"context"
	"errors"
	"fmt"
	"time"

	"okienko/apps/kiosk/flow"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Resident simulates a kiosk user. It finds controls by running its own copy of the kiosk's flow,
// a pure function of the office's state.
type Resident struct {
	office *Office
	kiosk  *Display
}

// Resident returns a simulated user of the kiosk.
func (o *Office) Resident(kiosk *Display) *Resident { return &Resident{o, kiosk} }

// startModel returns a kiosk model on its start screen for the current state.
func (r *Resident) startModel(ctx context.Context) (flow.Model, error) {
	state, err := r.office.Observer.State(ctx)
	if err != nil {
		return flow.Model{}, err
	}

	// The start screen has lines about today and the next days, so the date must be the kiosk's.
	zone, err := time.LoadLocation(state.Queue.Plan.Zone)
	if err != nil {
		return flow.Model{}, err
	}

	// The sizes must match the kiosk's machine file, which Lab.Office writes.
	cfg := flow.Config{
		Kiosk:        "entrance",
		W:            float32(r.kiosk.Width),
		H:            float32(r.kiosk.Height),
		DiagonalInch: 21.5,
		MountMM:      800,
		DistanceMM:   600,
		Zone:         zone,
	}
	for _, l := range i18n.LanguagesStartingWith(r.office.lang) {
		cfg.Languages = append(cfg.Languages, flow.Language(l))
	}

	model, _ := flow.Update(flow.New(cfg), feed.Contact{Current: true})
	model, _ = flow.Update(model, feed.Update{State: state, Now: r.office.Observer.Now(), Jump: true})
	return model, nil
}

// Choose waits for the start screen and touches the tile of a service. It returns the next screen.
func (r *Resident) Choose(ctx context.Context, id plan.ServiceID) (screen.Screen, error) {
	model, err := r.startModel(ctx)
	if err == nil {
		err = r.kiosk.WaitForText(ctx, "kiosk", i18n.Localize(model.Lang(), model.Screen().Title))
	}
	if err != nil {
		return screen.Screen{}, err
	}

	tile, next, err := r.Route(ctx, id)
	if err != nil {
		return screen.Screen{}, err
	}
	return next, r.open(ctx, tile)
}

// Route returns a service's tile on the start screen and the screen to which it leads, without touching anything.
func (r *Resident) Route(ctx context.Context, id plan.ServiceID) (tile screen.Item, next screen.Screen, err error) {
	model, err := r.startModel(ctx)
	if err == nil {
		tile, err = r.tile(ctx, model.Screen(), id)
	}
	if err != nil {
		return tile, next, err
	}

	model, _ = flow.Update(model, flow.Touched{ID: tile.ID, Now: r.office.Observer.Now()})
	return tile, model.Screen(), nil
}

// open touches a tile until its screen appears. A busy kiosk may receive the previous key and the
// touch together and ignore the touch as a double tap.
func (r *Resident) open(ctx context.Context, tile screen.Item) error {
	contains := func(text, key string) bool { return containsText(text, i18n.Translate(r.office.lang, key, 0, nil)) }
	var failed error
	err := Until(ctx, "the kiosk to offer a ticket for "+tile.Label.Literal, func() bool {
		var onStart, onOffer bool
		_, failed = r.kiosk.MatchesText(ctx, "kiosk", func(text string) bool {
			onStart = contains(text, "kiosk.question")
			onOffer = contains(text, "kiosk.needs") || contains(text, "kiosk.favour")
			return onStart || onOffer
		})

		if onStart {
			failed = r.touch(ctx, tile)
		}
		return onOffer || failed != nil
	})
	return errors.Join(failed, err)
}

// Take walks from the start screen to a ticket: two touches.
func (r *Resident) Take(ctx context.Context, id plan.ServiceID) (queue.Ticket, error) {
	return r.take(ctx, id, r.kiosk.Touch)
}

// TakeTrembling is like Take but double-taps the final button.
func (r *Resident) TakeTrembling(ctx context.Context, id plan.ServiceID) (queue.Ticket, error) {
	return r.take(ctx, id, r.kiosk.TouchTwice)
}

// take chooses a service, presses the button for a ticket with touch, and waits for the office to
// issue the ticket.
func (r *Resident) take(ctx context.Context, id plan.ServiceID, touch func(ctx context.Context, x, y int) error) (queue.Ticket, error) {
	before, err := r.office.Observer.State(ctx)
	if err != nil {
		return queue.Ticket{}, err
	}
	ticketsBefore := len(before.Queue.Tickets)

	offer, err := r.Choose(ctx, id)
	if err != nil {
		return queue.Ticket{}, err
	}

	take, ok := offer.Item("take")
	if !ok {
		return queue.Ticket{}, fmt.Errorf("the screen %s offers no ticket", offer.Name)
	}
	if err := touch(ctx, int(take.Rect.X+take.Rect.W/2), int(take.Rect.Y+take.Rect.H/2)); err != nil {
		return queue.Ticket{}, err
	}

	var ticket queue.Ticket
	err = r.office.Observer.Until(ctx, "the ticket", func(s *office.State) bool {
		if len(s.Queue.Tickets) <= ticketsBefore {
			return false
		}
		ticket = s.Queue.Tickets[ticketsBefore]
		return true
	})
	return ticket, err
}

// Leave presses the kiosk's "done" key until the start screen appears. The kiosk ignores it right
// after issuing a ticket.
func (r *Resident) Leave(ctx context.Context) error {
	var failed error
	err := Until(ctx, "the kiosk's start screen", func() bool {
		failed = r.kiosk.Key(ctx, "Escape")
		if failed != nil {
			return true
		}

		var onStart bool
		onStart, failed = r.kiosk.HasText(ctx, "kiosk", i18n.Translate(r.office.lang, "kiosk.question", 0, nil))
		return onStart || failed != nil
	})
	return errors.Join(failed, err)
}

// tile returns a service's tile on the start screen.
func (r *Resident) tile(ctx context.Context, s screen.Screen, id plan.ServiceID) (screen.Item, error) {
	state, err := r.office.Observer.State(ctx)
	if err != nil {
		return screen.Item{}, err
	}

	service, _ := state.Queue.Plan.Service(id)
	for _, item := range s.Items {
		if item.Role == screen.Tile && item.Label.Literal == service.Name.In(r.office.lang) {
			return item, nil
		}
	}
	return screen.Item{}, fmt.Errorf("the screen %s has no tile for %q", s.Name, id)
}

// touch touches the middle of an item.
func (r *Resident) touch(ctx context.Context, item screen.Item) error {
	return r.kiosk.Touch(ctx, int(item.Rect.X+item.Rect.W/2), int(item.Rect.Y+item.Rect.H/2))
}

// Touch touches items of the start screen in sequence, such as display settings, following the
// layout as it changes.
func (r *Resident) Touch(ctx context.Context, ids ...string) error {
	return r.Repeat(ctx, 0, ids...)
}

// Repeat is like Touch, but assumes that the first done items were touched already.
func (r *Resident) Repeat(ctx context.Context, done int, ids ...string) error {
	model, err := r.startModel(ctx)
	if err != nil {
		return err
	}

	for i, id := range ids {
		item, ok := model.Screen().Item(id)
		if !ok {
			return fmt.Errorf("the screen %s has no item %q", model.Screen().Name, id)
		}
		model, _ = flow.Update(model, flow.Touched{ID: id, Now: r.office.Observer.Now()})
		if i < done {
			continue
		}

		if err := r.touch(ctx, item); err != nil {
			return err
		}
		if err := r.kiosk.WaitStable(ctx, "kiosk"); err != nil {
			return err
		}
	}
	return nil
}
