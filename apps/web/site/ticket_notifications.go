package site

import (
	"context"
	"strconv"
	"strings"
	"time"

	"okienko/apps/web/notify"
	"okienko/internal/sys/sleep"
	"okienko/office/public"
	"okienko/office/queue"
)

// This file decides when a phone gets a push notification about its ticket, and what it says.
// Package notify stores the subscriptions and sends. A ticket's standing is what its page tells the
// holder now, and its Step says which kind of news that is.

// How long a notification is worth delivering.
const (
	callLifetime    = 2 * time.Minute
	defaultLifetime = 10 * time.Minute
)

// A version names what a notification is about, and a phone is notified whenever its ticket's
// version changes. The values are stored with the subscriptions. versionCall is followed by the
// call's time, and versionAdvice by the cause.
const (
	versionWaiting   = "waiting"
	versionSoon      = "soon"
	versionCall      = "call "
	versionAdvice    = "advice "
	versionAbsent    = "absent"
	versionMissed    = "missed"
	versionKept      = "kept"
	versionRisk      = "risk"
	versionNotToday  = "not today"
	versionAlert     = "alert"
	versionDrill     = "drill"
	versionCancelled = "cancelled"
)

// notificationVersion returns the version of the notification that the ticket's holder should have received
// last. If there is nothing new it returns last, the version that the phone did receive.
func notificationVersion(t *public.Ticket, last string, now queue.Moment) string {
	switch step := t.Step(); {
	case step == public.StepCancelled:
		return versionCancelled
	case step == public.StepNotToday:
		return versionNotToday
	case step == public.StepMissed:
		return versionMissed
	case step == public.StepAlert && t.Drill:
		return versionDrill
	case step == public.StepAlert:
		return versionAlert
	// A call that is older than callLifetime is sent only to replace an alert that the phone still shows.
	case t.Phase == queue.Called && (now.Since(t.Call.At) <= callLifetime || last == versionAlert || last == versionDrill):
		return versionCall + strconv.FormatInt(int64(t.Call.At), 10)
	case t.Phase != queue.Waiting: // after an older call, its holder may be at the desk
		return last
	case step == public.StepNextDay: // the ticket is kept overnight
		return versionKept
	case t.Advice.Given(): // the service is not served now, and the holder is told where to ask
		return versionAdvice + string(t.Advice.Cause)
	case t.Absent: // the holder did not come when called, and will be called again
		return versionAbsent
	case t.Near(): // it is time to come back to the hall
		return versionSoon
	// Once "soon" was sent, it is not taken back for a slightly longer wait, but only if the call
	// is at least FarFrom minutes away or may not come today (Risk). Otherwise a wavering forecast
	// would notify again and again.
	case last == versionSoon && t.EarliestCallMinutes() < public.FarFrom && t.Risk == "":
		return last
	case last == versionKept, last == versionRisk: // these remain until one of the cases above replaces them
		return last
	case t.Risk != "":
		return versionRisk
	}
	return versionWaiting // this replaces whatever else the phone shows
}

// notification describes a ticket's standing as its page does, after the optional first line lead.
func (req *request) notification(t *public.Ticket, version, lead string) notify.Notification {
	s := req.standing(t)
	isDropped := version == versionNotToday && !t.Phase.Live()
	n := notify.Notification{
		Version: version,
		Title:   req.t("push.title", "Number", t.Number),
		Lang:    req.lang,
		IsLast:  version == versionCancelled || isDropped,
		Body:    unmarked(strings.TrimSpace(lead + "\n" + s.Headline + "\n" + strings.Join(s.Lines, "\n"))),
		TTL:     defaultLifetime,
		Contact: req.office.WebAddress,
	}
	if strings.HasPrefix(version, versionCall) {
		n.TTL = callLifetime
	}
	return n
}

// nextNotification is the [notify.Source] of a snapshot, which may be nil. It returns the
// notification to send, or nil if there is nothing new. ended means that the subscription is to be
// erased. A stale snapshot, from an office that no longer answers, notifies nobody.
func (n *snapshot) nextNotification(subscriber notify.Subscriber) (next *notify.Notification, ended bool) {
	if n == nil || n.stale {
		return nil, false
	}

	t := n.tickets[subscriber.Ticket]
	if t == nil || t.Step() == public.StepDone || t.Step() == public.StepGaveUp {
		return nil, true
	}
	if !t.Phase.Live() && subscriber.LastVersion == versionNotToday { // it has ended, as its holder was told
		return nil, true
	}

	version := notificationVersion(t, subscriber.LastVersion, n.asOf)
	if version == subscriber.LastVersion {
		return nil, false
	}

	req := &request{snapshot: *n, lang: subscriber.Lang}
	var lead string
	switch version {
	case versionSoon:
		lead = req.t("push.come_back")
	case versionWaiting:
		// The body names no wait: the forecast may be from before the change, and a notification cannot be corrected.
		next = new(req.notification(t, version, ""))
		next.Body = req.t("push.not_yet")
		return next, false
	}
	return new(req.notification(t, version, lead)), false
}

// notifyPhones runs a round of the notifier at every new snapshot, and every second for retries,
// until ctx is done.
func (s *Site) notifyPhones(ctx context.Context) {
	defer s.cfg.Notifier.Wait()
	for ctx.Err() == nil {
		var replaced chan struct{}
		n := s.latest.Load()
		if n != nil {
			replaced = n.replaced
		}
		s.cfg.Notifier.Notify(time.Now(), n.nextNotification)
		sleep.UnlessWoken(ctx, time.Second, replaced)
	}
}
