// Command etcdbench compares real members with etcd, in one run on one disk. Ours run with mutual
// TLS and the rules, etcd without TLS. Rounds alternate so that both see the same background
// noise, and results are medians. "make bench" runs it.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"strings"
)

// settings holds the command-line flags.
type settings struct {
	programs, etcd, load, dir, only string
	busy                            bool
	rounds, seconds                 int
}

func main() {
	var s settings
	flag.StringVar(&s.programs, "programs", "build/bin", "folder with okienko-member")
	flag.StringVar(&s.etcd, "etcd", "etcd", "the program of Debian's etcd-server")
	flag.StringVar(&s.load, "etcdload", "build/bin/etcdload", "what puts load on etcd")
	flag.StringVar(&s.dir, "dir", "build/versus", "where everything is kept while it runs: the disk that is measured")
	flag.StringVar(&s.only, "only", "", "some of disk,commits,seen,hand-over,fail-over,power-cut,restart,idle; all if empty")
	flag.BoolVar(&s.busy, "busy", false, "repeat the measures on a day of 10,000 tickets with 60 windows")
	flag.IntVar(&s.rounds, "rounds", 5, "of each measure")
	flag.IntVar(&s.seconds, "seconds", 2, "of each load")
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := run(ctx, s); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(ctx context.Context, s settings) error {
	if err := os.RemoveAll(s.dir); err != nil {
		return err
	}
	defer os.RemoveAll(s.dir)

	b, err := newBench(s)
	if err != nil {
		return err
	}
	defer b.close()

	for _, measure := range []struct {
		name string
		run  func(context.Context) error
	}{
		{"disk", b.disk}, {"commits", b.commits}, {"seen", b.seen}, {"hand-over", b.handOvers},
		{"fail-over", b.failOvers}, {"power-cut", b.powerCuts}, {"restart", b.restart}, {"idle", b.idle},
	} {
		if s.only != "" && !slices.Contains(strings.Split(s.only, ","), measure.name) {
			continue
		}
		if err := measure.run(ctx); err != nil {
			return err
		}
	}

	if !s.busy {
		return nil
	}
	return b.busyDay(ctx)
}
