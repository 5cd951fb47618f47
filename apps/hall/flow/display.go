package flow

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"okienko/apps/hall/flow/player"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Display is the whole program: the queue's board, and the player of content and alerts. Calls pause
// the player, and the player decides how much room the board has.
type Display struct {
	Queue  Model
	Player player.Model

	hasQueue  bool               // false on a screen that shows only content
	calling   player.CallChanged // what the player was last told about the calls
	wideUntil queue.Moment       // until then the board has half of the screen; see wideDuration
}

// DisplayConfigured reconfigures a display. A display with neither a hall nor a desk has no queue.
type DisplayConfigured struct {
	BoardConfigured
	Unit    plan.UnitID
	Content signage.Layout
}

// HasQueue reports whether the display shows calls.
func (i DisplayConfigured) HasQueue() bool { return i.Hall != "" || i.Layout == OverDesk }

// UpdateDisplay is like [Update] for the whole display. It also accepts [DisplayConfigured] and the
// player's messages, and also returns the player's intents.
func UpdateDisplay(d Display, msg Msg) (Display, []Intent) {
	toQueue, toPlayer := msg, msg
	switch msg := msg.(type) {
	case DisplayConfigured:
		d.hasQueue = msg.HasQueue()
		toQueue = msg.BoardConfigured
		toPlayer = player.ScreenConfigured{
			InstallerSettings: player.InstallerSettings{Unit: msg.Unit, Layout: msg.Content, Distance: msg.Distance},
			Diagonal:          int(math.Round(msg.Diagonal * mmPerInch)),
			Queue:             d.hasQueue,
			Silent:            msg.Layout == OverDesk,
		}
	case Resized:
		toPlayer = player.Resized{Width: int(msg.Width), Height: int(msg.Height)}
	case feed.Update:
		if !d.hasQueue {
			toQueue = nil // Update ignores a nil message, so the board stays without state
		}
	}

	var intents []Intent
	d.Queue, intents = Update(d.Queue, toQueue)
	d, intents = d.updatePlayer(toPlayer, intents)

	// The board's legible size follows the player's reading distance, which the office can set.
	d.Queue.config.Distance = cmp.Or(float64(d.Player.Distance()), d.Queue.config.Distance)

	// The player learns what the board is calling, and how much of the screen it needs.
	usual, wide := d.Player.BoardZones()
	rows := d.rowsBesideContent()
	if d.Queue.overflows(rows, zoneOf(usual)) {
		d.wideUntil = d.Queue.now.Add(wideDuration)
	}
	isWide := d.Queue.now < d.wideUntil
	zone := zoneOf(usual)
	if isWide {
		zone = zoneOf(wide)
	}

	isAnnouncing := d.Queue.hasAnnouncement()
	zoneIsTooSmall := isAnnouncing && !d.Queue.isLegibleIn(zone)
	calling := player.CallChanged{
		On:        isAnnouncing,
		NeedsHalf: isWide,
		NeedsRoom: zoneIsTooSmall || d.Queue.callsDisplace(rows, zone) || d.repeatsWeek(),
		Awaited:   d.Queue.awaitedText(),
	}
	if calling != d.calling {
		d.calling = calling
		d, intents = d.updatePlayer(calling, intents)
	}

	// The board learns what the player has decided.
	frame := d.Player.Frame()
	d.Queue.config.Zoned = frame.Board == player.InZone
	d.Queue.halted = frame.StopsCalls
	d.Queue.covered = frame.Reason == signage.Emergency
	return d, intents
}

// repeatsWeek reports whether the same opening hours would be shown twice: on the board of a closed hall, and in the picture
// that the player shows when it has no items.
func (d Display) repeatsWeek() bool {
	m := d.Queue
	main := d.Player.Frame().Main
	if main.Kind != player.IdlePicture || m.config.Layout.ShowsSingleNumber() || m.scene(m.shownCalls()) != Closed {
		return false
	}

	unit := main.Screen.Settings.Unit
	greeting := m.closedGreeting()

	// The two may differ if the screen belongs to a unit, such as a library, with hours of its own.
	// So their usual hours are compared for each day of the week.
	for i := range greeting.Week {
		if date := m.today().AddDays(i); main.On(date).Unit(unit).Usual != m.audience.Opening(date).Usual {
			return false
		}
	}
	return len(greeting.Dropped) == 0 && main.On(m.today()).KeepsHours(unit)
}

// awaitedText returns the unanswered calls as one line, for the band under an alert. With more than
// two calls, the directions are shortened to save space.
func (m Model) awaitedText() string {
	awaited := slices.DeleteFunc(slices.Clone(m.calls), func(c call) bool { return !c.isAwaited(m.now) })
	var all []string
	for _, c := range awaited {
		// Clearing these fields of the copy makes Destination leave out that the desk is elsewhere,
		// and the room unless the desk has it to itself.
		if len(awaited) > 2 {
			c.to.Elsewhere = false
			if !c.to.OwnRoom {
				c.to.Room = ""
			}
		}

		where := queuetext.Destination(c.to, m.config.Lang)
		if c.to.Stay {
			where = phrase.T("hall.fetched_advice")
		}
		all = append(all, c.number+" → "+i18n.Localize(m.config.Lang, where))
	}
	return strings.Join(all, " | ")
}

// updatePlayer applies msg to the player, and appends the player's intents to intents.
func (d Display) updatePlayer(msg Msg, intents []Intent) (Display, []Intent) {
	var more []player.Intent
	d.Player, more = player.Update(d.Player, msg)
	for _, i := range more {
		intents = append(intents, i)
	}
	return d, intents
}

// NextTick returns the delay before the next feed.Tick.
func (d Display) NextTick() time.Duration { return min(d.Queue.NextTick(), d.Player.NextTick()) }
