package setup

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/office/plan"
)

func TestAHallsVolumeAndQuietHours(t *testing.T) {
	w := newManager(t, town())
	w.open("places")
	for _, wrong := range []struct{ field, text, fault string }{
		{"volume", "0", "setup.fault_volume"}, {"volume", "150", "setup.fault_volume"}, {"volume", "loud", "setup.fault_volume"},
		{"quiet_hours", "13-13", "setup.fault_quiet_hours"}, {"quiet_hours", "noon", "setup.fault_quiet_hours"},
	} {
		id := "halls[0]." + wrong.field
		w.write(id, wrong.text)
		w.blur(id)
		if w.block(id).Error.Key != wrong.fault {
			t.Errorf("%s %q: got the fault %v, want %s", wrong.field, wrong.text, w.block(id).Error, wrong.fault)
		}
	}
	w.write("halls[0].volume", "50 %")
	w.write("halls[0].quiet_hours", "22-6")
	w.apply()
	if hall := w.office.Queue.Plan.Halls[0]; hall.Volume != 50 || hall.QuietSpan().String() != "22:00-06:00" || !hall.Quiet(23*60) || !hall.Quiet(0) || hall.Quiet(6*60) {
		t.Errorf("the office has %+v, want volume 50, and quiet from 22 to 6", hall)
	}
}

func TestTheDraftIsHeardBeforeItIsApplied(t *testing.T) {
	w := newManager(t, town())
	w.open("places")
	w.write("halls[0].volume", "50")
	w.pick("halls[0].announce", string(plan.SpokenTwice))
	w.press(listenID)
	if l := w.sent[0].(preview.PlaySample); !l.Chime || l.Gain != -10 || len(l.Sentences) != 2 || !strings.Contains(l.Sentences[0], "stanowisk") {
		t.Errorf("got the sample %+v, want a chime at -10 dB and the call twice", l)
	}
	w.open("speech")
	w.press(controls.AddID + "pronunciations")
	w.write("pronunciations[0].written", "Xyz")
	w.write("pronunciations[0].said.pl", "ksyz")
	w.press(listenID)
	if l := w.sent[1].(preview.PlaySample); l.Chime || !strings.Contains(l.Sentences[0], "ksyz") {
		t.Errorf("got the sample %+v, want the spoken form without a chime", l)
	}
	w.update(SampleFailed{NoVoice: true})
	if !strings.Contains(w.statusLine(), "no voice") {
		t.Errorf("got the notice %q, want that there is no voice", w.statusLine())
	}
}
