package cluster

import (
	"errors"
	"testing"
	"time"

	"okienko/cluster/joining"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

// The window was closed while it showed the first recovery key.
func TestAnOfficeIsFinishedWithAKeyThatSomebodyHas(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		folder := joining.FolderIn(t.TempDir())
		first, err := Found(folder, Founding{Machine: "a", Unproven: true, Office: "Town Hall"}, time.Now())
		if err != nil {
			t.Fatal(err)
		}
		if begin, err := FoundingIn(folder); folder.Joined() || begin != nil || err != nil {
			t.Fatalf("the office begins without anybody who can recover it: %v, %v", begin, err)
		}
		second, err := RenewUnfinished(folder)
		if err != nil {
			t.Fatal(err)
		}
		if u, is, err := UnfinishedIn(folder); !is || u.Office != "Town Hall" || err != nil {
			t.Errorf("what waits is %q, %t, %v", u.Office, is, err)
		}
		if err := FinishFounding(folder); err != nil {
			t.Fatal(err)
		}
		begin, err := FoundingIn(folder)
		if !folder.Joined() || begin == nil || err != nil {
			t.Fatalf("the office does not begin: %v", err)
		}
		var s machines.State
		now := queue.At(time.Now())
		if _, refusal := s.Apply(*begin, now); refusal != nil || s.Confirmed != now {
			t.Errorf("refused with %v, confirmed at %d; want none and %d", refusal, s.Confirmed, now)
		}
		if _, err := OpenOffice(&s, second); err != nil {
			t.Errorf("the key that somebody has: %v", err)
		}
		if _, err := OpenOffice(&s, first); !errors.Is(err, ErrWrongKey) {
			t.Errorf("the key that nobody has: got %v, want %v", err, ErrWrongKey)
		}
		if err := FinishFounding(folder); err == nil {
			t.Error("it is finished twice")
		}
	})
}

func TestJoiningDiscardsAnUnfinishedOffice(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		folder := joining.FolderIn(t.TempDir())
		if _, err := Found(folder, Founding{Machine: "a", Unproven: true}, time.Now()); err != nil {
			t.Fatal(err)
		}
		if err := folder.Keep(joining.Credentials{Machine: "m-1"}); err != nil {
			t.Fatal(err)
		}
		if _, is, _ := UnfinishedIn(folder); is {
			t.Error("the folder still has an unfinished office, want none")
		}
		if begin, _ := FoundingIn(folder); begin != nil {
			t.Error("the machine would begin its own office within the other one")
		}
	})
}
