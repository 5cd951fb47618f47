package content

import (
	"reflect"
	"slices"

	"okienko/apps/admin/flow/cancelform"
	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/screenform"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// officeView is the section's copy of the office's state, and the current user. Its methods, which
// are spread over the package, answer questions about rights, screens and dates, and format them as
// text.
type officeView struct {
	localTime
	now         queue.Moment
	level       int // the office's feature level
	plan        *plan.Plan
	days        plan.Days // opening days and hours, as the screens show them
	signage     signage.State
	version     int // counts the changes of signage and of the plan
	screenNames map[signage.ScreenID]string
	displays    map[signage.ScreenID]computers.Display // what each screen reports; set by Model.WithReports
	announced   cancelform.Env                         // the same content and time, for the form that cancels an event
	templates   Templates
	env         section.Env
	owner       plan.PersonID // the user who opened the pages; kept after signing out
}

// onUpdate takes over the office's time and, if the message has one, its new state.
func (ov *officeView) onUpdate(update feed.Update) {
	ov.now = update.Now
	ov.zone = update.In(ov.zone)
	ov.announced.Now = ov.now
	ov.announced.Zone = ov.zone
	if update.State == nil {
		return
	}

	if days := update.State.Signage.Days(&update.State.Queue, ov.zone); !reflect.DeepEqual(days, ov.days) {
		ov.plan = days.Plan
		ov.days = days
		ov.version++
	}

	before, s := ov.signage, update.State.Signage
	ov.signage = s
	ov.level = update.State.Machines.Level
	ov.announced.Signage = &s
	hasSameContent := isSameSlice(s.Items, before.Items) && isSameSlice(s.Sources, before.Sources) && isSameSlice(s.Alerts, before.Alerts)
	if !hasSameContent || !isSameSlice(s.Screens, before.Screens) {
		ov.version++
	}

	ov.screenNames = make(map[signage.ScreenID]string, len(s.Screens))
	for _, one := range update.State.Machines.Machines {
		ov.screenNames[signage.ScreenID(one.ID)] = one.Name
	}
}

// may reports whether the user has a right in a unit.
// In an office without PINs nobody is signed in, and everything is allowed.
func (ov *officeView) may(r plan.Right, u plan.UnitID) bool {
	return ov.env.User == "" || ov.plan.MayInUnit(ov.env.User, r, u)
}

func (ov *officeView) mayPublish(u plan.UnitID) bool { return ov.may(plan.PublishContent, u) }

// publishable returns the given units in which the user may publish. It modifies the slice.
func (ov *officeView) publishable(units []plan.UnitID) []plan.UnitID {
	return slices.DeleteFunc(units, func(u plan.UnitID) bool { return !ov.mayPublish(u) })
}

// worksFor reports whether the user writes or approves for a unit.
func (ov *officeView) worksFor(u plan.UnitID) bool {
	return ov.may(plan.WriteContent, u) || ov.may(plan.PublishContent, u)
}

// writableUnits returns the units for which the user may write.
func (ov *officeView) writableUnits() []plan.UnitID {
	return slices.DeleteFunc(screenform.Units(ov.plan), func(u plan.UnitID) bool { return !ov.may(plan.WriteContent, u) })
}

// homeUnit returns the wanted unit if the user may write for it, or else the first for which they may.
func (ov *officeView) homeUnit(wanted plan.UnitID) plan.UnitID {
	own := ov.writableUnits()
	if len(own) == 0 || slices.Contains(own, wanted) {
		return wanted
	}
	return own[0]
}

// isSameSlice reports whether two slices share their elements. The rules replace a slice when they
// change it, so this is a cheap test for "unchanged".
func isSameSlice[T any](a, b []T) bool { return len(a) == len(b) && (len(a) == 0 || &a[0] == &b[0]) }

// isStillLive reports whether an item has a published edition that has not ended.
func (ov *officeView) isStillLive(i signage.Item) bool {
	return slices.ContainsFunc(i.Published(), func(e *signage.Edition) bool { return !ov.hasEnded(i, e) })
}
