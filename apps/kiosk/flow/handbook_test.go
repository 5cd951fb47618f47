package flow_test

import (
	"cmp"
	"fmt"
	"testing"

	"okienko/apps/kiosk/keypad"
	"okienko/apps/kiosk/kiosktest"
	"okienko/office/queue"
	"okienko/test/kit/keytable"
)

func TestTheHandbooksKeys(t *testing.T) {
	keytable.Run(t, func(_ *testing.T, scene string) keytable.Window {
		if scene == "listening" {
			return keyedKiosk{listening()}
		}
		return keyedKiosk{newKiosk()}
	})
}

type keyedKiosk struct{ *kiosktest.Kiosk }

// toolkitKeyNames has the keys whose names in the toolkit differ from those in the handbook.
var toolkitKeyNames = map[string]string{"Enter": "Return", "Esc": "Escape", "PageUp": "Prior", "PageDown": "Next"}

func (k keyedKiosk) SendKey(key string) {
	k.Kiosk.PressStroke(keypad.Stroke(cmp.Or(toolkitKeyNames[key], key)))
	k.Settle()
}

func (k keyedKiosk) Facts() []string {
	facts := []string{"screen " + k.Screen().Name, "focus " + k.Screen().Focus, fmt.Sprint("tickets ", len(sent[queue.IssueTicket](k.Kiosk)))}
	for _, i := range k.Other {
		facts = append(facts, fmt.Sprintf("%T", i))
	}

	if len(k.Utterances) > 0 {
		last := k.Utterances[len(k.Utterances)-1]
		facts = append(facts, "says "+last.Sentences[0].Text)
		if last.Rate > 0 {
			facts = append(facts, "speech faster")
		} else if last.Rate < 0 {
			facts = append(facts, "speech slower")
		}
	}
	return facts
}
