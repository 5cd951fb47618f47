package flow

import (
	"math"
	"strings"
	"time"

	"okienko/apps/hall/flow/player"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// Display is the whole program: the queue's board, and the player of content and alerts. Calls pause
// the player, and the player decides how much room the board has.
type Display struct {
	Queue  Model
	Player player.Model

	hasQueue bool
	calling  player.Calling
}

// Installed reconfigures a display. One with neither hall nor desk has no queue.
type Installed struct {
	Placed
	Unit    plan.UnitID
	Content signage.Layout
}

// HasQueue reports whether the display shows calls.
func (i Installed) HasQueue() bool { return i.Hall != "" || i.Layout == OverDesk }

// UpdateDisplay is like Update. It also takes Installed and the player's messages, and returns its intents.
func UpdateDisplay(d Display, msg Msg) (Display, []Intent) {
	toQueue, toPlayer := msg, msg
	switch msg := msg.(type) {
	case Installed:
		d.hasQueue = msg.HasQueue()
		toQueue, toPlayer = msg.Placed, player.Placed{
			Choice:   player.Choice{Unit: msg.Unit, Layout: msg.Content},
			Diagonal: int(math.Round(msg.Diagonal * inch)), Queue: d.hasQueue, Silent: msg.Layout == OverDesk,
		}
	case Resized:
		toPlayer = player.Resized{Width: int(msg.Width), Height: int(msg.Height)}
	case feed.News:
		if !d.hasQueue {
			toQueue = nil
		}
	}
	var intents []Intent
	d.Queue, intents = Update(d.Queue, toQueue)
	d, intents = d.play(toPlayer, intents)
	zone := zoneOf(d.Player.Frame())
	needsRoom := !d.Queue.legibleIn(zone, 1)
	if d.Queue.config.Area = zone; needsRoom {
		d.Queue.config.Area = Resized{}
	}
	on := d.Queue.announcer.invites()
	if calling := (player.Calling{On: on, NeedsRoom: on && needsRoom, Awaited: d.Queue.awaited()}); calling != d.calling {
		d.calling = calling
		d, intents = d.play(calling, intents)
	}
	d.Queue.config.Zoned, d.Queue.halted = d.Player.Frame().Board == player.InZone, d.Player.Frame().StopsCalls
	return d, intents
}

// awaited words the calls that are being announced, or else the newest if its desk still waits.
func (m Model) awaited() string {
	var short []string
	var only call
	for i, c := range m.shown {
		if !c.withdrawn && (m.announcer.announces(c.no) || i == 0 && c.stands) {
			short, only = append(short, c.number+" → "+itoa(c.desk)), c
		}
	}
	if len(short) == 1 {
		return only.number + " → " + i18n.Say(m.config.Lang, phrase.T("hall.desk", "Number", itoa(only.desk)))
	}
	return strings.Join(short, " | ")
}

// zoneOf returns the board's size. A strip below content has numbers as large as a column beside it.
func zoneOf(f player.Frame) Resized {
	size := f.BoardSize()
	if f.Screen.Settings.Layout == signage.Beside && size.X > size.Y {
		size.X, size.Y = size.Y, size.X
	}
	return Resized{float32(size.X), float32(size.Y)}
}

func (d Display) play(msg Msg, intents []Intent) (Display, []Intent) {
	var more []player.Intent
	d.Player, more = player.Update(d.Player, msg)
	for _, i := range more {
		intents = append(intents, i)
	}
	return d, intents
}

// NextTick returns the delay before the next feed.Tick.
func (d Display) NextTick() time.Duration { return min(d.Queue.NextTick(), d.Player.NextTick()) }
