// Package online is Management's checklist for putting the office on the web, from adding a web
// computer to the first booking. Each step has a form, and a verdict that says how far it is. A step
// is done when its test has passed, not when its form is filled in.
//
// # Files
//
//   - model.go, pagebuilder.go and form.go hold the state and what the forms share.
//   - checklist*.go list the steps, run their tests and judge the results.
//   - computer.go, address.go and certificate*.go set up the web computer, and websettings.go sends
//     it new settings.
//   - mail*.go and sms*.go set up messages to residents.
//   - privacy.go and accessibility.go cover the privacy notice and the accessibility statement.
//   - booking.go checks that residents can book, and boards.go lists the addresses of the web
//     boards.
//   - warnings.go reports what needs attention.
package online
