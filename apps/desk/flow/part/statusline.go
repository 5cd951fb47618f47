package part

import (
	"time"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/refusal"
	"okienko/office"
	"okienko/office/queue"
)

// Status is the message about the clerk's last action.
type Status struct {
	Severity viewmodel.Severity
	Text     phrase.Text
	Until    queue.Moment  // when it expires; 0 means at the next action
	Key      action.Action // the disabled key that the text explains, if any

	// Absent is the ticket whose absence the text confirms, if the clerk may still report that its
	// holder has gone.
	Absent queue.TicketID

	// Sent is the transfer that the text confirms, until the ticket's wait has been added to it.
	Sent SentTicket
}

// SentTicket is a ticket and the destination to which it has been sent.
type SentTicket struct {
	Ticket queue.TicketID
	To     queue.Sent
}

// AsksToSignIn reports whether the status says that an action needs a sign-in.
func (s Status) AsksToSignIn() bool { return IsAboutSignIn(s.Text) }

// statusLifetime is how long a confirmation stays in the status line before the hint returns.
const statusLifetime = 6 * time.Second

// BriefStatus returns an informational status that goes away by itself.
func (w Env) BriefStatus(text phrase.Text) Status {
	return Status{Severity: viewmodel.Info, Text: text, Until: w.Now.Add(statusLifetime)}
}

// InfoStatus returns an informational status with a text of the catalogue.
func InfoStatus(key string) Status { return Status{Severity: viewmodel.Info, Text: phrase.T(key)} }

// WarningStatus returns a warning with a text of the catalogue.
func WarningStatus(key string) Status {
	return Status{Severity: viewmodel.Warning, Text: phrase.T(key)}
}

// clerkRefusalKeys overrides the refusal texts that are written for residents and would mean
// something else to a clerk.
var clerkRefusalKeys = map[queue.Code]string{
	queue.NoPlan:      "desk.no_plan",
	queue.DayIsClosed: "desk.line_closed",
}

// RefusalStatus returns the status for a refusal, including the remedy.
func RefusalStatus(r *queue.Refusal) Status {
	if key, ok := clerkRefusalKeys[r.Code]; ok {
		return WarningStatus(key)
	}
	return Status{Severity: viewmodel.Warning, Text: refusal.Text(r)}
}

// ExplainDisabled shows why a key is disabled, unless the window already shows that a command is pending.
func (w Env) ExplainDisabled(why phrase.Text) {
	if !w.HasPending() && !why.Empty() {
		w.Status = Status{Severity: viewmodel.Info, Text: why}
	}
}

// The catalogue keys that say that an alert forbids calls: on a button, and in the status line.
const (
	AlertInBrief = "alert.at_desk_brief"
	AlertInFull  = "alert.at_desk_refused"
)

// OnlyInterrupted is the catalogue key that says how many wait for interrupted services, when Next
// has nobody else to call.
const OnlyInterrupted = "pause.only_interrupted"

// signInInBrief is the catalogue key that says on a button that nobody is signed in.
const signInInBrief = "desk.reason_sign_in"

// BriefRefusal returns a refusal's reason, short enough for a button.
func BriefRefusal(r *queue.Refusal) phrase.Text {
	switch r.Code {
	case office.NotSignedIn:
		return phrase.T(signInInBrief)
	case office.NotYourDesk:
		return phrase.T("desk.reason_other_desk")
	}
	return phrase.T("desk.reason_no_right")
}

// FullReason expands a button's brief reason to a full sentence, if the reason is a missing right
// or an alert. Other reasons are returned unchanged.
func (w Env) FullReason(a action.Action, why phrase.Text) phrase.Text {
	if why.Key == AlertInBrief {
		return phrase.T(AlertInFull)
	}
	if r := w.CheckActionRight(a); r != nil && why.Key == BriefRefusal(r).Key {
		return refusal.Text(r)
	}
	return why
}

// IsOutcomeUnknown reports whether the status line says that a command's outcome is unknown.
func (w Env) IsOutcomeUnknown() bool {
	return w.Status.Text.Key == "desk.line_lost"
}
