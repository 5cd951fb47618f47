package firststart

import (
	"context"
	"strings"
	"time"

	"okienko/cluster/joining"
	"okienko/internal/appshell"
	"okienko/internal/firststart/flow"
)

// admit runs the member program's admit subcommand. The key is passed on standard input, because other
// programs can see arguments.
func (s *start) admit(ctx context.Context, a flow.Admit) {
	secret, _, err := joining.ParseRecoveryKey(a.Key)
	if err != nil {
		s.loop.Send(flow.Failed{Why: appshell.WrongKey(err)})
		return
	}
	args := []string{"admit", "-key", "-", "-name", a.Machine, "-at", strings.Join(a.Addresses, ",")}
	if a.Rescue {
		args = append(args, "-rescue")
	}
	if a.SetAside {
		args = append(args, "-set-aside")
	}
	admitted, stands := flow.Admitted{Name: a.Machine}, flow.StandsStill{}
	why := s.runMember(ctx, args, secret+"\n", func(line string) {
		switch word, value, _ := strings.Cut(line, ": "); word {
		case "Name": // with a number, if it was taken
			admitted.Name = value
		case "Lacks":
			admitted.Lacks = append(admitted.Lacks, value)
		case "Silent":
			stands.Silent = append(stands.Silent, value)
		case "Complete until":
			stands.Newest, _ = time.Parse(time.RFC3339, value) // as the member program has formatted it
		}
	})
	switch {
	case ctx.Err() != nil:
	case why == "joining."+string(joining.NoMajority):
		s.loop.Send(stands)
	case why != "":
		s.loop.Send(flow.Failed{Why: why})
	default:
		s.loop.Send(admitted)
	}
}
