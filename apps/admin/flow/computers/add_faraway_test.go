package computers

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow/section"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/machines"
)

// addsFarDisplay fills in the form for a queue display in another building.
func (w *manager) addsFarDisplay(address string) {
	w.tell(section.Open{Item: addID + ":" + string(machines.Hall)}, page.Chose{ID: purposeID, Option: 0})
	w.write(nameID, "Library")
	w.press(farID)
	w.write(outsideAddressID, address)
}

func TestADisplayFarAwayGetsItsAddressAndStoresNoData(t *testing.T) {
	want := Invite{Name: "Library", Role: machines.Hall, Purpose: machines.ForQueue, OutsideAddress: "town.example:7411"}

	w := officeAt(t, office.Level)
	w.addsFarDisplay(" town.example ")
	w.press(nextID)
	if got := w.last(); got != want {
		t.Errorf("for a code: got %+v, want %+v", got, want)
	}
	w.tell(Invited{Code: "7KF-2MQ-X4D", Address: "10.0.0.5:7411"})
	if text := w.says("town.example:7411"); strings.Contains(text, "10.0.0.5") {
		t.Errorf("got %q, want no address that the display cannot reach", text)
	}

	w.addsFarDisplay("town.example")
	w.press(saveAnswersID)
	if got := w.last(); got != (SaveAnswerFile{Invite: want, MaxMachines: 1, IsForOne: true}) {
		t.Errorf("for a file: got %+v, want one for %+v", got, want)
	}
	w.tell(FileSaved{Path: "/files/library.yaml"})
	w.on("answer-file")
	w.says("/files/library.yaml", "do not send it by mail")
}

func TestAnAddressThatCannotBeUsedStaysInTheForm(t *testing.T) {
	for _, button := range []string{nextID, saveAnswersID} {
		for typed, want := range map[string]string{"": "address.missing", "https://town.example": "address.link", "localhost": "address.itself"} {
			w := officeAt(t, office.Level)
			w.addsFarDisplay(typed)
			w.press(button)
			field, _ := w.page().Block(outsideAddressID)
			if len(w.sent) > 0 || field.Value != typed || field.Error.Key != want || w.faultOf(nameID) != "" {
				t.Errorf("%s with %q: got the field %+v and the intents %v, want only %s", button, typed, field, w.sent, want)
			}
		}
	}
}

func TestAnAddressCountsOnlyForADisplayThatIsFarAway(t *testing.T) {
	for name, change := range map[string]any{"nearby after all": page.Pressed{ID: farID}, "a kiosk": page.Chose{ID: roleID, Option: 0}} {
		w := officeAt(t, office.Level)
		w.addsFarDisplay("not an address")
		w.tell(change, page.Pressed{ID: nextID})
		if got := w.last().(Invite); got.OutsideAddress != "" || !got.StaysOn {
			t.Errorf("%s: got %+v, want a computer that stays on, without an address", name, got)
		}
	}
}

func TestAReplacementRemembersTheOutsideAddress(t *testing.T) {
	library := machines.Machine{ID: "l", Name: "Library", Role: machines.Hall, OutsideAddress: "town.example:17411"}
	for want, change := range map[string]any{
		library.OutsideAddress: nil,
		"203.0.113.5:17411":    page.Typed{ID: outsideAddressID, Text: "203.0.113.5:17411"},
		"":                     page.Pressed{ID: farID},
	} {
		w := officeAt(t, office.Level, library)
		w.m.beginReplacing(library)
		w.tell(change, page.Pressed{ID: saveAnswersID})
		if got := w.last().(SaveAnswerFile); got.OutsideAddress != want || got.Replaces != library.ID {
			t.Errorf("got %+v, want a replacement with the address %q", got, want)
		}
	}
}

func TestTheFormOffersNoFileThatCannotBeUsed(t *testing.T) {
	for role, want := range map[machines.Role]bool{machines.Kiosk: true, machines.Editor: true, machines.Admin: false, machines.Web: false} {
		w := officeAt(t, office.Level, keeper("b", "Second"))
		w.tell(section.Open{Item: addID + ":" + string(role)})
		w.press(saveAnswersID)
		if got := len(w.sent) > 0; got != want {
			t.Errorf("%s: got a file %t, want %t", role, got, want)
		}
	}
}
