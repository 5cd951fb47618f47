package computers

import (
	"strconv"
	"strings"
	"testing"

	"okienko/internal/status/feed"
	"okienko/internal/ui/keycopy"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/machines"
)

const newPaper = "AGE-SECRET-KEY-1 7K2F MQ4D 9XWB 3TRA P5NC 8GZH 1VEJ 6YSM 0Q4R 7T2W 9B5K 3DXF 8N1A 2C4E 5F"

// keyed returns a window of an office with a recovery key.
func keyed(t *testing.T) *manager {
	t.Helper()
	w := open(t)
	w.hear(machines.State{Recovery: "age1old", Machines: []machines.Machine{keeper("a", "Back office")}})
	return w
}

func (w *manager) warnsOfPaper() bool {
	return w.told("no_paper") != ""
}

func TestThePaperIsCheckedAgainstTheOffice(t *testing.T) {
	w := keyed(t)
	if !w.warnsOfPaper() {
		t.Error("got no warning, want one until the paper has been checked")
	}
	w.press(string(checkingKey))
	w.press(nextID)
	w.on(checkingKey) // nothing was typed
	w.write(keyID, newPaper)
	w.press(nextID)
	if w.last() != (ReadKey{Text: newPaper}) {
		t.Errorf("got %v, want ReadKey with the typed text", w.last())
	}
	for _, wrong := range []KeyResult{{Reason: "rescue.why_typo"}, {Recipient: "age1other"}} {
		w.tell(wrong)
		w.on(checkingKey)
		if w.faultOf(keyID) == "" {
			t.Errorf("%+v: got no fault, want one under the field", wrong)
		}
	}
	w.tell(KeyResult{Recipient: "age1old"})
	w.acceptKey(t, "age1old")
	w.hear(machines.State{Recovery: "age1old", Confirmed: noon, Machines: []machines.Machine{keeper("a", "Back office")}})
	if w.warnsOfPaper() {
		t.Error("got a warning about the paper after it was checked, want none")
	}
}

// acceptKey simulates the office accepting a recovery key.
func (w *manager) acceptKey(t *testing.T, recipient string) {
	t.Helper()
	send, ok := w.last().(feed.Send)
	if !ok || send.Command != (machines.ConfirmRecoveryKey{Recovery: recipient}) {
		t.Fatalf("got %+v, want ConfirmRecoveryKey for %s", w.last(), recipient)
	}
	w.tell(feed.Answered{Tag: send.Tag, Answer: office.Answer{}})
	w.on(keyConfirmed)
	w.press(nextID)
	w.on(overview)
}

// Until the new key is typed back, cancelling leaves the old one valid.
func TestANewKeyCountsOnceItIsOnPaper(t *testing.T) {
	w := keyed(t)
	w.press(string(replacingKey))
	w.press(nextID)
	if w.last() != (MakeKey{}) {
		t.Fatalf("got %v, want MakeKey", w.last())
	}
	w.tell(KeyResult{Printed: newPaper, Recipient: "age1new"})
	w.on(copyingKey)
	w.press(keycopy.SaveID)
	w.tell(page.FileChosen{ID: w.last().(page.ChooseFile).ID, Path: "/home/anna/key.pdf"})
	if s := w.last().(keycopy.Save); s.Sheet.Key != newPaper || s.Sheet.Office != "Town Hall" {
		t.Errorf("got %+v, want the new key of Town Hall", s)
	}
	w.press(keycopy.PrintID)
	w.tell(keycopy.PrintersListed{Names: []string{"Office"}})
	w.press(keycopy.PrinterID + "Office")
	if p := w.last().(keycopy.Print); p.Sheet.Key != newPaper {
		t.Errorf("got %+v, want the new key printed", p)
	}
	w.tell(keycopy.Saved{Path: "/home/anna/key.pdf"})
	asked := len(w.sent)
	w.press(backID)
	w.on(replacingKey)
	w.press(nextID)
	w.on(copyingKey)
	if w.m.key.paper.Key != newPaper || len(w.sent) != asked {
		t.Errorf("after going back: got the intents %v, want none and the same key", w.sent[asked:])
	}
	w.press(nextID)
	w.press(nextID)
	w.on(retypingKey) // nothing was typed back
	_, lines := keycopy.Lines(newPaper)
	for _, b := range w.page().Left {
		if b.Kind == page.Field {
			line, _ := strconv.Atoi(b.Text.With["Line"])
			place, _ := strconv.Atoi(b.Text.With["Place"])
			w.write(b.ID, strings.Fields(lines[line-1])[place-1])
		}
	}
	w.press(nextID)
	w.acceptKey(t, "age1new")
	if w.m.key.paper.Key != "" {
		t.Error("the window keeps the key")
	}
}

func TestAnOfficeWithoutARecoveryKeyIsLedToOne(t *testing.T) {
	w := open(t)
	register := machines.State{Authorities: []machines.Authority{{}}, Machines: []machines.Machine{keeper("a", "Back office")}}
	w.hear(register)
	w.press(string(replacingKey))
	w.press(nextID)
	if len(w.sent) > 0 {
		t.Error("a key is made while office.key is missing")
	}
	register.Authorities[0].Sealed = []byte("key")
	w.hear(register)
	w.press(nextID)
	w.tell(KeyResult{Printed: newPaper, Recipient: "age1new"})
	w.on(copyingKey)
}
