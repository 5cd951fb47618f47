package firststart

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/internal/machine/accounts"
	"okienko/internal/window/firststart/flow"
)

// A new office is created in two steps. The first generates its recovery key, and the second
// activates the office once the user has written that key down. A program that ends between them
// leaves an unfinished office, which the next start resumes.

// resumeTimeout is how long the first page waits for a service that is busy.
const resumeTimeout = 5 * time.Second

// resumeUnfinished returns the name of an office whose creation was interrupted while its recovery key
// was shown, and generates a new key for it. If there is none, key is empty.
func (s *wizard) resumeUnfinished() (office, key string) {
	if _, serves := s.service(); serves {
		ctx, cancel := context.WithTimeout(context.Background(), resumeTimeout)
		defer cancel()

		// The service's output has a line "Key: ..." and a line with the office's name. A failure
		// is ignored: the key then stays empty, and the first start begins as usual.
		s.runOrder(ctx, accounts.Order{Action: accounts.Resume}, nil /* files */, func(line string) {
			if word, value, _ := strings.Cut(line, ": "); word == "Key" {
				key = value
			} else {
				office = value
			}
		})

		// finish needs both later.
		s.pendingOffice = office
		s.pendingKey = key
		return office, key
	}

	folder := joining.Folder(s.machine.Identity)
	unfinished, isUnfinished, err := cluster.UnfinishedIn(folder)
	if isUnfinished && err == nil {
		key, err = cluster.RenewUnfinished(folder)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
	}
	return unfinished.Office, key
}

// finish activates the new office, now that its recovery key is on paper.
func (s *wizard) finish() flow.Msg {
	if _, serves := s.service(); serves {
		order := accounts.Order{Action: accounts.Finish, Key: s.pendingKey}
		if why := s.runOrder(context.Background(), order, nil /* files */, nil /* onLine */); why != "" {
			return flow.Failed{Reason: why}
		}
		s.saveProgress(progress{Office: s.pendingOffice})
		return flow.Finished{}
	}

	folder := joining.Folder(s.machine.Identity)
	unfinished, _, err := cluster.UnfinishedIn(folder)
	if err == nil {
		err = cluster.FinishFounding(folder)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return flow.Failed{Reason: "welcome.cannot_store"}
	}
	s.saveProgress(progress{Office: unfinished.Office})
	return flow.Finished{}
}
