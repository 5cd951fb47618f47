// Package overview implements the manager's live overview of the office: every department on one page,
// and the actions for intervening.
//
// Every action has a confirmation page that lists its effects, and a status message that reports
// its outcome. A reversible action has an undo button for a short time, or until the next action.
// A [decision] describes all of this for one action, and is rebuilt from the form at each input.
//
// # Terms
//
// A stop ends the issuing of a service's tickets. A pause is a stop under which appointments stay
// valid. Help is one department's desks calling another department's tickets: a manager can order
// it, a clerk can choose it, and the plan can start it automatically after a long wait.
//
// # Files
//
//   - model.go, officestate.go and pagebuilder.go hold the state and choose the page.
//   - status*.go work out how each department is doing, and today_*.go what the calendar says of
//     today.
//   - overview*.go show all departments, department.go shows one, and details.go shows a ticket, a
//     service or a desk.
//   - action*.go confirm, send and undo the manager's actions.
//   - stop*.go stop and resume the issuing of tickets.
//   - help_*.go let one department serve another's queue, and advice*.go propose such a move.
//   - warnings*.go report queues that nobody calls.
package overview
