package clustertest

import (
	"math/rand/v2"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/signage"
)

// These helpers are for tests of the information screens, and of their pictures and films.

// Display returns the identity of another hall display, making its keys if needed.
func (o *Office) Display(machine string) *cluster.Identity {
	o.T.Helper()
	if err := cluster.MakeKeys(o.Keys, []cluster.Named{{ID: machine, Role: machines.Hall}}, time.Now()); err != nil {
		o.T.Fatal(err)
	}
	return o.Identity(machine)
}

// Film returns bytes that do not compress. The same seed gives the same bytes.
func Film(seed byte, size int) []byte {
	b := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{seed}).Read(b) // never fails
	return b
}

// Put stores a file in the office.
func (w *Window) Put(data []byte) signage.File {
	w.t.Helper()
	w.UntilScreens()
	file, err := w.PutFile(w.t.Context(), data)
	if err != nil {
		w.t.Fatal(err)
	}
	return file
}

// UntilScreens waits until the office's feature level allows commands about information screens.
func (w *Window) UntilScreens() {
	w.t.Helper()
	w.Until("the office has screens", func(s *office.State) bool { return s.Machines.Level >= feature.InformationScreens })
}

// Hang returns the command that publishes a picture file on every screen, as a new item.
func Hang(id signage.ItemID, file signage.File) signage.SaveItem {
	content := signage.Content{
		Kind:  signage.Picture,
		Title: signage.Text{PL: string(id)},
		Media: []signage.Media{{File: file, Width: 16, Height: 9}},
	}
	return signage.SaveItem{
		Ref:     signage.Ref{Item: id},
		Phase:   signage.Published,
		Edition: signage.Edition{Audience: signage.Audience{Everywhere: true}, Content: content},
	}
}

// Eventually waits until ok returns true. what names the awaited state, for the message of a
// failure.
func Eventually(t testing.TB, what string, ok func() bool) {
	t.Helper()
	for deadline := time.Now().Add(2 * timeout); !ok(); time.Sleep(pollInterval) {
		if time.Now().After(deadline) {
			t.Fatalf("waited in vain until %s", what)
		}
	}
}
