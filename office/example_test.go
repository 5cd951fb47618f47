package office_test

import (
	"fmt"
	"time"

	"okienko/office"
	"okienko/office/officetest"
	"okienko/office/queue"
)

// This applies a short log: the day opens, a resident takes a ticket, and a clerk calls it.
func Example() {
	now := queue.At(time.Date(2026, time.November, 23, 9, 0, 0, 0, time.UTC))
	commands := []office.Command{
		queue.AdoptPlan{Plan: officetest.Plan()},
		queue.OpenDay{Date: "2026-11-23", Opens: now, Closes: now.Add(6 * time.Hour)},
		queue.IssueTicket{Ticket: officetest.ID(1), Service: "id-card", Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "en", Place: "door"},
		queue.CallNext{Desk: "d1"}, // nobody has taken that desk yet
		queue.TakeDesk{Desk: "d1", Clerk: "Anna"},
		queue.CallNext{Desk: "d1"},
	}

	state := office.New()
	for i, command := range commands {
		step := state.Apply(office.Envelope{At: now, Origin: "door", Client: "example", Seq: uint64(i + 1), Level: office.Level, Command: command})
		if refusal := step.Answer.Refusal; refusal != nil {
			fmt.Println(command.Kind(), "is refused:", refusal.Code)
		}
		for _, event := range step.Answer.Events {
			switch e := event.(type) {
			case queue.TicketIssued:
				fmt.Println(e.Number, "waits, with", e.Ahead, "ahead")
			case queue.TicketCalled:
				fmt.Println(e.Number, "is called to", e.Desk)
			}
		}
	}
	// Output:
	// A001 waits, with 0 ahead
	// call_next is refused: desk_empty
	// A001 is called to d1
}
