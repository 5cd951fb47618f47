// Command etcdload measures etcd, with which "make bench" compares the office. Its arguments are
// the endpoints of the etcd members. It reads one command from each line of its input, and prints
// the result as a line:
//
//	put CALLERS SECONDS   -> the microseconds that each put took
//	gap SECONDS           -> "ready", and later the longest time without a success, in microseconds
//	seen COUNT            -> the microseconds until a watcher on another member saw each put
//	leader                -> the index of the endpoint that leads, or -1
//
// It is a module of its own, so that its many dependencies are not the product's.
package main

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"strings"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

// value is what each put stores. It is as large as a command of the office.
var value = strings.Repeat("v", 200)

func main() {
	if len(os.Args) < 2 {
		fmt.Fprintln(os.Stderr, "Usage: etcdload ENDPOINT...")
		os.Exit(2)
	}

	in := bufio.NewScanner(os.Stdin)
	for in.Scan() {
		if err := runCommand(os.Args[1:], strings.Fields(in.Text())); err != nil {
			fmt.Println("error", strings.ReplaceAll(err.Error(), "\n", " "))
		}
	}
}

func open(endpoints ...string) (*clientv3.Client, error) {
	return clientv3.New(clientv3.Config{Endpoints: endpoints, DialTimeout: 5 * time.Second, Logger: zap.NewNop()})
}

// runCommand runs the command whose words are given.
func runCommand(endpoints, words []string) error {
	if len(words) == 0 {
		return fmt.Errorf("no order")
	}

	// A command has up to two numbers. Missing ones stay zero.
	var number, seconds int
	_, _ = fmt.Sscan(strings.Join(words[1:], " "), &number, &seconds)

	switch words[0] {
	case "put":
		return put(endpoints, number, time.Duration(seconds)*time.Second)
	case "gap":
		return gap(endpoints, time.Duration(number)*time.Second)
	case "seen":
		return seen(endpoints, number)
	case "leader":
		n, err := leader(endpoints)
		fmt.Println(n)
		return err
	}
	return fmt.Errorf("unknown order %q", words[0])
}

// leader returns the index of the leading endpoint, or -1 if none leads.
func leader(endpoints []string) (int, error) {
	for i, e := range endpoints {
		c, err := open(e)
		if err != nil {
			continue
		}
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		s, err := c.Status(ctx, e)
		cancel()
		c.Close()
		if err == nil && s.Leader == s.Header.MemberId {
			return i, nil
		}
	}
	return -1, nil
}

// put lets several concurrent callers put values for the duration span, and prints how long each
// put took. They use the leader, which is the quickest way.
func put(endpoints []string, callers int, span time.Duration) error {
	leaderIndex, err := leader(endpoints)
	if err != nil || leaderIndex < 0 {
		return fmt.Errorf("nobody leads: %v", err)
	}
	client, err := open(endpoints[leaderIndex])
	if err != nil {
		return err
	}
	defer client.Close()

	took := make([][]int64, callers)
	var all sync.WaitGroup
	end := time.Now().Add(span)
	for i := range callers {
		all.Go(func() {
			for began := time.Now(); began.Before(end); began = time.Now() {
				if _, err := client.Put(context.Background(), fmt.Sprintf("key-%d", i), value); err == nil {
					took[i] = append(took[i], time.Since(began).Microseconds())
				}
			}
		})
	}
	all.Wait()

	out := bufio.NewWriter(os.Stdout)
	for _, some := range took {
		for _, t := range some {
			fmt.Fprint(out, t, " ")
		}
	}
	fmt.Fprintln(out)
	return out.Flush()
}

// gap puts one value after another, with short attempts on any member, and prints the longest time
// in which none succeeded.
func gap(endpoints []string, span time.Duration) error {
	c, err := open(endpoints...)
	if err != nil {
		return err
	}
	defer c.Close()

	fmt.Println("ready")
	longest := time.Duration(0)
	last := time.Now()
	for end := time.Now().Add(span); time.Now().Before(end); {
		ctx, cancel := context.WithTimeout(context.Background(), 100*time.Millisecond)
		_, err := c.Put(ctx, "gap", value)
		cancel()
		if err == nil {
			longest = max(longest, time.Since(last))
			last = time.Now()
		}
	}
	fmt.Println(max(longest, time.Since(last)).Microseconds())
	return nil
}

// seen prints, count times, the delay from a put at one follower to a watcher at the other.
func seen(endpoints []string, count int) error {
	n, err := leader(endpoints)
	if err != nil || n < 0 {
		return fmt.Errorf("nobody leads: %v", err)
	}
	writer, err := open(endpoints[(n+1)%len(endpoints)])
	if err != nil {
		return err
	}
	defer writer.Close()
	watcher, err := open(endpoints[(n+2)%len(endpoints)])
	if err != nil {
		return err
	}
	defer watcher.Close()

	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	events := watcher.Watch(ctx, "seen", clientv3.WithCreatedNotify())
	<-events // the watch has been created

	for range count {
		began := time.Now()
		if _, err := writer.Put(ctx, "seen", value); err != nil {
			return err
		}
		<-events
		fmt.Print(time.Since(began).Microseconds(), " ")
	}
	fmt.Println()
	return nil
}
