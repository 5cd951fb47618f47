// Package flow is the pure flow of a machine's first start: creating a new office or joining one.
// Every window shows it while the machine belongs to no office.
//
// It uses no network, disk or randomness; outside events arrive as messages. Failures are
// catalogue keys, whose texts say what to do.
//
// # Files
//
//   - model.go has the state and Update, and message.go has the messages and intents.
//   - start_page.go offers Management the ways to begin: join.go, create*.go, restore*.go and recoverykey*.go.
//   - rejoin.go, stopped_copy.go and erase.go have the pages for a computer that has lost its office.
//   - devicesetup.go embeds a kiosk's own set-up.
//   - frame.go, onscreen_keyboard.go and idle_page.go adapt the pages to a desktop or a public
//     screen.
package flow
