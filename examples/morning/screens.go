package main

import (
	"context"
	"slices"
	"time"

	"okienko/examples/lesznowola/screens"
	"okienko/examples/morning/internal/panel"
	"okienko/internal/signage/slide"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/signage"
	"okienko/test/kit/lab"
)

// This file publishes the example's content on the hall's display, and has the headless scenes that
// take pictures of single slides.

// ownUnit is the office itself. A unit is an institution with its own screens and content, such as
// a culture centre. The notices of the visitor, who tries the example, belong to ownUnit, so the
// hall's display must belong to it too.
const ownUnit plan.UnitID = ""

// publishContent publishes the week's content, and shows it beside the queue on the hall's display.
func (e *example) publishContent(ctx context.Context) error {
	hall := signage.ScreenID(e.Hall.ID)
	if err := e.Observer.Until(ctx, "the display to report its size", func(s *office.State) bool {
		_, reported := s.Signage.Screen(hall)
		return reported
	}); err != nil {
		return err
	}

	put := func(data []byte) (file signage.File, err error) {
		err = untilAnswered(ctx, func() (err error) {
			file, err = e.Observer.Client().PutFile(ctx, data)
			return err
		})
		return file, err
	}
	week := screens.Week{Now: e.Observer.Now().Time().In(e.town.Zone), Hall: hall, Put: put}
	commands, err := contentCommands(week, e.lang)
	if err != nil {
		return err
	}
	for _, c := range commands {
		if err := e.Observer.Do(ctx, c); err != nil {
			return err
		}
	}

	return e.Observer.Do(ctx, signage.SetScreen{Screen: hall, Settings: e.screenSettings(ownUnit, signage.Beside)})
}

// showFirstNotice brings the hall's window forward when the visitor first publishes. The display shows a new notice at once,
// and the visitor would miss it while Management's window covers the hall.
func (d *desktop) showFirstNotice(ctx context.Context) error {
	if err := d.Observer.Until(ctx, "the visitor's notice", func(s *office.State) bool {
		return slices.ContainsFunc(s.Signage.Items, isVisitorsNotice)
	}); err != nil {
		return err
	}

	select {
	case d.guide.moves <- panel.Hall:
	case <-ctx.Done():
	}
	return nil
}

func (e *example) screenSettings(unit plan.UnitID, layout signage.Layout) signage.Settings {
	return signage.Settings{Unit: unit, Layout: layout, Variants: []signage.Variant{signage.Variant(e.lang)}}
}

// publishWeek publishes the content that showScreens takes pictures of.
func (m *morning) publishWeek(ctx context.Context) error {
	if err := m.publishContent(ctx); err != nil {
		return err
	}
	return m.takeOutageOffScreens(ctx)
}

// takeOutageOffScreens leaves the notice about the water outage only on the web. captureSlide hides
// other items by giving one item a higher priority, but no priority hides an outage, so it would
// appear in the pictures of other slides.
func (m *morning) takeOutageOffScreens(ctx context.Context) error {
	_, item, err := m.awaitPublished(ctx, outage)
	if err != nil {
		return err
	}

	edition := *item.Live
	edition.Audience = signage.Audience{Web: edition.Audience.Web}
	return m.Observer.Do(ctx, signage.SaveItem{Ref: item.Ref(), Edition: edition, Phase: signage.Published})
}

// awaitPublished waits for an item, since a command is answered before the observer's state shows it.
func (m *morning) awaitPublished(ctx context.Context, id signage.ItemID) (state *office.State, item signage.Item, err error) {
	err = m.Observer.Until(ctx, string(id)+" to be published", func(s *office.State) bool {
		state = s
		item, _ = s.Signage.Item(id)
		return item.Live != nil
	})
	return state, item, err
}

// showScreens shows a slide beside the queue, and then lets the hall's display stand in for a screen of each unit.
func (m *morning) showScreens(ctx context.Context) error {
	if err := m.captureSlide(ctx, "hall-beside", signage.Beside, screens.TownHall, "picnic"); err != nil {
		return err
	}

	for _, screen := range []struct {
		unit plan.UnitID
		item signage.ItemID
	}{
		{screens.TownHall, "waste"},
		{screens.SocialCare, "seniors"},
		{screens.SportsCentre, "swimming"},
		{screens.CultureCentre, "concert"},
	} {
		if err := m.captureSlide(ctx, "screen-"+string(screen.unit), signage.ContentAlone, screen.unit, screen.item); err != nil {
			return err
		}
	}
	return nil
}

// captureSlide makes the hall's display a screen of unit that shows only the item id, and saves its
// picture under name. The slide stays up, so that even a slow machine does not miss it.
func (m *morning) captureSlide(ctx context.Context, name string, layout signage.Layout, unit plan.UnitID, id signage.ItemID) error {
	state, item, err := m.awaitPublished(ctx, id)
	if err != nil {
		return err
	}

	// A screen shows only its items of the highest priority, so raising this item's priority hides
	// the others. The item is also limited to screens with the tag name. The next call gives the
	// display another tag, which keeps this item out of the later pictures.
	edition := *item.Live
	edition.Priority = 1
	edition.Audience = signage.Audience{Everywhere: true, Tags: []string{name}, Web: edition.Audience.Web}
	settings := m.screenSettings(unit, layout)
	settings.Tags = []string{name}
	settings.Still = true
	for _, c := range []office.Command{
		signage.SaveItem{Ref: item.Ref(), Edition: edition, Phase: signage.Published},
		signage.SetScreen{Screen: signage.ScreenID(m.Hall.ID), Settings: settings},
	} {
		if err := m.Observer.Do(ctx, c); err != nil {
			return err
		}
	}

	if err := m.awaitSlide(ctx, name, edition); err != nil {
		return err
	}

	screen, _ := state.Signage.Screen(signage.ScreenID(m.Hall.ID))
	screen.Settings = settings
	params := slide.Params{Days: plan.Days{Plan: &state.Queue.Plan}, Screen: screen, Zone: time.UTC, Now: m.Observer.Now()}
	if err := m.waitPainted(ctx, name, edition.Content.Style, params); err != nil {
		return err
	}
	return m.hall.WaitStable(ctx, name)
}

// awaitSlide waits until the hall's display shows an edition. The display reports that only every few
// seconds, so the wait ends sooner if the title can be read on the screen.
func (m *morning) awaitSlide(ctx context.Context, name string, edition signage.Edition) error {
	waiting, stop := context.WithCancel(ctx)
	defer stop()

	reported := make(chan error, 1)
	go func() {
		reported <- m.UntilShowing(waiting, edition.Label())
		stop()
	}()

	title := edition.Content.Title.Own(signage.Variant(m.lang))
	if m.hall.WaitForText(waiting, name, title) == nil {
		return nil
	}
	return <-reported
}

// waitPainted waits until the display has painted a slide, which may happen after it reports showing it. It compares one
// pixel of the footer with that of an empty slide of the same unit and style.
func (m *morning) waitPainted(ctx context.Context, name string, style signage.Style, params slide.Params) error {
	const inset = 20 // the pixel's distance from the slide's right and bottom edges
	empty := signage.Slide{
		Edition: signage.EditionID{Unit: params.Screen.Settings.Unit},
		Content: signage.Content{Style: style},
	}
	blank, err := slide.Draw(empty, params)
	if err != nil {
		return err
	}

	y := blank.Rect.Dy() - inset
	return lab.Until(ctx, name+" to be painted", func() bool {
		picture, err := m.hall.Screenshot(ctx, name)
		// The slide is at the display's right edge, and the queue to its left varies in width.
		return err == nil && picture.RGBAAt(m.hall.Width-inset, y) == blank.RGBAAt(blank.Rect.Dx()-inset, y)
	})
}
