package setup

import "testing"

func TestAHallsVolumeAndQuietHours(t *testing.T) {
	w := sit(t, town())
	w.pick(partsID, "places")
	for _, wrong := range []struct{ field, text, fault string }{
		{"volume", "0", "setup.fault_volume"}, {"volume", "150", "setup.fault_volume"}, {"volume", "loud", "setup.fault_volume"},
		{"quiet_hours", "22-6", "setup.fault_quiet_hours"},
	} {
		id := "halls[0]." + wrong.field
		w.write(id, wrong.text)
		if w.went(id); w.block(id).Fault.Key != wrong.fault {
			t.Errorf("%s %q: %v", wrong.field, wrong.text, w.block(id).Fault)
		}
	}
	w.write("halls[0].volume", "50 %")
	w.write("halls[0].quiet_hours", "13-15")
	w.apply()
	if hall := w.office.Queue.Plan.Halls[0]; hall.Volume != 50 || hall.QuietHours.String() != "13:00-15:00" {
		t.Errorf("the office has %+v", hall)
	}
}
