package chaos

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"okienko/cluster"
	"okienko/internal/sys/sleep"
	"okienko/office"
	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/lab"
)

// Soak is the resource usage of an office under prolonged load without faults.
type Soak struct {
	Seconds    float64            `json:"seconds"`
	Clients    int                `json:"clients"`
	Answered   int64              `json:"answered"`
	Unanswered int64              `json:"open"` // commands without an answer
	Samples    map[string][]Usage `json:"samples"`
}

// Usage is one sample of a process's resources.
type Usage struct {
	Memory int64 `json:"memory"` // resident bytes
	Files  int   `json:"files"`  // open descriptors
}

// Soak parameters. A day lasts a few hundred tickets, and the warm-up fills a member's retained
// log.
const (
	sampleInterval    = time.Second
	dayDuration       = 2 * time.Minute
	warmUpCommands    = 6_000
	commandsPerSecond = 20 // of all clients together
)

// soakRun is a running soak test.
type soakRun struct {
	*site
	clients    []*cluster.Client
	answered   atomic.Int64
	unanswered atomic.Int64 // commands without an answer
	day        atomic.Int64 // business days opened so far
}

// RunSoak runs clients for s.Time and samples the resource usage of the members and this process.
func RunSoak(ctx context.Context, s Settings) (Soak, error) {
	testSite, err := newSite(s)
	if err != nil {
		return Soak{}, err
	}
	defer testSite.close()
	for _, m := range testSite.members {
		m.switchOn()
	}

	soak := &soakRun{site: testSite}
	for i := range crowdSize {
		c := cluster.Open(cluster.ClientConfig{Identity: testSite.identity, Members: testSite.memberList(i)})
		defer c.Close()
		soak.clients = append(soak.clients, c)
	}

	if err := soak.warm(ctx); err != nil {
		return Soak{}, err
	}
	return soak.watch(ctx, s.Time)
}

// warm seats the clerks and sends warmUpCommands commands concurrently.
func (soak *soakRun) warm(ctx context.Context) error {
	l := &load{site: soak.site, clients: soak.clients}
	for i := range series {
		for d := range desksPerRoom {
			if _, err := l.retryCommand(ctx, queue.TakeDesk{Desk: deskID(i, d), Clerk: "clerk of " + string(deskID(i, d))}); err != nil {
				return err
			}
		}
	}

	soak.nextDay(ctx)
	var all sync.WaitGroup
	for i := range soak.clients {
		all.Go(func() {
			for soak.answered.Load() < warmUpCommands && ctx.Err() == nil {
				soak.do(ctx, i, queue.PassTime{})
			}
		})
	}
	all.Wait()
	return ctx.Err()
}

func (soak *soakRun) nextDay(ctx context.Context) {
	// Use a past date, so that the day can be sealed and leaves the state.
	date := time.Date(2000, 1, int(soak.day.Add(1)), 12, 0, 0, 0, time.UTC).Format(time.DateOnly)
	soak.do(ctx, 0, queue.OpenDay{Date: date, Opens: 0, Closes: queue.At(time.Date(2200, 1, 1, 0, 0, 0, 0, time.UTC))})
	soak.sealOldestDay(ctx)
}

// sealOldestDay seals a finished day, if there is one. The leader would wait 24 hours, since the day
// was closed on a later date.
func (soak *soakRun) sealOldestDay(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, dayDuration)
	defer cancel()
	observer := lab.Observe(soak.site.identity, soak.site.memberList(0))
	defer observer.Close()

	s, err := observer.State(ctx)
	if err != nil {
		soak.unanswered.Add(1)
		return
	}
	if seal, _, isOver := history.File(&s.Queue); isOver {
		soak.do(ctx, 0, history.SealDay(seal))
	}
}

func (soak *soakRun) do(ctx context.Context, client int, c office.Command) {
	if _, err := soak.clients[client].Do(ctx, c); err != nil {
		soak.unanswered.Add(1)
		return
	}
	soak.answered.Add(1)
}

// watch runs the clients for span, opens a new day every dayDuration, and samples the resource
// usage.
func (soak *soakRun) watch(ctx context.Context, span time.Duration) (Soak, error) {
	ctx, stop := context.WithTimeout(ctx, span)
	defer stop()
	var working sync.WaitGroup
	for i := range soak.clients {
		working.Go(func() { soak.clerk(ctx, i) })
	}
	working.Go(func() {
		for ctx.Err() == nil {
			sleep.For(ctx, dayDuration)
			if ctx.Err() == nil {
				soak.nextDay(context.WithoutCancel(ctx))
			}
		}
	})

	result := Soak{Clients: len(soak.clients), Samples: make(map[string][]Usage)}
	began := time.Now()
	before := soak.answered.Load()
	for ctx.Err() == nil {
		if err := soak.sample(result.Samples); err != nil {
			return result, err
		}
		sleep.For(ctx, sampleInterval)
	}

	working.Wait()
	result.Seconds = time.Since(began).Seconds()
	result.Answered = soak.answered.Load() - before
	result.Unanswered = soak.unanswered.Load()
	return result, nil
}

// clerk issues and serves tickets, paced so that all clients together send commandsPerSecond.
func (soak *soakRun) clerk(ctx context.Context, i int) {
	roomIndex := i % len(series)
	desk := i / len(series) % desksPerRoom
	work := []func() queue.Command{
		func() queue.Command {
			return queue.IssueTicket{
				Ticket: newTicket(), Service: plan.ServiceID(room(roomIndex)), Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl", Place: "door",
			}
		},
		func() queue.Command { return queue.CallNext{Desk: deskID(roomIndex, desk)} },
		func() queue.Command { return queue.StartServing{Desk: deskID(roomIndex, desk)} },
		func() queue.Command { return queue.FinishServing{Desk: deskID(roomIndex, desk)} },
	}

	for n := 0; ctx.Err() == nil; n++ {
		sleep.For(ctx, rand.N(2*crowdSize*time.Second/commandsPerSecond))
		if ctx.Err() == nil {
			soak.do(context.WithoutCancel(ctx), i, work[n%len(work)]())
		}
	}
}

// sample appends the current usage of each member and of this process to into.
func (soak *soakRun) sample(into map[string][]Usage) error {
	pids := map[string]int{"clients": os.Getpid()}
	for _, m := range soak.members {
		m.mu.Lock()
		pids[m.id] = m.proc.Pid()
		m.mu.Unlock()
	}

	for name, pid := range pids {
		cost, costErr := lab.CostOf(pid)
		files, filesErr := os.ReadDir(fmt.Sprintf("/proc/%d/fd", pid))
		if err := errors.Join(costErr, filesErr); err != nil {
			return fmt.Errorf("look at %s: %w", name, err)
		}
		into[name] = append(into[name], Usage{cost.Memory, len(files)})
	}
	return nil
}

// tableIntervals is the number of time intervals in a soak's table.
const tableIntervals = 6

// Table formats the medians of each interval as Markdown for the docs.
func (s Soak) Table() string {
	var b strings.Builder
	fmt.Fprintf(&b, "| %d clients, %d answers in %.0f minutes, %d commands without one |", s.Clients, s.Answered, s.Seconds/60, s.Unanswered)
	for part := range tableIntervals {
		fmt.Fprintf(&b, " to minute %.0f |", s.Seconds/60*float64(part+1)/tableIntervals)
	}
	b.WriteString(" descriptors |\n|---|" + strings.Repeat("---|", tableIntervals+1) + "\n")

	for _, name := range slices.Sorted(maps.Keys(s.Samples)) {
		list := s.Samples[name]
		fmt.Fprintf(&b, "| %s, MB |", name)
		for part := range tableIntervals {
			m := median(list[len(list)*part/tableIntervals : max(len(list)*(part+1)/tableIntervals, 1)])
			fmt.Fprintf(&b, " %.0f |", float64(m.Memory)/(1<<20))
		}
		fmt.Fprintf(&b, " %d, later %d |\n", list[0].Files, list[len(list)-1].Files)
	}
	return b.String()
}

// Grown returns each process's median usage in the second and the last quarter of the soak.
func (s Soak) Grown() map[string][2]Usage {
	grown := make(map[string][2]Usage)
	for name, list := range s.Samples {
		n := len(list) / 4
		if n > 0 {
			grown[name] = [2]Usage{median(list[n : 2*n]), median(list[len(list)-n:])}
		}
	}
	return grown
}

// median returns the median of the memory and, separately, of the open files.
func median(list []Usage) Usage {
	var memory []int64
	var files []int
	for _, u := range list {
		memory = append(memory, u.Memory)
		files = append(files, u.Files)
	}
	slices.Sort(memory)
	slices.Sort(files)
	return Usage{memory[len(memory)/2], files[len(files)/2]}
}
