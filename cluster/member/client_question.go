package member

import (
	"context"
	"encoding/json"
	"errors"
	"slices"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

// asker identifies the sender of a question: the machine, from its certificate, and the client on
// it.
type asker struct {
	Machine machines.ID
	Role    machines.Role
	Client  string
	Window  bool // it has only a pass, even if its machine is a member
}

// A question is a request that a member answers outside the log. roles lists who may ask. tell may
// block; its context is cancelled when the member stops.
type question struct {
	roles []machines.Role
	tell  func(ctx context.Context, from asker, asked json.RawMessage) (any, error)
}

// questions returns the member's question handlers, by topic.
func (m *Member) questions() map[string]question {
	return map[string]question{
		cluster.AboutInvitation:   {managers, m.invite},
		cluster.AboutNewcomer:     {managers, m.newcomer},
		cluster.AboutConfirming:   {managers, m.confirming},
		cluster.AboutSelf:         {machines.Roles(), m.tellSelf},
		cluster.AboutHealth:       {machines.Roles(), m.tellHealth},
		cluster.AboutDiffers:      {machines.Roles(), m.tellDiffers},
		cluster.AboutBefore:       {machines.Roles(), m.tellBefore},
		cluster.AboutReadmit:      {machines.Roles(), m.tellReadmit},
		cluster.AboutLeaving:      {machines.Roles(), m.tellLeaving},
		cluster.AboutBackup:       {machines.Roles(), m.tellBackup},
		cluster.AboutAuthority:    {managers, m.newAuthority},
		cluster.AboutReturn:       {machines.Roles(), m.welcomeBack},
		cluster.AboutStored:       {machines.Roles(), m.tellStored},
		cluster.AboutRecover:      {managers, m.recoverHere},
		cluster.AboutReplaced:     {managers, m.tellReplaced},
		cluster.AboutNotices:      {mayTalk, (&noticeboard{}).exchange},
		cluster.AboutFigures:      {figureRoles, m.tellFigures},
		cluster.AboutPastDays:     {figureRoles, m.tellPastDays},
		cluster.AboutPastDay:      {figureRoles, m.tellPastDay},
		cluster.AboutStatus:       {reporters, m.takeStatus},
		cluster.AboutResult:       {reporters, m.takeResult},
		cluster.AboutPrograms:     {[]machines.Role{machines.Admin, machines.Desk}, m.tellPrograms},
		cluster.AboutOrder:        {managers, m.passOrder},
		cluster.AboutBackupFolder: {managers, m.chooseBackupFolder},
		cluster.AboutSealContact:  {bookingRoles, m.sealContact},
		cluster.AboutOpenContact:  {staffRoles, m.tellContacts},
		cluster.AboutFindPhone:    {staffRoles, m.findPhone},
		cluster.AboutKeyHolders:   {bookingRoles, m.tellKeyHolders},
		cluster.AboutMailServer:   {managers, m.checkMailServer},
		aboutNewKey:               {holderRoles, m.takeKey},
		aboutKeys:                 {holderRoles, m.tellKeys},
		cluster.AboutUpload:       {managers, m.admitUpload},
		aboutNewFile:              {holderRoles, m.copyNewFile},
		cluster.AboutNeighbours:   {holderRoles, m.tellNeighbours},
		cluster.AboutTrace:        {managers, m.tellTrace},
		cluster.AboutFreeTimes:    {publicRoles, m.tellFreeTimes},
		cluster.AboutPublic:       {publicRoles, newPublisher(m).tell},
		cluster.AboutBooking:      {publicRoles, m.tellBooking},
	}
}

// permit returns the person signed in at the asking client, and an error if they may not give the
// command c.
func (m *Member) permit(from asker, c office.Command) (person string, err error) {
	at := queue.At(m.officeTime())
	m.machine.withState(func(s *office.State) {
		person = string(s.People.Who(string(from.Machine), from.Client, at))
		if r := s.Forbids(string(from.Machine), from.Client, c, at); r != nil {
			err = &cluster.RefusedError{Code: string(r.Code)}
		}
	})
	return person, err
}

var errWrongRequest = &cluster.RefusedError{Code: string(queue.WrongRequest)}

// errRetry tells the client to retry, possibly at another member.
var errRetry = errors.New("not now")

// answer handles a question. Each runs in its own goroutine, since it may wait for a person.
func (m *Member) answer(w *clientConn, f cluster.Frame, reply func(cluster.Reply)) {
	asked, err := cluster.ReadQuestion(f)
	q, known := m.about[asked.About]
	from := asker{w.peer.Machine, w.peer.Role, asked.Client, w.peer.Window}
	switch {
	case err != nil || !known:
		reply(cluster.Reply{Refused: "unknown_question"})
		return
	case !mayAsk(q.roles, from.Role), from.Window && slices.Contains(memberQuestions, asked.About):
		reply(cluster.Reply{Refused: "not_allowed"})
		return
	case m.withholdsAnswer(w.peer, asked.About, q):
		reply(cluster.Reply{Retry: true})
		return
	}
	m.asked.Add(1)
	go func() {
		defer m.asked.Done()
		reply(told(q.tell(m.life, from, asked.Asked)))
	}()
}

func mayAsk(roles []machines.Role, role machines.Role) bool {
	for _, r := range roles {
		if r == role {
			return true
		}
	}
	return false
}

// told turns the outcome of a question into its reply.
func told(v any, err error) cluster.Reply {
	var refused *cluster.RefusedError
	switch {
	case errors.Is(err, errRetry) || errors.Is(err, context.Canceled):
		return cluster.Reply{Retry: true}
	case errors.As(err, &refused):
		return cluster.Reply{Refused: refused.Code}
	case err != nil:
		return cluster.Reply{Refused: "failed"}
	}
	body, err := json.Marshal(v)
	if err != nil {
		return cluster.Reply{Refused: "failed"}
	}
	return cluster.Reply{Told: body}
}
