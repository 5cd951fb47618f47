package main

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/test/kit/lab"
)

// gapSeconds is how many seconds to watch for the longest gap between answers.
const gapSeconds = 4

// failOvers measures the outage when the leader is killed.
func (b *bench) failOvers(ctx context.Context) error {
	ours, theirs, err := b.leaderOutages(ctx, (*lab.Process).Kill)
	if err != nil {
		return err
	}
	reportTime("FailOver/median", median(ours), median(theirs))
	reportTime("FailOver/longest", quantile(ours, 1), quantile(theirs, 1))
	return nil
}

// powerCuts measures the outage when the leader falls silent. Unlike a killed process, a computer
// without power closes none of its connections.
func (b *bench) powerCuts(ctx context.Context) error {
	ours, theirs, err := b.leaderOutages(ctx, (*lab.Process).Freeze)
	if err != nil {
		return err
	}
	reportTime("PowerCut", median(ours), median(theirs))
	return nil
}

// handOvers measures the outage when the leader stops cleanly.
func (b *bench) handOvers(ctx context.Context) error {
	ours, theirs, err := b.leaderOutages(ctx, (*lab.Process).Stop)
	if err != nil {
		return err
	}
	reportTime("HandOver", median(ours), median(theirs))
	return nil
}

// leaderOutages stops our leader and etcd's in turn and returns the outages.
func (b *bench) leaderOutages(ctx context.Context, stop func(*lab.Process)) (ours, theirs []time.Duration, err error) {
	for range b.rounds {
		ourGap, err := b.ourOutage(ctx, stop)
		if err != nil {
			return nil, nil, err
		}
		theirGap, err := b.etcdOutage(stop)
		if err != nil {
			return nil, nil, err
		}
		ours = append(ours, ourGap)
		theirs = append(theirs, theirGap)
	}
	return ours, theirs, nil
}

// ourOutage stops our leader and returns the longest latency seen by a client of another member.
func (b *bench) ourOutage(ctx context.Context, stop func(*lab.Process)) (time.Duration, error) {
	leader, err := b.ours.leader(ctx)
	if err != nil {
		return 0, err
	}

	c := b.ours.client(leader+1, true /* others */, cluster.ClientConfig{})
	defer c.Close()
	if _, err := c.Do(ctx, command(0)); err != nil {
		return 0, err
	}

	var stopping sync.WaitGroup
	stopping.Go(func() {
		time.Sleep(time.Second)
		stop(b.ours.procs[leader])
	})

	longest := time.Duration(0)
	until := time.Now().Add(gapSeconds * time.Second)
	for n := int64(1); time.Now().Before(until); n++ {
		began := time.Now()
		if _, err := c.Do(ctx, command(n)); err != nil {
			return 0, err
		}
		longest = max(longest, time.Since(began))
	}
	stopping.Wait()
	b.ours.procs[leader].Kill() // it may only be frozen
	return longest, b.ours.start(leader)
}

// etcdOutage stops etcd's leader and returns the longest latency seen by its client.
func (b *bench) etcdOutage(stop func(*lab.Process)) (time.Duration, error) {
	leader, err := b.theirs.leader()
	if err != nil {
		return 0, err
	}

	line, err := b.theirs.send("gap %d", gapSeconds)
	if err != nil {
		return 0, err
	}
	if !strings.HasPrefix(line, "ready") {
		return 0, fmt.Errorf("etcd's client answered %q instead of ready", line)
	}

	time.Sleep(time.Second)
	stop(b.theirs.procs[leader])

	line, err = b.theirs.readLine()
	if err != nil {
		return 0, err
	}
	gap, err := time.ParseDuration(line + "us")
	if err != nil {
		return 0, err
	}
	b.theirs.procs[leader].Kill() // it may only be frozen
	return gap, b.theirs.start(leader)
}
