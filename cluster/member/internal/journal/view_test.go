package journal

import (
	"testing"

	"github.com/hashicorp/raft"
)

// raft's in-memory store keeps the entries that it is given, long after the files are unmapped.
func TestAStoreMayKeepWhatOpenReplays(t *testing.T) {
	cfg := Config{Dir: t.TempDir(), Owner: "a", Size: 64 << 10}
	if err := Create(cfg); err != nil {
		t.Fatal(err)
	}
	open := func() (*Journal, Store) {
		store := raft.NewInmemStore()
		j, err := Open(cfg, store)
		if err != nil {
			t.Fatal(err)
		}
		return j, store
	}
	j, _ := open()
	if err := j.StoreLog(&raft.Log{Index: 1, Term: 1, Data: []byte("kept")}); err != nil {
		t.Fatal(err)
	}
	if err := j.Close(); err != nil {
		t.Fatal(err)
	}
	j, store := open() // as if the store had lost its last transaction
	defer j.Close()
	var got raft.Log
	if err := store.GetLog(1, &got); err != nil || string(got.Data) != "kept" {
		t.Errorf("the store has %q, %v", got.Data, err)
	}
}
