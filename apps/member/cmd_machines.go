package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"text/tabwriter"
	"time"

	"okienko/cluster"
	"okienko/office/machines"
)

// listMachines prints a table of the office's machines, including those that were revoked.
func listMachines(ctx context.Context, file string) error {
	s, err := readSettings(file)
	if err != nil {
		return err
	}
	client := openClient(s)
	defer client.Close()
	if err := client.waitUntil(ctx, func(f officeSnapshot) bool { return f.register.Founded() }); err != nil {
		return err
	}

	table := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "MACHINE\tNAME\tROLE\tKEEPS LOG\tVERSION\tCERTIFICATE UNTIL\tSTATE")
	for _, m := range client.latest().register.Machines {
		until := "made by hand"
		if m.Expires > 0 {
			until = m.Expires.Time().Local().Format(time.DateOnly)
		}
		state := "belongs"
		if m.Copied > 0 {
			state = "lives twice: remove it"
		}
		if !m.Belongs() {
			state = "put out " + m.Revoked.Time().Local().Format(time.DateOnly)
		}

		fmt.Fprintf(table, "%s\t%s\t%s\t%t\t%s\t%s\t%s\n", m.ID, m.Name, m.Role, m.Keeps, m.Version, until, state)
	}
	return table.Flush()
}

// revoke permanently removes a machine from the office.
func revoke(flags *flag.FlagSet) func(context.Context, string) error {
	id := flags.String("machine", "", "the `ID` of the machine to remove, as \"okienko-member machines\" lists it (required)")
	as := asFlag(flags)
	return func(ctx context.Context, file string) error {
		if *id == "" {
			return fmt.Errorf("-machine is required: \"okienko-member machines\" lists the IDs")
		}
		return withSignedInClient(ctx, file, *as, func(client *cliClient, ctx context.Context) error {
			return client.revoke(ctx, machines.ID(*id))
		})
	}
}

func (client *cliClient) revoke(ctx context.Context, id machines.ID) error {
	answer, err := client.Do(ctx, machines.RevokeMachine{Machine: id})
	if err != nil {
		return err
	}
	if answer.Refusal != nil {
		return explainRefusal(answer.Refusal)
	}
	fmt.Printf("%s was removed. Its connections are closed, and it cannot rejoin with this ID.\n", id)
	return nil
}

// changeAuthority gives the office a new key.
func changeAuthority(flags *flag.FlagSet) func(context.Context, string) error {
	as := asFlag(flags)
	return func(ctx context.Context, file string) error {
		return withSignedInClient(ctx, file, *as, (*cliClient).changeAuthority)
	}
}

func (client *cliClient) changeAuthority(ctx context.Context) error {
	if err := client.Ask(ctx, cluster.AboutAuthority, struct{}{}, nil); err != nil {
		return explainRefusedRequest(err)
	}
	fmt.Println("The office has a new key. Its machines renew their certificates automatically, and the old key stays valid until all have done so.")
	return nil
}
