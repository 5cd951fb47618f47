package page

import "okienko/internal/text/phrase"

// Watched is a row of a Watch block: the status of one place. Picking it sends Picked with its ID.
type Watched struct {
	ID      string
	Light   Light
	Word    phrase.Text // the light's label
	Name    phrase.Text
	Under   phrase.Text   // below the name
	Count   int           // people waiting
	Kinds   []phrase.Text // their kinds
	Longest phrase.Text   // the longest current wait
	Late    bool          // Longest exceeds the limit
	Open    phrase.Text   // open desks
	Wait    phrase.Text   // expected wait
	Who     []phrase.Text // staff working there
}

// Light is a place's status indicator.
type Light int

// The lights, the calmest first.
const (
	NoLight Light = iota // no activity
	Calm
	Slow
	Long
	TooLong
)

// WatchHeads is the number of headers in a Watch block's Options: light, place, people waiting,
// longest wait, desks, expected wait and staff.
const WatchHeads = 7
