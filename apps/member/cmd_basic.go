package main

import (
	"context"
	"flag"
	"fmt"
	"time"

	"okienko/cluster"
	"okienko/cluster/member"
	"okienko/internal/machine/config"
	"okienko/internal/status/feed"
	"okienko/internal/sys/version"
	"okienko/internal/text/i18n"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file has the short subcommands: check, keys, open-day, version and status.

// check reads the files and the store as a member would, and reports what is wrong with them.
func check(ctx context.Context, file string) error {
	s, err := readSettings(file)
	if err != nil {
		return err
	}
	if err := member.Refuses(s.machine.Data, s.machine.ID); err != nil {
		return err
	}
	if err := checkInChildProcess(ctx, s.machine.Data); err != nil {
		return err
	}

	unserved := unservedServices(&s.office)
	for _, name := range unserved {
		fmt.Printf("%s: no desk serves %q, so no tickets are issued for it. Add the service to a desk, or remove it.\n", s.machine.Office, name)
	}
	if len(unserved) > 0 {
		fmt.Printf("%s: no other problems found\n", file)
		return nil
	}
	fmt.Printf("%s: no problems found\n", file)
	return nil
}

// unservedServices returns the names of the services that no desk serves, for which residents are always
// turned away.
func unservedServices(p *plan.Plan) (names []string) {
	for _, s := range p.Services {
		if !p.Served(s.ID) {
			names = append(names, s.Name.Main())
		}
	}
	return names
}

// makeKeys creates the office's key and the machine's key, if missing.
func makeKeys(_ context.Context, file string) error {
	m, err := config.ReadMachine(file)
	if err != nil {
		return err
	}
	if m.Joins {
		return fmt.Errorf("%s has no \"id\": add one, or use \"okienko-member new\" or \"join\", which create their own keys", file)
	}
	return cluster.MakeKeys(m.Keys, []cluster.Named{{ID: m.ID, Role: m.Role()}}, time.Now())
}

// manualDayDuration is how long a manually opened day stays open.
const manualDayDuration = 8 * time.Hour

// openDay opens the business day now. It succeeds if the day is already open.
func openDay(flags *flag.FlagSet) func(context.Context, string) error {
	as := asFlag(flags)
	return func(ctx context.Context, file string) error {
		return withSignedInClient(ctx, file, *as, (*cliClient).openDay)
	}
}

func (client *cliClient) openDay(ctx context.Context) error {
	if err := client.waitUntil(ctx, func(f officeSnapshot) bool { return f.revision > 0 }); err != nil {
		return err
	}
	zone, err := time.LoadLocation(client.latest().zone)
	if err != nil {
		return err
	}

	now := client.Now()
	answer, err := client.Do(ctx, queue.OpenDay{
		Date:   calendar.DateOf(now.Time(), zone).String(),
		Opens:  now,
		Closes: now.Add(manualDayDuration),
	})
	if err != nil {
		return err
	}
	if answer.Refusal != nil && answer.Refusal.Code != queue.DayIsOpen {
		return explainRefusal(answer.Refusal)
	}
	return nil
}

// printVersion prints the program's version.
func printVersion(context.Context, string) error {
	fmt.Println("okienko-member", version.Text())
	return nil
}

// printStatus prints the status of this machine's member.
func printStatus(ctx context.Context, file string) error {
	s, err := readSettings(file)
	if err != nil {
		return err
	}
	own := cluster.Member{ID: s.machine.ID, Address: s.machine.LocalAddress()}
	heartbeat, err := cluster.Ask(ctx, s.identity, own)
	if err != nil && !s.machine.Member {
		return errNoMember
	}
	if err != nil {
		return fmt.Errorf("%w. Check that the member is running", err)
	}

	fmt.Printf("member: %s\nleader: %s\ncurrent: %t\nentry: %d\n", heartbeat.Member, heartbeat.Leader, heartbeat.Current, heartbeat.Index)
	if heartbeat.Trouble != feed.NoTrouble {
		fmt.Println("ails:", i18n.Translate("en", "trouble."+string(heartbeat.Trouble), 0, nil)) // scripts may look for this label
	}

	var health cluster.Health
	if heartbeat.Current && cluster.AskMember(ctx, s.identity, own, cluster.AboutHealth, nil, &health) == nil {
		fmt.Print("voters:")
		for _, m := range health.Machines {
			if m.Votes {
				fmt.Print(" ", m.Machine)
			}
		}
		fmt.Printf("\nsettled: %t\n", health.Settled)
	}
	return nil
}
