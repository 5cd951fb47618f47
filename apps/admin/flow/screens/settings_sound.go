package screens

import (
	"cmp"
	"slices"
	"strconv"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// The sound of calls belongs to a hall in the plan, not to a screen. A display's form edits it all
// the same, and can play a test call on that display.

// The IDs of the fields for the sound of calls.
const (
	announceID   = "announce"
	callVolumeID = "call_volume"
	quietID      = "quiet_hours"
)

// announcedHall returns the hall whose calls the form's display announces, or false if there is
// none.
func (m *Model) announcedHall() (plan.Hall, bool) {
	f := m.settings
	switch {
	// The display has not reported its setup yet.
	case f.reported.Machine == "" && len(m.plan.Halls) == 1:
		return m.plan.Halls[0], f.Layout != signage.ContentAlone
	case f.reported.Machine == "" || !f.shownBoard().needsHall():
		return plan.Hall{}, false
	}
	return m.plan.Hall(f.hall)
}

// withSound returns a hall with the typed fields applied, and the errors of those fields. Other
// values are untouched, so that a colleague's changes to them are kept.
func withSound(h plan.Hall, typed page.Fields) (plan.Hall, fieldErrors) {
	errs := fieldErrors{}
	if text, has := typed[announceID]; has {
		h.Announce = plan.Announcement(text)
	}

	if text, has := typed[callVolumeID]; has {
		if ok := screenform.SetVolume(&h, text); !ok {
			errs[callVolumeID] = phrase.T("setup.fault_volume")
		}
	}

	if text, has := typed[quietID]; has {
		if ok := screenform.SetQuietHours(&h, text); !ok {
			errs[quietID] = phrase.T("setup.fault_quiet_hours")
		}
	}
	return h, errs
}

// hallCommand returns the command that changes one hall of the plan.
func (m *Model) hallCommand(h plan.Hall) queue.AdoptPlan {
	p := *m.plan
	p.Revision++
	p.Halls = slices.Clone(p.Halls)
	at := slices.IndexFunc(p.Halls, func(one plan.Hall) bool { return one.ID == h.ID })
	p.Halls[at] = h
	return queue.AdoptPlan{Plan: p}
}

// hallFormCommands returns the command that saves the hall's sound and its waiting area (see
// [withWaiting]), or nil if neither has changed. It also returns the errors of the sound fields.
func (m *Model) hallFormCommands() ([]office.Command, fieldErrors) {
	hall, hasHall := m.announcedHall()
	if !hasHall {
		return nil, nil
	}

	changed, errs := withSound(hall, m.settings.sound.typed)
	desks, desksChanged := withWaiting(m.plan.Desks, hall.ID, m.settings.sound.typed)
	if changed == hall && !desksChanged {
		return nil, errs
	}

	c := m.hallCommand(changed)
	c.Plan.Desks = desks
	return []office.Command{c}, errs
}

// soundFields adds the fields for the sound of calls, if the display announces any.
func (pb *pageBuilder) soundFields() {
	hall, hasHall := pb.announcedHall()
	if !hasHall {
		return
	}
	f := &pb.settings.sound

	// Only a change needs the right, so check a made-up change.
	louder := hall
	louder.Volume++
	whyNot := pb.refusalText(pb.hallCommand(louder))

	hall, _ = withSound(hall, f.typed)
	field := func(id, label, inForce string) *page.Block {
		b := pb.field(f, id, label)
		if _, isTyped := f.typed[id]; !isTyped {
			b.Value = inForce
		}
		b.HalfWidth = true
		b.Off = !whyNot.Empty()
		return b
	}

	announce := func(a plan.Announcement) { f.write(announceID, string(a)) }
	pb.Heading(phrase.T("displayform.sound"))
	announcements := builder.OneOf(hall.Announce, announce, screenform.AnnouncementName, screenform.Announcements()...)
	pb.Select(announceID, "setup.field.announce", announcements).Off = !whyNot.Empty()
	field(callVolumeID, "setup.field.volume", strconv.Itoa(cmp.Or(hall.Volume, plan.FullVolume)))
	field(quietID, "setup.field.quiet_hours", calendartext.FormatHours(hall.QuietSpan())).Empty = phrase.T("setup.none")
	pb.soundTestButton()

	pb.SmallPrint(phrase.T("displayform.sound_for", "Name", hall.Name.In(pb.env.Lang)))
	pb.SmallPrint(whyNot)
	if text, warn := pb.display(pb.screen).SystemSound(); warn {
		pb.Warning(text)
	} else {
		pb.SmallPrint(text)
	}
}

// soundTestButton adds a button that plays a test call, as the check in the list of computers does.
// Whoever may open a screen's settings may use it. A display uses the saved settings, so a changed
// sound is saved first.
func (pb *pageBuilder) soundTestButton() {
	if !pb.display(pb.screen).IsRunning {
		return
	}

	commands, errs := pb.hallFormCommands()
	label := phrase.T("check.do_test.hall")
	if len(commands) > 0 {
		label = phrase.T("displayform.do_save_and_try")
	}

	b := pb.Button("try_sound", label, func() {
		test := soundTest{pb.screen, pb.settings.sound.typed}
		pb.settings.sound.errors = errs
		switch {
		case len(errs) > 0: // The fields show the errors.
		case len(commands) > 0:
			pb.request(pb.nav.Send(job{soundTest: &test}, commands...)...)
		default:
			pb.orderSoundTest(test)
		}
	})
	hasUnsavedHall := pb.settings.reported.Hall != "" && string(pb.settings.hall) != pb.settings.reported.Hall
	b.Off = hasUnsavedHall
	pb.Actions("sound_trial", b)
}
