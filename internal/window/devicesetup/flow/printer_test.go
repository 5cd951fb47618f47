package flow_test

import (
	"testing"

	"okienko/internal/ui/page"
	"okienko/internal/window/devicesetup/flow"
)

func TestASearchMarksThePrinterThatItDoesNotFind(t *testing.T) {
	const saved = "tcp:10.0.0.5"
	same, other := flow.Printer{Config: saved + ":9100"}, flow.Printer{Config: "tcp:10.0.0.9:9100"}
	for name, c := range map[string]struct {
		found              []flow.Printer
		isMarked, isChosen bool
	}{
		"it is found":      {[]flow.Printer{other, same}, false, true},
		"nothing is found": {nil, true, true}, // it may only be switched off
		"another is found": {[]flow.Printer{other}, true, false},
	} {
		a := kioskAfter(t, flow.Config{}, pick(saved), press("search"), flow.Printers{More: true}, flow.Printers{Found: c.found})
		list, _ := a.m.Page().Block("printers")
		next, _ := a.m.Page().Item("next")
		if row := list.Rows[0]; row.ID != saved || row.Warn != c.isMarked || row.On != c.isChosen || next.Off == c.isChosen {
			t.Errorf("if %s, got the row %+v and Next off: %t, want marked: %t, chosen: %t", name, row, next.Off, c.isMarked, c.isChosen)
		}

		a.tell(pick(other.Config))
		if next, _ := a.m.Page().Item("next"); next.Off {
			t.Errorf("if %s, another printer cannot be chosen", name)
		}
	}
}

func TestAPrintersAddressThatCannotBeDialledStaysInTheForm(t *testing.T) {
	for typed, want := range map[string]string{
		"10.0.0.300": "address.bad_ip", "10.0.0": "address.bad_ip", "10.0.0,9": "address.characters", "10.0.0.9:91000": "address.bad_port",
	} {
		p := kioskAfter(t, flow.Config{}, page.Typed{ID: "address", Text: typed}, press("next")).m.Page()
		if field, _ := p.Block("address"); field.Value != typed || p.Line.Text.Key != want {
			t.Errorf("got %q with the message %q, want %q with %q", field.Value, p.Line.Text.Key, typed, want)
		}
	}
}
