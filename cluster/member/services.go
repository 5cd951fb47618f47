package member

import (
	"context"
	"maps"
	"runtime/pprof"
	"slices"

	"okienko/cluster"
	"okienko/cluster/member/internal/noticeboard"
	"okienko/cluster/member/internal/publicview"
	"okienko/cluster/member/internal/remotecontrol"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/member/internal/sources"
	"okienko/cluster/member/internal/statistics"
	"okienko/internal/signage/source"
	"okienko/office/machines"
)

// A service is one job of the member, with its background loops and the questions that it answers.
// This file lists them all. To add a loop or a question, add it to a list here.

type (
	loops     = []func(context.Context)
	questions = map[string]service.Question
)

// services lists everything that a member does: first the jobs such as mail and backups, then replication.
func (m *Member) services() []service.Service {
	fetcher := source.NewFetcher(m.cfg.LocalSources)
	return append([]service.Service{
		sources.New(serviceHost{m}, sources.Config{
			Fetch:      fetcher.Fetch,
			Illustrate: source.NewPhotoFetcher(fetcher, m.media).Illustrate,
			SecretKey:  m.secretKey,
			Interval:   m.cfg.Rehearsal.DutyEvery,
			Idle:       m.cfg.Rehearsal.Idle,
			Log:        m.cfg.Log,
		}),
		m.contacts.Service(),
		m.mailer.Service(),
		m.media.Service(),
		m.backups.Service(),
		statistics.New(serviceHost{m}, statistics.Config{
			Days:       m.blobs,
			Summaries:  m.summaries,
			Interval:   m.cfg.History,
			IsDiskLow:  m.isDiskLow.Load,
			IsKeeperOn: m.isDayKeeperOn,
			Log:        m.cfg.Log,
		}),
		publicview.New(serviceHost{m}, publicview.Config{
			Summaries:  m.summaries,
			DayKeepers: m.dayKeepers,
			LacksKey:   m.contacts.Lacks,
			CanSeal:    m.contacts.CanSeal,
			Changed:    m.fsm.stream.changed,
			Applied:    func() uint64 { index, _ := m.fsm.applied(); return index },
		}),
		remotecontrol.New(serviceHost{m}, remotecontrol.Config{Programs: &m.programs, Log: m.cfg.Log}),
		noticeboard.New(),
		m.eraser.Service(),
		m.trial.Service(),
	}, m.replication()...)
}

// replication lists the parts of the member itself.
func (m *Member) replication() []service.Service {
	return []service.Service{
		{
			Name:  "log",
			Loops: loops{m.batchLoop, m.forwardLoop, m.recordCommitIndex, m.regainLoop, m.readinessLoop},
			Questions: questions{
				cluster.AboutDiffers: {Roles: machines.Roles(), Answer: m.answerDiffers, MembersOnly: true},
				cluster.AboutBefore:  {Roles: machines.Roles(), Answer: m.answerRanBefore, MembersOnly: true},
			},
		},
		{
			Name:  "duties",
			Loops: loops{m.dutyLoop, m.recordClock},
		},
		{
			Name:  "voters",
			Loops: loops{m.controlLoop, m.measureDisk, m.logLeaderless, m.trackAwaitedVoter, m.stayAwake},
			Questions: questions{
				cluster.AboutSelf:    {Roles: machines.Roles(), Answer: m.answerSelf},
				cluster.AboutHealth:  {Roles: machines.Roles(), Answer: m.answerHealth},
				cluster.AboutLeaving: {Roles: machines.Roles(), Answer: m.answerLeaving, MembersOnly: true},
				cluster.AboutReadmit: {Roles: machines.Roles(), Answer: m.answerReadmit, MembersOnly: true},
				aboutStopped:         {Roles: machines.Roles(), Answer: m.answerStopped, MembersOnly: true},
			},
		},
		{
			Name:  "network",
			Loops: loops{m.watchPort, m.announce, m.listenForBeacons, m.followAddress, m.checkPeers},
		},
		{
			Name:  "membership",
			Loops: loops{m.maintainIdentity, m.watchRemoval, m.eraseInPublic},
			Questions: questions{
				cluster.AboutInvitation: {Roles: service.Managers, Answer: m.answerInvitation},
				cluster.AboutNewcomer:   {Roles: service.Managers, Answer: m.invitations.answerNewcomer},
				cluster.AboutConfirming: {Roles: service.Managers, Answer: m.invitations.answerConfirming},
				cluster.AboutAuthority:  {Roles: service.Managers, Answer: m.answerAuthority},
			},
		},
		{
			Name:  "recovery",
			Loops: loops{m.seekOffice, m.recordWork, m.watchOldOffice, m.watchSplit},
			Questions: questions{
				cluster.AboutStored:       {Roles: machines.Roles(), Answer: m.answerStored},
				cluster.AboutRecover:      {Roles: service.Managers, Answer: m.answerRecover},
				cluster.AboutReturn:       {Roles: machines.Roles(), Answer: m.answerReturn, MembersOnly: true},
				cluster.AboutReplaced:     {Roles: service.Managers, Answer: replacedReporter{m}.answerReplaced},
				cluster.AboutLostCalendar: {Roles: service.Managers, Answer: replacedReporter{m}.answerLostCalendar},
			},
		},
		{
			Name:  "disk",
			Loops: loops{m.watchDisk, m.watchDiskSpace},
		},
		{
			Name:  "history",
			Loops: loops{m.days.run},
			Questions: questions{
				aboutDaysHeld: {Roles: machines.Roles(), Answer: m.answerDaysHeld, MembersOnly: true},
			},
		},
	}
}

// start serves the port, and runs the services. Profiles show each loop under its service's name.
func (m *Member) start() {
	all := m.services()
	m.questions = make(questions)
	for _, s := range all {
		maps.Copy(m.questions, s.Questions)
	}

	m.port.serve(m.serveWindow, m.isMember)

	for _, s := range all {
		running := slices.Clone(s.Loops)
		for _, loop := range s.Trusted {
			running = append(running, m.whileTrusted(loop))
		}
		for _, loop := range running {
			m.background.Go(func() { pprof.Do(m.ctx, pprof.Labels("service", s.Name), loop) })
		}
	}
}
