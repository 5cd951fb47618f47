package member

import (
	"context"
	"maps"
	"runtime/pprof"
	"slices"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/office/machines"
)

type (
	loops     = []func(context.Context)
	questions = map[string]service.Question
)

// services lists everything that a member does: first what stands beside the log, then replication.
func (m *Member) services() []service.Service {
	return append([]service.Service{
		{
			Name:  "sources",
			Loops: loops{m.askSources},
		},
		{
			Name:    "contact keys",
			Loops:   loops{m.watchContacts},
			Trusted: loops{m.keepVault},
			Questions: questions{
				cluster.AboutSealContact: {Roles: bookingRoles, Tell: m.sealContact},
				cluster.AboutOpenContact: {Roles: staffRoles, Tell: m.tellContacts},
				cluster.AboutFindPhone:   {Roles: staffRoles, Tell: m.findPhone},
				cluster.AboutKeyHolders:  {Roles: bookingRoles, Tell: m.tellKeyHolders},
				aboutNewKey:              {Roles: service.Holders, Tell: m.takeKey, OfMembers: true},
				aboutKeys:                {Roles: service.Holders, Tell: m.tellKeys, OfMembers: true},
			},
		},
		{
			Name:    "mail",
			Trusted: loops{m.sendMail},
			Questions: questions{
				cluster.AboutMailServer: {Roles: service.Managers, Tell: m.checkMailServer},
			},
		},
		{
			Name:  "media",
			Loops: loops{m.sweepFiles, m.fetchFiles},
			Questions: questions{
				cluster.AboutUpload:     {Roles: service.Managers, Tell: m.admitUpload},
				aboutNewFile:            {Roles: service.Holders, Tell: m.copyNewFile, OfMembers: true},
				cluster.AboutNeighbours: {Roles: service.Holders, Tell: m.tellNeighbours},
			},
		},
		{
			Name:  "backups",
			Loops: loops{m.keepBackups},
			Questions: questions{
				cluster.AboutBackup:       {Roles: machines.Roles(), Tell: m.tellBackup},
				cluster.AboutBackupFolder: {Roles: service.Managers, Tell: m.chooseBackupFolder},
			},
		},
		{
			Name: "statistics",
			Questions: questions{
				cluster.AboutFigures:  {Roles: figureRoles, Tell: m.tellFigures},
				cluster.AboutPastDays: {Roles: figureRoles, Tell: m.tellPastDays},
				cluster.AboutPastDay:  {Roles: figureRoles, Tell: m.tellPastDay},
				cluster.AboutTrace:    {Roles: service.Managers, Tell: m.tellTrace},
			},
		},
		{
			Name: "public view",
			Questions: questions{
				cluster.AboutFreeTimes: {Roles: publicRoles, Tell: m.tellFreeTimes},
				cluster.AboutPublic:    {Roles: publicRoles, Tell: newPublisher(m).tell},
				cluster.AboutBooking:   {Roles: publicRoles, Tell: m.tellBooking},
			},
		},
		{
			Name: "remote control",
			Questions: questions{
				cluster.AboutStatus:   {Roles: reporters, Tell: m.takeStatus},
				cluster.AboutResult:   {Roles: reporters, Tell: m.takeResult},
				cluster.AboutPrograms: {Roles: []machines.Role{machines.Admin, machines.Desk}, Tell: m.tellPrograms},
				cluster.AboutOrder:    {Roles: service.Managers, Tell: m.passOrder},
			},
		},
		{
			Name: "notices",
			Questions: questions{
				cluster.AboutNotices: {Roles: mayTalk, Tell: (&noticeboard{}).exchange},
			},
		},
	}, m.replication()...)
}

// replication lists the parts of the member itself.
func (m *Member) replication() []service.Service {
	return []service.Service{
		{
			Name:  "log",
			Loops: loops{m.batchLoop, m.forwardLoop, m.noteCommitted, m.awaitLostEntries, m.getReady},
			Questions: questions{
				cluster.AboutDiffers: {Roles: machines.Roles(), Tell: m.tellDiffers, OfMembers: true},
				cluster.AboutBefore:  {Roles: machines.Roles(), Tell: m.tellBefore, OfMembers: true},
			},
		},
		{
			Name:  "duties",
			Loops: loops{m.doDuties},
		},
		{
			Name:  "voters",
			Loops: loops{m.oversee, m.measure, m.sayLeaderless, m.findAwaited},
			Questions: questions{
				cluster.AboutSelf:    {Roles: machines.Roles(), Tell: m.tellSelf},
				cluster.AboutHealth:  {Roles: machines.Roles(), Tell: m.tellHealth},
				cluster.AboutLeaving: {Roles: machines.Roles(), Tell: m.tellLeaving, OfMembers: true},
				cluster.AboutReadmit: {Roles: machines.Roles(), Tell: m.tellReadmit, OfMembers: true},
			},
		},
		{
			Name:  "network",
			Loops: loops{m.watchPort, m.announce, m.listenForBeacons, m.followAddress, m.greet},
		},
		{
			Name:  "membership",
			Loops: loops{m.keepIdentity, m.watchRemoval, m.eraseInPublic},
			Questions: questions{
				cluster.AboutInvitation: {Roles: service.Managers, Tell: m.invite},
				cluster.AboutNewcomer:   {Roles: service.Managers, Tell: m.newcomer},
				cluster.AboutConfirming: {Roles: service.Managers, Tell: m.confirming},
				cluster.AboutAuthority:  {Roles: service.Managers, Tell: m.newAuthority},
			},
		},
		{
			Name:  "recovery",
			Loops: loops{m.seekOffice, m.recordWork, m.watchRival},
			Questions: questions{
				cluster.AboutStored:   {Roles: machines.Roles(), Tell: m.tellStored},
				cluster.AboutRecover:  {Roles: service.Managers, Tell: m.recoverHere},
				cluster.AboutReturn:   {Roles: machines.Roles(), Tell: m.welcomeBack, OfMembers: true},
				cluster.AboutReplaced: {Roles: service.Managers, Tell: m.tellReplaced},
			},
		},
		{
			Name:  "disk",
			Loops: loops{m.watchDisk, m.watchDiskSpace},
		},
		{
			Name:  "history",
			Loops: loops{m.keepHistory},
		},
	}
}

// start serves the port, and runs the services. Profiles show each loop under its service's name.
func (m *Member) start() {
	all := m.services()
	m.about = make(questions)
	for _, s := range all {
		maps.Copy(m.about, s.Questions)
	}
	m.port.serve(m.serveWindow, m.isMember)
	for _, s := range all {
		running := slices.Clone(s.Loops)
		for _, loop := range s.Trusted {
			running = append(running, m.whileTrusted(loop))
		}
		for _, loop := range running {
			m.done.Go(func() { pprof.Do(m.life, pprof.Labels("service", s.Name), loop) })
		}
	}
}
