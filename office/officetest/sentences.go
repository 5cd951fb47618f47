package officetest

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// sentence is one form of statement in the scenario language. Its function gets the groups that the
// pattern captured, without the whole match, and returns the line's result. A group that did not
// match is "".
type sentence struct {
	form *regexp.Regexp
	run  func(s *Script, words []string) (string, error)
}

// queueSentence returns a sentence that applies a queue command.
func queueSentence(form string, c func(s *Script, groups []string) queue.Command) sentence {
	return sentence{regexp.MustCompile("^" + form + "$"), func(s *Script, groups []string) (string, error) {
		return Tell(s.Do(c(s, groups))), nil
	}}
}

// newSentence returns a sentence that runs an arbitrary function.
func newSentence(form string, run func(s *Script, groups []string) (string, error)) sentence {
	return sentence{regexp.MustCompile("^" + form + "$"), run}
}

// These are parts of patterns. Each captures one group.
const (
	aDesk   = `desk (\d+) `
	aTicket = `((?:old )?[A-Z]\d+)`
	aTime   = `(\d+:\d\d(?::\d\d(?:\.\d+)?)?)`
)

// sentences lists the general sentences. In each, w holds the groups that its pattern has captured.
var sentences = []sentence{
	newSentence("at "+aTime, func(s *Script, w []string) (string, error) {
		s.now = parseClock(w[0])
		return "", nil
	}),
	newSentence("the office opens", (*Script).openOffice),
	newSentence("(that|command (\\d+)) again", (*Script).resend),
	newSentence("a command of the future(, which may be skipped)?", (*Script).sendUnknownCommand),
	newSentence("at a higher level( and skippable)?: "+aDesk+"calls next", (*Script).sendAtHigherLevel),
	newSentence("time passes (\\d+) times", (*Script).passTimeRepeatedly),

	queueSentence("time passes", func(*Script, []string) queue.Command { return queue.PassTime{} }),
	queueSentence("adopt plan (\\d+)(?: (with|without) (.+))?", (*Script).adopt),
	newSentence("adopt plan (\\d+) where (.+)", (*Script).adoptWhere),
	queueSentence("open (\\S+)(?: from "+aTime+" to "+aTime+")?", openDay),
	queueSentence("close the day(?: (\\S+))?", func(_ *Script, w []string) queue.Command { return queue.CloseDay{Date: w[0]} }),
	queueSentence("(\\S+|desk \\d+) issues ([a-z-]+)(?: (ordinary|preferential|booked|vip))?(?: needing (\\S+))?( again)?", (*Script).issue),

	queueSentence(aDesk+"taken by (.*)", func(_ *Script, w []string) queue.Command {
		return queue.TakeDesk{Desk: deskOf(w), Clerk: unlessDash(w[1])}
	}),
	queueSentence(aDesk+"is still (.*)'s", func(_ *Script, w []string) queue.Command {
		return queue.TakeDesk{Desk: deskOf(w), Clerk: w[1], Still: true}
	}),
	queueSentence(aDesk+"is left", func(_ *Script, w []string) queue.Command { return queue.LeaveDesk{Desk: deskOf(w)} }),
	queueSentence(aDesk+"is freed", func(_ *Script, w []string) queue.Command { return queue.LeaveDesk{Desk: deskOf(w), LetGo: true} }),
	queueSentence(aDesk+"calls next", func(_ *Script, w []string) queue.Command { return queue.CallNext{Desk: deskOf(w)} }),
	queueSentence(aDesk+"calls "+aTicket, func(s *Script, w []string) queue.Command {
		return queue.CallTicket{Desk: deskOf(w), Ticket: s.findTicket(w[1]).ID}
	}),
	queueSentence(aDesk+"recalls", func(_ *Script, w []string) queue.Command { return queue.Recall{Desk: deskOf(w)} }),
	queueSentence(aDesk+"starts", func(_ *Script, w []string) queue.Command { return queue.StartServing{Desk: deskOf(w)} }),
	queueSentence(aDesk+"finishes", func(_ *Script, w []string) queue.Command { return queue.FinishServing{Desk: deskOf(w)} }),
	queueSentence(aDesk+"reports absent", func(_ *Script, w []string) queue.Command { return queue.ReportAbsent{Desk: deskOf(w)} }),
	queueSentence(aDesk+"reports "+aTicket+" gone", func(s *Script, w []string) queue.Command {
		return queue.ReportAbsent{Desk: deskOf(w), Gone: s.findTicket(w[1]).ID}
	}),
	queueSentence(aDesk+"parks (-?\\d+) min", func(s *Script, w []string) queue.Command {
		n, _ := strconv.Atoi(w[1])
		return queue.ParkTicket{Desk: deskOf(w), Until: s.now.Add(time.Duration(n) * time.Minute)}
	}),
	queueSentence(aStaff+"undoes(?: the move of "+aTicket+")?", func(s *Script, w []string) queue.Command {
		c := queue.Undo{Desk: optionalDesk(w)}
		if w[1] != "" {
			c.Ticket = s.findTicket(w[1]).ID
		}
		return c
	}),

	queueSentence("(\\S+) shows call (\\d+)( aloud)?( and speaks it)?", func(_ *Script, w []string) queue.Command {
		no, _ := strconv.ParseUint(w[1], 10, 64)
		return queue.CallShown{Display: unlessDash(w[0]), Call: no, Sounded: w[2] != "", Spoken: w[3] != ""}
	}),
	queueSentence(aTicket+" is printed", func(s *Script, w []string) queue.Command { return queue.TicketPrinted{Ticket: s.findTicket(w[0]).ID} }),
	queueSentence(aTicket+" fails to print: (.+)", func(s *Script, w []string) queue.Command {
		return queue.PrintFailed{Ticket: s.findTicket(w[0]).ID, Cause: w[1]}
	}),
	queueSentence("print "+aTicket+" again at (\\S+)", func(s *Script, w []string) queue.Command {
		return queue.PrintAgain{Ticket: s.findTicket(w[0]).ID, Place: w[1]}
	}),
	queueSentence("kiosk (\\S+) (speaks|is mute)", func(_ *Script, w []string) queue.Command {
		return queue.ReportSpeech{Place: unlessDash(w[0]), Works: w[1] == "speaks"}
	}),
	queueSentence("printer at (\\S+) is (.+)", func(_ *Script, w []string) queue.Command {
		return queue.ReportPrinter{Place: unlessDash(w[0]), Condition: w[1]}
	}),

	newSentence(aTicket+"\\?", func(s *Script, w []string) (string, error) { return formatTicket(s.findTicket(w[0])), nil }),
	newSentence("history of "+aTicket, func(s *Script, w []string) (string, error) { return formatHistory(s.findTicket(w[0])), nil }),
	newSentence("why "+aTicket, (*Script).formatReason),
	newSentence("who waits for desk (\\d+)", (*Script).formatLine),
	newSentence("offer of (\\S+)", (*Script).formatOffer),
	newSentence("calls", (*Script).formatCalls),
}

// unlessDash returns word, or "" if word is "-".
func unlessDash(word string) string {
	if word == "-" {
		return ""
	}
	return word
}

// deskOf returns the desk whose number is the first captured group.
func deskOf(groups []string) plan.DeskID { return plan.DeskID("d" + groups[0]) }

// findTicket returns the newest ticket with a number or, with the prefix "old", the first of the day. It
// returns the zero Ticket for an unknown number.
func (s *Script) findTicket(number string) queue.Ticket {
	number, old := strings.CutPrefix(number, "old ")
	var found queue.Ticket
	for _, t := range s.State.Queue.Tickets {
		if t.Number() == number && (found.ID == "" || !old) {
			found = t
		}
	}
	return found
}

// parseClock returns the moment on the first day for a time such as "9:05" or "9:05:30.5".
func parseClock(text string) queue.Moment {
	var h, m int
	var sec float64
	_, _ = fmt.Sscanf(text, "%d:%d:%f", &h, &m, &sec) // seconds may be missing
	return midnight + queue.Moment((h*60+m)*60_000) + queue.Moment(sec*1000)
}

// openOffice sets up the office, opens the day from 8:00 to 16:00 and puts a clerk at
// every desk.
func (s *Script) openOffice([]string) (string, error) {
	s.now = max(s.now, parseClock("8:00"))
	p := Plan()
	commands := []queue.Command{queue.AdoptPlan{Plan: p}, openDay(s, []string{"2026-11-23", "8:00", "16:00"})}
	for i, d := range p.Desks {
		commands = append(commands, queue.TakeDesk{Desk: d.ID, Clerk: []string{"Anna", "Jan", "Ewa", "Piotr"}[i]})
	}

	for _, c := range commands {
		if step := s.Do(c); step.Answer.Refusal != nil {
			return "", fmt.Errorf("%s: %s", c.Kind(), Tell(step))
		}
	}
	return "", nil
}

// openDay returns a command that opens the date in the first group. The other two groups are its
// hours, or empty for 8:00 to 16:00.
func openDay(_ *Script, groups []string) queue.Command {
	c := queue.OpenDay{Date: groups[0], Opens: parseClock("8:00"), Closes: parseClock("16:00")}
	if groups[1] != "" {
		c.Opens, c.Closes = parseClock(groups[1]), parseClock(groups[2])
	}
	return c
}

// issue returns an IssueTicket. With "again", it reuses the ID of the previous ticket.
func (s *Script) issue(groups []string) queue.Command {
	place, service, class, needs, again := groups[0], groups[1], groups[2], groups[3], groups[4]

	source := queue.FromClerk
	if place == "kiosk" {
		source = queue.FromKiosk
	}
	if again == "" {
		s.ticketCount++
	}

	c := queue.IssueTicket{
		Ticket:  ID(s.ticketCount),
		Service: plan.ServiceID(service),
		Class:   queue.Class(class),
		Source:  source,
		Lang:    "pl",
		Place:   place,
	}
	if c.Class == "" {
		c.Class = queue.Ordinary
	}
	if needs != "" {
		c.Needs = parseNeeds(needs)
	}
	return c

}

// parseNeeds parses a comma-separated list of needs.
func parseNeeds(text string) []queue.Need {
	list := []queue.Need{}
	for one := range strings.SplitSeq(text, ",") {
		list = append(list, queue.Need(one))
	}
	return list
}

// ID returns the nth ticket identifier for tests.
func ID(n int) queue.TicketID { return queue.TicketID(fmt.Sprintf("%032x", n)) }

// adopt returns a command that adopts [Plan] with one change, as in "adopt plan 2 without desk 3"
// or "adopt plan 2 with undo_seconds 20".
func (s *Script) adopt(groups []string) queue.Command {
	p := Plan()
	p.Revision, _ = strconv.Atoi(groups[0])

	what, value, _ := strings.Cut(groups[2], " ")
	n, _ := strconv.Atoi(value)
	switch {
	case groups[1] == "without" && what == "desk":
		WithoutDesk(plan.DeskID("d" + value))(&p)
	case groups[1] == "without":
		WithoutService(plan.ServiceID(what))(&p)
	case what == "calls_before_missed":
		p.Rules.CallsBeforeMissed = n
	case what == "overnight":
		keepOvernight(&p, plan.ServiceID(value))
	case what == "calls":
		p.Departments[0].CallsBeforeMissed = n
	case what == "people":
		p.People = twoPeople()
	case what == "undo_seconds":
		p.Rules.UndoSeconds = n
	case what == "weights":
		p.Rules.WeightPreferential, p.Rules.WeightBooked = n, n
	}
	return queue.AdoptPlan{Plan: p}
}

func (s *Script) adoptWhere(groups []string) (string, error) {
	p := Plan()
	p.Revision, _ = strconv.Atoi(groups[0])
	if err := applyChanges(&p, groups[1]); err != nil {
		return "", err
	}
	return Tell(s.Do(queue.AdoptPlan{Plan: p})), nil
}

// resend sends the previous envelope again, or the envelope with the given number, counting from 1.
func (s *Script) resend(groups []string) (string, error) {
	i := len(s.Log)
	if groups[1] != "" {
		i, _ = strconv.Atoi(groups[1])
	}
	step := s.send(s.Log[i-1])
	return Tell(step) + textIf(step.Repeat, " (as before)"), nil
}

// sendUnknownCommand sends a command that this release does not know, as a newer one would.
func (s *Script) sendUnknownCommand(groups []string) (string, error) {
	return Tell(s.send(office.Envelope{
		At: s.now, Client: "script", Seq: uint64(len(s.Log) + 1), Level: office.Level + 1,
		Unread: "greet_resident", Original: []byte("{}"), MaySkip: groups[0] != "",
	})), nil
}

// sendAtHigherLevel sends a known command with a feature level that this release does not have.
func (s *Script) sendAtHigherLevel(groups []string) (string, error) {
	return Tell(s.send(office.Envelope{
		At: s.now, Client: "script", Seq: uint64(len(s.Log) + 1), Level: office.Level + 1,
		Command: queue.CallNext{Desk: deskOf(groups[1:])}, MaySkip: groups[0] != "",
	})), nil
}

func (s *Script) passTimeRepeatedly(groups []string) (string, error) {
	n, _ := strconv.Atoi(groups[0])
	for range n {
		s.Do(queue.PassTime{})
	}
	return "", nil
}
