package setup

import "testing"

func TestAHallsVolumeAndQuietHours(t *testing.T) {
	w := sit(t, town())
	w.pick(partsID, "places")
	for _, wrong := range []struct{ field, text, fault string }{
		{"volume", "0", "setup.fault_volume"}, {"volume", "150", "setup.fault_volume"}, {"volume", "loud", "setup.fault_volume"},
		{"quiet_hours", "13-13", "setup.fault_quiet_hours"}, {"quiet_hours", "noon", "setup.fault_quiet_hours"},
	} {
		id := "halls[0]." + wrong.field
		w.write(id, wrong.text)
		if w.went(id); w.block(id).Fault.Key != wrong.fault {
			t.Errorf("%s %q: %v", wrong.field, wrong.text, w.block(id).Fault)
		}
	}
	w.write("halls[0].volume", "50 %")
	w.write("halls[0].quiet_hours", "22-6")
	w.apply()
	if hall := w.office.Queue.Plan.Halls[0]; hall.Volume != 50 || hall.QuietSpan().String() != "22:00-06:00" || !hall.Quiet(23*60) || !hall.Quiet(0) || hall.Quiet(6*60) {
		t.Errorf("the office has %+v", hall)
	}
}
