package keycopy

import (
	"strings"
	"testing"

	"okienko/internal/status/printjob"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
)

var townHall = Sheet{Key: key, Office: "Town Hall", Lang: "en"}

// after returns the model after some messages, and all intents that they have caused.
func after(msgs ...any) (m Model, all []Intent) {
	m = Model{Key: key}
	for _, msg := range msgs {
		var intents []Intent
		m, intents = m.Update(msg, townHall.Office, townHall.Lang)
		all = append(all, intents...)
	}
	return m, all
}

func press(id string) page.Pressed { return page.Pressed{ID: id} }

// shown returns the texts and values of the first step.
func shown(m Model) (all string) {
	for _, b := range m.DisplayBlocks("en") {
		all += i18n.Localize("en", b.Text) + b.Value + "\n"
	}
	return all
}

var printers = PrintersListed{Names: []string{"Corridor", "Office"}, Current: "Corridor"}

func TestTheDefaultPrinterIsNotUsedUnasked(t *testing.T) {
	if _, intents := after(press(PrintID), printers); len(intents) != 1 || intents[0] != (ListPrinters{}) {
		t.Errorf("before a choice got %v, want only the list", intents)
	}

	doubleClick := press(PrinterID + "Office")
	_, intents := after(press(PrintID), printers, doubleClick, doubleClick, press(PrintID))
	if len(intents) != 2 || intents[1] != (Print{Sheet: townHall, Printer: "Office"}) {
		t.Errorf("got %v, want one sheet on the chosen printer", intents)
	}
}

func TestAJammedSheetIsWithdrawnAndPrintedAgain(t *testing.T) {
	jam := func(stage printjob.Stage) JobChanged {
		return JobChanged{Key: key, Report: printjob.Report{Printer: "Office", Stage: stage, Cause: printjob.Jam}}
	}
	msgs := []any{press(PrintID), printers, press(PrinterID + "Office"), jam(printjob.Waiting), press(WithdrawID), jam(printjob.Withdrawn)}
	m, intents := after(msgs...)
	if text := shown(m); !strings.Contains(text, "jammed") || !strings.Contains(text, "4QLW") || intents[2] != (Withdraw{}) {
		t.Errorf("got %v and the page:\n%s\nwant the job withdrawn, and the cause beside the key", intents, text)
	}

	_, intents = after(append(msgs, press(PrintID), printers, press(PrinterID+"Corridor"))...)
	if got := intents[len(intents)-1]; got != (Print{Sheet: townHall, Printer: "Corridor"}) {
		t.Errorf("got %v, want the sheet on the other printer", got)
	}
}

func TestTheJobOfAnEarlierKeyIsNotReported(t *testing.T) {
	earlier := JobChanged{Key: "another", Report: printjob.Report{Printer: "Office", Stage: printjob.Printed}}
	if m, _ := after(press(PrintID), printers, press(PrinterID+"Office"), earlier); strings.Contains(shown(m), "Printed") {
		t.Errorf("the page says that this key is printed:\n%s", shown(m))
	}
}

func TestWithoutAPrinterTheSheetIsSavedWhereTheUserChooses(t *testing.T) {
	m, intents := after(press(PrintID), PrintersListed{}, press(SaveID))
	if _, asks := intents[1].(page.ChooseFile); !asks || len(intents) != 2 || !strings.Contains(shown(m), "No printer") {
		t.Fatalf("got %v and the page:\n%s\nwant a file dialog, and nothing saved", intents, shown(m))
	}

	const stick = "/media/anna/key.pdf"
	_, intents = after(page.FileChosen{ID: SaveID, Path: stick}, Saved{Path: stick})
	if len(intents) != 1 || intents[0] != (Save{Sheet: townHall, Path: stick}) {
		t.Errorf("got %v, want the sheet saved on the stick, and not deleted", intents)
	}
}

func TestNoFileNameIsProposed(t *testing.T) {
	_, intents := after(press(SaveID))
	if dialog := intents[0].(page.ChooseFile); dialog.Name != "" {
		t.Errorf("the dialog proposes %q, so Enter would save the key", dialog.Name)
	}
}

func TestDeletingTheFileIsConfirmed(t *testing.T) {
	saved := Saved{Path: "/media/anna/key.pdf"}
	if _, intents := after(saved, press(DeleteNowID), press(DeleteID), press(DeleteID), press(DeleteNowID)); len(intents) > 0 {
		t.Errorf("without an open question got %v, want the file kept", intents)
	}

	m, _ := after(saved, press(DeleteID))
	if !strings.Contains(shown(m), "Delete this file?") {
		t.Errorf("the page does not ask:\n%s", shown(m))
	}
	if _, intents := m.Update(press(DeleteNowID), "", "en"); len(intents) != 1 || intents[0] != Delete(saved) {
		t.Errorf("after the confirmation got %v, want the file deleted", intents)
	}
	if _, intents := m.WithTyped(page.Typed{ID: "pin"}).Update(press(DeleteNowID), "", "en"); len(intents) > 0 {
		t.Errorf("after typing got %v, want the question withdrawn", intents)
	}
}
