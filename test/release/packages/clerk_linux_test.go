package packages

import (
	"context"
	"fmt"
	"strings"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/internal/machine/accounts"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/test/kit/lab"
)

// clerk is this test's program under another name, run on a machine of the office. It does what a
// desk would, and prints the tickets, as in "B001 waiting". The jobs "night", "backups FOLDER" and
// "restore FILE KEY" are Management's.
func clerk(data, job string, args ...string) error {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	if job == "restore" {
		order := accounts.Order{Action: accounts.Restore, Name: "restored", Key: args[1]}
		return accounts.Folder(forAccounts).Send(ctx, order, accounts.Files{accounts.BackupFile: args[0]}, func(string) {})
	}

	identity, creds, err := cluster.LoadJoined(joining.Folder(data + "/identity"))
	if err != nil {
		return err
	}
	o := lab.Observe(identity, cluster.MembersOf(creds))
	defer o.Close()
	if err := o.UntilContact(ctx, true); err != nil {
		return err
	}

	switch job {
	case "open":
		return (&lab.Office{Observer: o}).OpenDay(ctx)
	case "backups":
		return o.Client().Ask(ctx, cluster.AboutBackupFolder, args[0], nil)
	}
	for _, command := range map[string][]office.Command{
		"issue": {queue.IssueTicket{
			Ticket: queue.TicketID(strings.Repeat("a", 32)), Service: "identity-card", Class: queue.Ordinary, Source: queue.FromClerk, Lang: "pl", Place: "desk-3",
		}},
		"call":  {queue.TakeDesk{Desk: "desk-3", Clerk: "Anna"}, queue.CallNext{Desk: "desk-3"}},
		"night": {machines.SetNight{Machine: identity.Self().Machine}},
		"list":  {queue.PassTime{}}, // its answer comes after all that was before
	}[job] {
		if err := o.Do(ctx, command); err != nil {
			return err
		}
	}

	state, err := o.State(ctx)
	if err != nil {
		return err
	}
	for _, ticket := range state.Queue.Tickets {
		fmt.Println(ticket.Number(), ticket.Phase)
	}
	return nil
}
