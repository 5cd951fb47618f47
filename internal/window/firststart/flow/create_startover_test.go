package flow

import "testing"

func TestStartingOverFoundsAnOfficeWithoutAskingAboutTheOldData(t *testing.T) {
	p := begin(t, Config{Role: "admin", Machine: "Archiwum", Belongs: true, Removed: true, StartsOver: true})
	p.on(stepStart)
	p.pick(newRowID)
	p.write(officeID, "Gmina")
	p.namesManager()
	p.press(nextID)
	if found, _ := p.asked().(CreateOffice); !found.Quarantine {
		t.Errorf("got %+v, want a new office that sets the old data aside", found)
	}
}
