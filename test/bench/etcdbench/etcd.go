package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"okienko/test/kit/lab"
)

// etcd is an etcd cluster of real processes on loopback, with its load generator. The generator is
// a separate program that reads one command a line:
//
//	put CALLERS SECONDS   answers with the latencies of writes, in microseconds
//	seen COUNT            answers with the times until another node knows each write
//	gap SECONDS           answers "ready", and later with the longest latency
//	leader                answers with the leader's index
//
// A line that starts with "error " reports a failure.
type etcd struct {
	lab      *lab.Lab
	program  string
	name     string
	clients  []string // addresses
	peers    []string
	procs    []*lab.Process
	load     *exec.Cmd
	commands io.WriteCloser
	output   *bufio.Reader
}

// newEtcd starts n nodes and the load generator. program and load are the paths of their programs.
func newEtcd(l *lab.Lab, program, load, name string, n int) (*etcd, error) {
	e := &etcd{lab: l, program: program, name: name, procs: make([]*lab.Process, n)}
	for range 2 * n {
		address, err := freeAddress()
		if err != nil {
			return nil, err
		}
		if len(e.clients) < n {
			e.clients = append(e.clients, "http://"+address)
		} else {
			e.peers = append(e.peers, "http://"+address)
		}
	}

	for i := range n {
		if err := e.start(i); err != nil {
			return nil, err
		}
	}
	return e, e.startLoad(load)
}

func (e *etcd) id(i int) string { return fmt.Sprintf("%s-%d", e.name, i+1) }

// start starts the i-th node with etcd's default settings.
func (e *etcd) start(i int) (err error) {
	var initialCluster []string
	for j, p := range e.peers {
		initialCluster = append(initialCluster, e.id(j)+"="+p)
	}

	e.procs[i], err = e.lab.Start(e.id(i), []string{"ETCD_UNSUPPORTED_ARCH="}, e.program,
		"--name", e.id(i), "--data-dir", filepath.Join(e.lab.Dir, e.id(i)), "--log-level", "error",
		"--listen-client-urls", e.clients[i], "--advertise-client-urls", e.clients[i],
		"--listen-peer-urls", e.peers[i], "--initial-advertise-peer-urls", e.peers[i],
		"--initial-cluster", strings.Join(initialCluster, ","), "--initial-cluster-state", "new")
	return err
}

func (e *etcd) startLoad(program string) (err error) {
	e.load = exec.Command(program, e.clients...)
	e.commands, err = e.load.StdinPipe()
	if err != nil {
		return err
	}
	out, err := e.load.StdoutPipe()
	if err != nil {
		return err
	}

	e.output = bufio.NewReader(out)
	if err := e.load.Start(); err != nil {
		return fmt.Errorf("start etcdload: %w", err)
	}
	return nil
}

// send sends a command to the load generator and returns the first line of its answer.
func (e *etcd) send(format string, args ...any) (string, error) {
	if _, err := fmt.Fprintf(e.commands, format+"\n", args...); err != nil {
		return "", err
	}
	return e.readLine()
}

func (e *etcd) readLine() (string, error) {
	line, err := e.output.ReadString('\n')
	if text, failed := strings.CutPrefix(line, "error "); failed {
		err = errors.New("etcd: " + text)
	}
	return strings.TrimSpace(line), err
}

// times sends a command and parses the answer as durations in microseconds.
func (e *etcd) times(format string, args ...any) ([]time.Duration, error) {
	line, err := e.send(format, args...)
	if err != nil {
		return nil, err
	}

	var list []time.Duration
	for word := range strings.FieldsSeq(line) {
		us, err := strconv.Atoi(word)
		if err != nil {
			return nil, err
		}
		list = append(list, time.Duration(us)*time.Microsecond)
	}
	return list, nil
}

// leader waits for a leader and returns its index.
func (e *etcd) leader() (int, error) {
	for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); time.Sleep(100 * time.Millisecond) {
		line, err := e.send("leader")
		if err != nil {
			return 0, err
		}
		if n, err := strconv.Atoi(line); err == nil && n >= 0 {
			return n, nil
		}
	}
	return 0, fmt.Errorf("wait for etcd's leader: %w", errTimeout)
}

func (e *etcd) close() {
	e.commands.Close()
	_ = e.load.Wait()
	for _, p := range e.procs {
		p.Stop()
	}
}
