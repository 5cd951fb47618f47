package audittrail

import (
	"strings"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Stops and alerts last for a while. Each leaves an entry when it begins, and another if staff
// change or end it. If it merely expires, the end that its first entry announced is the only record.

// The first words of the values that begin such a period.
const (
	Paused      = "paused"      // a pause; below feature.AuditOfInterruptions, an interruption too
	Interrupted = "interrupted" // a pause without a known end; see [queue.State.IsInterrupted]
	Alerted     = "alert"
	Drill       = "drill"
)

// Period is what an entry says about a stop or an alert, without the text that staff typed.
type Period struct {
	Kind    string         // one of the words above, or "" if the entry begins no such period
	Service plan.ServiceID // empty for an alert
	Until   queue.Moment   // the announced end, or zero
}

// PeriodOf reads an entry about a stop or an alert. Such an entry also ends the previous period
// that has the same subject. PeriodOf returns false for any other entry.
func PeriodOf(e queue.Traced) (Period, bool) {
	words := strings.Split(e.To, " ")

	switch e.What {
	case queue.ResumeService{}.Kind(), signage.EndAlert{}.Kind():
		return Period{}, true

	case queue.StopService{}.Kind():
		if words[0] != Paused && words[0] != Interrupted {
			return Period{}, true
		}
		service := strings.TrimSuffix(strings.TrimPrefix(e.About, "service/"), "/stopped")
		return Period{Kind: words[0], Service: plan.ServiceID(service), Until: parseMoment(words[len(words)-1])}, true

	case signage.RaiseAlert{}.Kind():
		if len(words) > 1 {
			return Period{Kind: words[0], Until: parseMoment(words[1])}, true
		}
	}
	return Period{}, false
}

// parseMoment is the inverse of formatMoment. It returns zero for any other text.
func parseMoment(text string) queue.Moment {
	t, err := time.Parse(time.RFC3339, text)
	if err != nil {
		return 0
	}
	return queue.At(t)
}
