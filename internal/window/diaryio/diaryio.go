// Package diaryio executes the requests of the diary, which is the list of appointments in the
// desk's window and in Management. [Executor] has members encrypt, decrypt and search residents'
// contacts, and [Printer] prints slips and day lists.
package diaryio

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"time"

	"okienko/cluster"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/office/booking"
)

// Client is the part of cluster.Client that encrypts ("seals") and decrypts residents' contacts.
type Client interface {
	Ask(ctx context.Context, topic string, args, result any) error
	SealContact(context.Context, booking.Contact) (booking.Sealed, error)
	ResealContact(context.Context, booking.ID, booking.Contact) (booking.Sealed, error)
	OpenContacts(context.Context, []booking.ID) (map[booking.ID]booking.Contact, error)
	WeekNames(context.Context, []booking.ID) (map[booking.ID]string, error)
	NamesToPrint(context.Context, []booking.ID) (map[booking.ID]string, error)
	SearchContacts(context.Context, string) (map[booking.ID]string, error)
}

var _ Client = (*cluster.Client)(nil)

// answerTimeout is how long a member may take.
const answerTimeout = 15 * time.Second

// Executor executes the requests about contacts, which only a holder of their keys can answer.
type Executor struct {
	Client Client
	Log    *slog.Logger // nil is the default one
}

// Do executes a request, and blocks until it has the answer.
func (e Executor) Do(ctx context.Context, r session.Request) (a session.Answer) {
	requestCtx, cancel := context.WithTimeout(ctx, answerTimeout)
	defer cancel()
	go e.cancelIfHoldersAreOff(requestCtx, cancel)

	var err error
	failure := "agenda.not_opened" // the catalogue key for an error; searching and sealing have their own
	switch r := r.(type) {
	case session.OpenContacts:
		a.Tag = r.Tag
		a.Contacts, err = e.Client.OpenContacts(requestCtx, r.Bookings)
	case session.OpenNames:
		a.Tag = r.Tag
		if r.ToPrint {
			a.Names, err = e.Client.NamesToPrint(requestCtx, r.Bookings)
		} else {
			a.Names, err = e.Client.WeekNames(requestCtx, r.Bookings)
		}
	case session.Find:
		a.Tag = r.Tag
		failure = "diary.not_searched"
		a.Names, err = e.Client.SearchContacts(requestCtx, r.Text)
		a.Found = slices.Sorted(maps.Keys(a.Names))
	case session.Seal:
		a.Tag = r.Tag
		failure = "agenda.not_sealed"
		if r.Booking == "" { // a new appointment
			a.Sealed, err = e.Client.SealContact(requestCtx, r.Contact)
		} else {
			failure = "diary.not_resealed"
			a.Sealed, err = e.Client.ResealContact(requestCtx, r.Booking, r.Contact)
		}
	}

	if err == nil {
		if mayLackContacts(r, a) {
			a.OfflineKeyHolders = e.holdersToSwitchOn(ctx)
		}
		return a
	}
	// Only the type is logged, since a request may hold a contact.
	cmp.Or(e.Log, slog.Default()).Warn("the diary's request about contacts has failed", "request", fmt.Sprintf("%T", r), "error", err)
	if refused, ok := errors.AsType[*cluster.RefusedError](err); ok && i18n.Has("refusal."+refused.Code) {
		return session.Answer{Tag: a.Tag, Failure: phrase.T("refusal." + refused.Code)}
	}
	return session.Answer{Tag: a.Tag, Failure: phrase.T(failure), OfflineKeyHolders: e.holdersToSwitchOn(ctx)}
}
