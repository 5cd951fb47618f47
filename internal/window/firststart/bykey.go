package firststart

import (
	"context"
	"strings"
	"time"

	"okienko/cluster/joining"
	"okienko/internal/machine/accounts"
	"okienko/internal/window/appshell"
	"okienko/internal/window/firststart/flow"
)

// admit makes this a manager's computer with the recovery key.
func (s *start) admit(ctx context.Context, a flow.Admit) {
	secret, _, err := joining.ParseRecoveryKey(a.Key)
	if err != nil {
		s.loop.Send(flow.Failed{Why: appshell.WrongKey(err)})
		return
	}
	order := accounts.Order{Do: accounts.Admit, Key: secret, Name: a.Machine, At: a.Addresses, Anyway: a.Rescue, SetAside: a.SetAside}
	admitted, stands := flow.Admitted{Name: a.Machine}, flow.StandsStill{}
	var upgrading flow.Upgrading
	why := s.order(ctx, order, nil, func(line string) {
		switch word, value, _ := strings.Cut(line, ": "); word {
		case "Name": // with a number, if it was taken
			admitted.Name = value
		case "Lacks":
			admitted.Lacks = append(admitted.Lacks, value)
		case "Silent":
			stands.Silent = append(stands.Silent, value)
		case "Older":
			upgrading.Older = append(upgrading.Older, value)
		case "Complete until":
			stands.Newest, _ = time.Parse(time.RFC3339, value) // as the member program has formatted it
		}
	})
	switch {
	case ctx.Err() != nil:
	case why == "joining."+string(joining.NoMajority):
		s.loop.Send(stands)
	case why == "joining."+string(joining.OfficeTooOld):
		s.loop.Send(upgrading)
	case why != "":
		s.loop.Send(flow.Failed{Why: why})
	default:
		s.loop.Send(admitted)
	}
}
