package flow

// Msg is an input to [Update]: feed.Update, feed.Tick, feed.Contact, feed.Answered, user input from
// package page, or a message that this package or a section defines.
type Msg = any

// Intent is a side effect that [Update] requests: feed.Send, or an intent that this package or a
// section defines.
type Intent = any

// ClientNamed reports this window's client name in the log.
type ClientNamed struct{ Client string }

// ForgetOfficeName asks to delete the name that the first start has stored ([Config].Office), because
// the office has a plan now.
type ForgetOfficeName struct{}
