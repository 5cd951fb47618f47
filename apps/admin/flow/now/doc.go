// Package now implements the manager's live overview of the office: every department on one page,
// and the actions for intervening.
//
// Every action has a confirmation page that lists its effects, and a status message that reports
// its outcome. A reversible action has an undo button for a short time, or until the next action.
package now
