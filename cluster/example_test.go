package cluster_test

import (
	"context"
	"fmt"
	"log"
	"net"
	"os"
	"path/filepath"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/queue"
)

// This connects to an office, reads its state, and sends it a command.
func Example() {
	identity, members, stop := startOffice()
	defer stop()

	// A callback must return quickly, and must not keep the state.
	name := make(chan string, 1)
	var once sync.Once
	client := cluster.Open(cluster.ClientConfig{Identity: identity, Members: members, News: func(n cluster.News) {
		if p := &n.State.Queue.Plan; p.Revision > 0 {
			once.Do(func() { name <- p.Name.Main() })
		}
	}})
	defer client.Close()
	fmt.Println("connected to", <-name)

	// An error means that no answer came. What the rules forbid is an answer.
	answer, err := client.Do(context.Background(), queue.IssueTicket{
		Ticket: officetest.ID(1), Service: "id-card", Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "en", Place: "door",
	})
	exitOn(err)
	if answer.Refusal != nil {
		fmt.Println("no ticket:", answer.Refusal.Code)
	}
	// Output:
	// connected to Urząd Gminy Próbna
	// no ticket: day_is_closed
}

// This connects from a computer that has joined its office with a code.
func ExampleLoadJoined() {
	identity, credentials, err := cluster.LoadJoined(joining.FolderIn("path/to/the/data/folder"))
	exitOn(err)
	client := cluster.Open(cluster.ClientConfig{Identity: identity, Members: cluster.MembersOf(credentials)})
	defer client.Close()
}

// startOffice runs an office of one member, which has no opening hours. A real one is run by okienko-member.
func startOffice() (identity *cluster.Identity, members []cluster.Member, stop func()) {
	dir, err := os.MkdirTemp("", "okienko")
	exitOn(err)
	exitOn(cluster.MakeKeys(dir, []cluster.Named{{ID: "door", Role: machines.Kiosk}}, time.Now()))
	identity, err = cluster.LoadIdentity(dir, "door")
	exitOn(err)
	members = []cluster.Member{{ID: "door", Address: freeAddress()}}
	m, err := member.Open(member.Config{
		ID: "door", Listen: members[0].Address, Dir: filepath.Join(dir, "data"), Identity: identity, Members: members, Plan: officetest.Plan(),
	})
	exitOn(err)
	identity, err = cluster.LoadIdentity(dir, "door") // a client needs its own
	exitOn(err)
	return identity, members, func() {
		m.Close()
		os.RemoveAll(dir)
	}
}

// freeAddress returns a local address on which nothing listens.
func freeAddress() string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	exitOn(err)
	defer listener.Close()
	return listener.Addr().String()
}

func exitOn(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
