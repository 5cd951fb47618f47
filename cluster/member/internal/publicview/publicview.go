// Package publicview answers the questions of the web program. That program faces the internet, so
// it gets neither the log nor the state. It gets only what residents may see: the queues, the
// notices, free times and their own bookings.
package publicview

import (
	"context"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/member/internal/summary"
	"okienko/office/machines"
)

// Config is what the service needs besides its host.
type Config struct {
	Summaries *summary.Store // the summaries of sealed days, from which the usual waits are computed

	// DayKeepers returns the members to which this member leaves the past days, or nil if it has them.
	DayKeepers func() []string

	Applied func() uint64          // returns the index of the last entry in the state
	Changed func() <-chan struct{} // returns a channel that is closed at the next entry

	LacksKey func(name string) bool     // reports whether this member lacks a key of contact data
	CanSeal  func(context.Context) bool // reports whether a member that could store a contact is on
}

// publicRoles lists the roles that may ask for what the web pages show.
var publicRoles = []machines.Role{machines.Web, machines.Admin}

// New returns the service.
func New(host service.Host, cfg Config) service.Service {
	p := newPublisher(host, cfg)
	b := &bookings{Config: cfg, host: host}
	return service.Service{
		Name:  "public view",
		Loops: []func(context.Context){p.makeForecasts, p.borrowUsual},
		Questions: map[string]service.Question{
			cluster.AboutPublic:    {Roles: publicRoles, Answer: p.answer},
			cluster.AboutFreeTimes: {Roles: publicRoles, Answer: b.answerFreeTimes},
			cluster.AboutBooking:   {Roles: publicRoles, Answer: b.answerBooking},
			cluster.AboutCode:      {Roles: publicRoles, Answer: newCodes(host).answer},
			cluster.AboutPhoneCode: {Roles: publicRoles, Answer: phoneCodes{host}.answer},
			aboutUsual:             {Roles: machines.Roles(), Answer: p.answerUsual, MembersOnly: true},

			cluster.AboutConfirmation: {Roles: publicRoles, Answer: b.answerConfirmation},
		},
	}
}
