// Package panel is what the example and its guide tell each other.
package panel

// State is what the guide shows. It reads each as a line of JSON.
type State struct {
	Title, Heading, Text, News string

	Hall, Management, Back, Next, Web, Switch, End string // the buttons' labels

	Step, Steps int    // which step is shown, from 1, and of how many
	Offers      string // the step's own button: Switch, Web or none
	View        string // Hall or Management; empty unless the office is open
	Switching   bool   // a computer is being switched off or on
	IsOff       bool   // one is off, so every step offers Switch
	Address     string // of the web pages
	Paper       string // the file of the last ticket, if any
}

// The guide prints one of these lines for each press.
const (
	Hall       = "hall"
	Management = "management"
	Switch     = "switch"
	Back       = "back"
	Next       = "next"
)

// Web is the button that the guide answers itself, by opening Address.
const Web = "web"
