package officetest

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
)

// aStaff matches the sender of a ticket command: a desk, or a supervisor without one.
const aStaff = `(?:desk (\d+)|the supervisor) `

// visitSentences lists the sentences about visits and waiting tickets.
// In each, w holds the groups that its pattern has captured.
var visitSentences = []sentence{
	queueSentence(`(\S+|desk \d+) issues ([a-z-]+)(?: (preferential|ordinary))?(?: booked for `+aTime+`)?(?: told (\d+)-(\d+) min)?( without paper)?`,
		(*Script).walkIn),

	queueSentence(aStaff+`cancels `+aTicket+`(?: because (\S+))?`, func(s *Script, w []string) queue.Command {
		return queue.CancelTicket{Desk: optionalDesk(w), Ticket: s.findTicket(w[1]).ID, Reason: w[2]}
	}),
	queueSentence(aTicket+` gives up at (.+)`, func(s *Script, w []string) queue.Command {
		return queue.GiveUp{Ticket: s.findTicket(w[0]).ID, Place: w[1]}
	}),
	queueSentence(aTicket+` gives up on its page`, func(s *Script, w []string) queue.Command {
		return queue.GiveUpOnline{Ticket: s.findTicket(w[0]).ID}
	}),
	queueSentence(aTicket+` asks for more time`, func(s *Script, w []string) queue.Command {
		return queue.Postpone{Ticket: s.findTicket(w[0]).ID}
	}),
	queueSentence(aTicket+` reports back`, func(s *Script, w []string) queue.Command {
		return queue.ReportBack{Ticket: s.findTicket(w[0]).ID}
	}),
	machineSentence(`gives `+aTicket+` up`, func(s *Script, w []string) queue.Command {
		return queue.GiveUp{Ticket: s.findTicket(w[1]).ID, Place: "kiosk", Machine: w[0]}
	}),

	queueSentence(aStaff+`transfers `+aTicket+
		`(?: to ([a-z-]+))?(?: at desk (\d+))?(?: with ([A-Z][a-z]+))?(?: (first|last|by arrival|sideways))?(, then back)?(?:, noting "(.*)")?`,
		(*Script).transfer),
	queueSentence(aDesk+`continues with ([a-z-]+)(?:: (.+))?`, func(_ *Script, w []string) queue.Command {
		done, outcome, _ := parseReport(w[2])
		return queue.ContinueWith{Desk: deskOf(w), Service: plan.ServiceID(w[1]), Done: done, Outcome: outcome}
	}),
	queueSentence(aDesk+`finishes: (.+)`, func(_ *Script, w []string) queue.Command {
		done, outcome, note := parseReport(w[1])
		return queue.FinishServing{Desk: deskOf(w), Done: done, Outcome: outcome, Note: note}
	}),
	queueSentence(aStaff+`corrects `+aTicket+`: (.+)`, func(s *Script, w []string) queue.Command {
		done, outcome, _ := parseReport(w[2])
		return queue.CorrectFinish{Desk: optionalDesk(w), Ticket: s.findTicket(w[1]).ID, Done: done, Outcome: outcome}
	}),

	queueSentence(aDesk+`parks(?: (\d+) min| until called)( for me)?(?: because (\S+))?`, func(s *Script, w []string) queue.Command {
		c := queue.ParkTicket{Desk: deskOf(w), Mine: w[2] != "", Reason: w[3]}
		if n, err := strconv.Atoi(w[1]); err == nil {
			c.Until = s.now.Add(time.Duration(n) * time.Minute)
		}
		return c
	}),
	queueSentence(aStaff+`says `+aTicket+` is back`, func(s *Script, w []string) queue.Command {
		return queue.ReleaseParked{Desk: optionalDesk(w), Ticket: s.findTicket(w[1]).ID}
	}),
	queueSentence(aStaff+`lets `+aTicket+` wait again (first|last|by arrival)`, func(s *Script, w []string) queue.Command {
		return queue.WaitAgain{Desk: optionalDesk(w), Ticket: s.findTicket(w[1]).ID, Where: parseWhere(w[2])}
	}),
	queueSentence(aStaff+`says `+aTicket+` is (ordinary|preferential)`, func(s *Script, w []string) queue.Command {
		return queue.ChangeClass{Desk: optionalDesk(w), Ticket: s.findTicket(w[1]).ID, Class: queue.Class(w[2])}
	}),
	queueSentence(aStaff+`notes on `+aTicket+`: (.+)`, func(s *Script, w []string) queue.Command {
		return queue.NoteTicket{Desk: optionalDesk(w), Ticket: s.findTicket(w[1]).ID, Note: parseNote(w[2])}
	}),
	queueSentence(aStaff+`notes that `+aTicket+` needs (\S+)`, func(s *Script, w []string) queue.Command {
		c := queue.NoteTicket{Desk: optionalDesk(w), Ticket: s.findTicket(w[1]).ID, Needs: []queue.Need{}}
		if w[2] != "nothing" {
			c.Needs = parseNeeds(w[2])
		}
		return c
	}),

	newSentence(`day (\d) opens`, (*Script).dayOpens),
	newSentence("at "+aTime+` on day (\d)`, func(s *Script, w []string) (string, error) {
		s.now = onDay(w[1], parseClock(w[0]))
		return "", nil
	}),

	newSentence("legs of "+aTicket, func(s *Script, w []string) (string, error) { return formatLegs(s.findTicket(w[0])), nil }),
	newSentence("notes of "+aTicket, func(s *Script, w []string) (string, error) { return formatNotes(s.findTicket(w[0])), nil }),
	newSentence("told "+aTicket, func(s *Script, w []string) (string, error) {
		if told := s.findTicket(w[0]).Told; told != nil {
			return formatRange(*told), nil
		}
		return "nothing", nil
	}),
}

// dayOpens advances to 8:00 on the given day, counting from 1, and opens it until 16:00. The
// previous day's clerks have gone home.
func (s *Script) dayOpens(groups []string) (string, error) {
	s.now = onDay(groups[0], parseClock("8:00"))
	for _, d := range s.State.Queue.Desks {
		if d.Taken() {
			s.clerksGoneHome[d.ID] = d.Clerk
		}
	}
	day := queue.OpenDay{Date: s.now.Time().Format(time.DateOnly), Opens: s.now, Closes: s.now.Add(8 * time.Hour)}
	return Tell(s.Do(day)), nil
}

// deskLine captures a desk's number and the next one or two words.
var deskLine = regexp.MustCompile(`^desk (\d+) (\S+ ?\S*)`)

// reseatClerk seats a clerk who has gone home at their desk again as soon as a line uses it.
func (s *Script) reseatClerk(statement string) {
	groups := deskLine.FindStringSubmatch(statement)
	// "Desk 1 taken …" and "desk 1 is still …" say themselves who sits there.
	if groups == nil || strings.HasPrefix(groups[2], "taken") || groups[2] == "is still" {
		return
	}

	d, _ := s.State.Queue.Desk(deskOf(groups[1:]))
	if clerk := s.clerksGoneHome[d.ID]; clerk != "" && !d.Taken() {
		delete(s.clerksGoneHome, d.ID)
		s.Do(queue.TakeDesk{Desk: d.ID, Clerk: clerk})
	}
}

// onDay returns the same time of day on the scenario's day with the given number, counting from 1.
func onDay(day string, at queue.Moment) queue.Moment {
	n, _ := strconv.Atoi(day)
	return at.Add(time.Duration(n-1) * 24 * time.Hour)
}

// optionalDesk returns the desk named by the first group, or "".
func optionalDesk(groups []string) plan.DeskID {
	if groups[0] == "" {
		return ""
	}
	return deskOf(groups)
}

func parseWhere(word string) queue.Where {
	return queue.Where(strings.TrimPrefix(word, "by "))
}

// parseNote parses a note. A long one is written as "x times 5000".
func parseNote(text string) queue.Sealed {
	if word, n, long := strings.Cut(text, " times "); long {
		count, _ := strconv.Atoi(n)
		return queue.Sealed(strings.Repeat(word, count))
	}
	return queue.Sealed(text)
}

// walkIn returns an IssueTicket with the optional details that a clerk or a booking adds.
func (s *Script) walkIn(groups []string) queue.Command {
	place, service, class, booked := groups[0], groups[1], groups[2], groups[3]
	toldFrom, toldTo, withoutPaper := groups[4], groups[5], groups[6]
	c := s.issue([]string{place, service, class, "", ""}).(queue.IssueTicket)

	if booked != "" {
		c.Booked = parseClock(booked)
		if class == "" {
			c.Class = queue.Booked
		}
	}
	if toldFrom != "" {
		c.Told = &queue.Range{From: parseInt(toldFrom), To: parseInt(toldTo)}
	}
	c.NoPaper = withoutPaper != ""
	return c
}

func (s *Script) transfer(groups []string) queue.Command {
	ticket, service, toDesk, toPerson := groups[1], groups[2], groups[3], groups[4]
	where, thenBack, note := groups[5], groups[6], groups[7]

	c := queue.TransferTicket{
		Desk:     optionalDesk(groups),
		Ticket:   s.findTicket(ticket).ID,
		Service:  plan.ServiceID(service),
		ToPerson: toPerson,
		Where:    parseWhere(where),
		Back:     thenBack != "",
		Note:     parseNote(note),
	}
	if toDesk != "" {
		c.ToDesk = deskOf([]string{toDesk})
	}
	return c
}

var countedService = regexp.MustCompile(`^(\d+) ([a-z-]+)$`)

// parseReport parses a clerk's report of a visit, whose parts are separated by semicolons.
func parseReport(text string) (done []queue.Done, outcome queue.Outcome, note queue.Sealed) {
	for part := range strings.SplitSeq(text, "; ") {
		switch {
		case part == "could be done":
			outcome = queue.CouldBeDone
		case part == "could not be done":
			outcome = queue.NotPossible
		case part == "who knows":
			outcome = "who_knows" // no valid outcome, so that scenarios can see it refused
		case strings.HasPrefix(part, "note "):
			note = parseNote(strings.TrimPrefix(part, "note "))
		}

		for one := range strings.SplitSeq(part, ", ") {
			if words := countedService.FindStringSubmatch(one); words != nil {
				n, _ := strconv.Atoi(words[1])
				done = append(done, queue.Done{Service: plan.ServiceID(words[2]), Count: n})
			}
		}
	}
	return done, outcome, note
}

// formatVisit formats an event about a visit or a waiting ticket.
func formatVisit(e queue.Event) string {
	switch e := e.(type) {
	case queue.TicketCancelled:
		return strings.TrimSpace(fmt.Sprintf("%s cancelled %s", e.Number, e.Reason))
	case queue.TicketTransferred:
		return fmt.Sprintf("%s sent to %s", e.Number, formatSent(e.To))
	case queue.TicketSentBack:
		return fmt.Sprintf("%s finished here, back to %s with %s", e.Number, e.To.Service, e.To.Person)
	case queue.VisitContinued:
		return fmt.Sprintf("%s goes on with %s at %s", e.Number, e.Service, formatDesk(e.Desk))
	case queue.FinishCorrected:
		return e.Number + " corrected"
	case queue.TicketWaitsAgain:
		return fmt.Sprintf("%s waits again, %s", e.Number, e.Where)
	case queue.TicketPostponed:
		return fmt.Sprintf("%s is not called before %s", e.Number, e.Until.Time().Format("15:04"))
	case queue.TicketNoted:
		return e.Number + " noted"
	case queue.TicketFavoured:
		return e.Number + " goes first"
	case queue.FavourEnded:
		return e.Number + " is ordinary"
	case queue.TicketKept:
		return e.Number + " waits on overnight"
	}
	return formatCorrection(e) // the next in the chain of formatters
}

func formatSent(to queue.Sent) string {
	text := string(to.Service)
	if to.Desk != "" {
		text += ", " + formatDesk(to.Desk)
	}
	if to.Person != "" {
		text += ", " + to.Person
	}
	return text + ", " + string(to.Where) + textIf(to.Back, ", and back")
}

// formatLegs formats a ticket's legs as the statistics will count them. A leg is the part of a
// visit that concerns one service.
func formatLegs(t queue.Ticket) string {
	var parts []string
	for _, l := range t.AllLegs() {
		one := fmt.Sprintf("%s %s-", l.Service, formatClock(l.Began))
		if l.Ended != 0 {
			one += fmt.Sprintf("%s %s", formatClock(l.Ended), l.How)
		}
		if l.Reference != l.Began {
			one += ", waits from " + formatClock(l.Reference)
		}
		if l.FirstCalled != 0 {
			one += fmt.Sprintf(", called %d times from %s by %s", l.Calls, formatClock(l.FirstCalled), l.Clerk)
		}

		one += formatMillis("way", l.WayMillis) + formatMillis("served", l.ServedMillis) + formatMillis("parked", l.ParkedMillis)
		for _, d := range l.Done {
			one += fmt.Sprintf(", %d %s", d.Count, d.Service)
		}
		if l.Outcome != "" {
			one += ", " + string(l.Outcome)
		}
		parts = append(parts, one+textIf(l.Flagged, ", flagged"))
	}
	return strings.Join(parts, "; ")
}

func formatMillis(what string, n int64) string {
	if n == 0 {
		return ""
	}
	return fmt.Sprintf(", %s %s", what, time.Duration(n)*time.Millisecond)
}

func formatNotes(t queue.Ticket) string {
	parts := []string{}
	for _, n := range t.Notes {
		parts = append(parts, fmt.Sprintf("%s at %s: %s", n.By, formatClock(n.At), n.Text))
	}
	for _, n := range t.Needs {
		parts = append(parts, "needs "+string(n))
	}
	return strings.Join(append(parts, "."), "; ") // the dot gives an empty list a visible result too
}
