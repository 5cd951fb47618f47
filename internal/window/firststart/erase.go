package firststart

import (
	"context"
	"errors"
	"fmt"
	"os"

	"okienko/cluster/joining"
	"okienko/internal/machine/accounts"
	"okienko/internal/machine/erase"
	"okienko/internal/window/firststart/flow"
)

// eraseData erases what a removed computer holds: first in the system service's folder, and then in
// this account's. The account's folder records that both are done.
func (s *wizard) eraseData(ctx context.Context) flow.Msg {
	service, serves := s.service()
	var err error
	if serves {
		err = service.Send(ctx, accounts.Order{Action: accounts.Erase}, nil /* files */, nil /* onLine */)
	}

	hasOwnData := joining.Belongs(s.machine.Data) // an account that never ran the program has none
	if err == nil && hasOwnData {
		err = erase.Machine(ctx, s.machine, s.file)
	}
	if err == nil {
		return flow.Erased{}
	}

	fmt.Fprintln(os.Stderr, err)
	switch {
	case errors.Is(err, accounts.ErrNoService):
		return flow.Failed{Reason: "accounts.no_service"}
	case errors.Is(err, erase.ErrSharedFolder):
		return flow.Failed{Reason: "erasing.shared_folder"}
	}
	return flow.Failed{Reason: "erasing.files_left"}
}
