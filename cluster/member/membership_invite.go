package member

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/service"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/queue"
)

// A manager invites a new computer (the newcomer) through three questions to a member. The first
// creates the invitation, and returns it as a text, a QR code and a short code to type. The second
// waits until a newcomer has typed the short code. Both computers then show the same digits, and
// the third question delivers the manager's confirmation of them. membership_join.go admits the
// newcomer.

// invitations holds the invitations that this member has issued to windows. Their secrets exist
// only here, so a window that switches members requests a new one.
type invitations struct {
	mu   sync.Mutex                  // guards list
	list map[string]*shownInvitation // by invitation ID
}

// shownInvitation is an invitation that a window is displaying.
type shownInvitation struct {
	code    joining.ShortCode
	expires time.Time
	waiting chan joining.Waiting   // a newcomer that has typed the code; one at a time
	answer  chan cluster.Confirmed // the manager's decision
}

// answerInvitation records an invitation in the log and returns its secrets to the asking window.
func (m *Member) answerInvitation(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
	var wanted cluster.Wanted
	if err := json.Unmarshal(args, &wanted); err != nil {
		return nil, service.ErrWrongRequest
	}
	person, err := m.permit(from, machines.InviteMachine{})
	if err != nil {
		return nil, err
	}

	if wanted.Replaces != "" {
		wanted, err = m.completeReplacement(wanted)
		if err != nil {
			return nil, err
		}
	}

	// Refuse or leave out what the office's feature level does not support yet.
	needs := office.Needs(machines.InviteMachine{Invitation: machines.Invitation{Role: wanted.Role, Places: wanted.Places}})
	if m.level() < needs {
		return nil, &cluster.RefusedError{Code: string(machines.LevelNotReached)}
	}
	if m.level() < feature.PublicPlaces {
		wanted.Place = "" // Management asks for it after the upgrade
	}
	if m.level() < feature.DisplayPurpose {
		wanted.Purpose = ""
	}
	if m.level() < feature.OutsideAddresses {
		wanted.OutsideAddress = "" // Management asks for it again at a replacement
	}

	// An invitation for several computers lasts longer, and has no short code. Places is the number
	// of those computers. It is unrelated to Place, which says whether visitors can reach a
	// display.
	isForSeveral := wanted.Places > 0
	validFor := joining.InvitationFor
	if isForSeveral {
		validFor = machines.RollOutFor
	}

	authority, err := m.authority()
	if err != nil {
		return nil, service.ErrRetry // another member may hold the office's key
	}
	invitation := joining.Invitation{
		Office:    m.fsm.officeID(),
		Authority: joining.KeyHash(authority.Certificate),
		Role:      string(wanted.Role),
		Expires:   m.cfg.Clock().Add(validFor).UTC().Truncate(time.Second),
		Addresses: m.newcomersAddresses(),
	}
	_, _ = rand.Read(invitation.Secret[:]) // never fails since Go 1.24

	answer, err := m.submitWithRetry(ctx, machines.InviteMachine{Invitation: machines.Invitation{
		ID:       invitation.ID(),
		Secret:   invitation.Hash(),
		Name:     wanted.Name,
		Role:     wanted.Role,
		Keeps:    wanted.Keeps,
		StaysOn:  wanted.StaysOn,
		Place:    wanted.Place,
		By:       from.Machine,
		Person:   person,
		Expires:  queue.At(invitation.Expires),
		Places:   wanted.Places,
		Replaces: wanted.Replaces,
		Purpose:  wanted.Purpose,

		OutsideAddress: wanted.OutsideAddress,
	}})

	switch {
	case err != nil:
		return nil, err
	case answer.Refusal != nil:
		return nil, &cluster.RefusedError{Code: string(answer.Refusal.Code)}
	case isForSeveral:
		return cluster.Invited{
			ID:        invitation.ID(),
			Text:      invitation.Text(),
			Expires:   invitation.Expires,
			Addresses: invitation.Addresses,
		}, nil
	}
	return m.showInvitation(invitation, wanted.Replaces != "")
}

// showInvitation creates and activates the short code for an invitation.
func (m *Member) showInvitation(invitation joining.Invitation, replaces bool) (cluster.Invited, error) {
	shown := &shownInvitation{
		expires: invitation.Expires,
		waiting: make(chan joining.Waiting),
		answer:  make(chan cluster.Confirmed),
	}
	offer, err := m.reception.ShowOffer(joining.Offer{Invitation: invitation.ID(), Replaces: replaces, Confirm: shown.confirm})
	if err != nil {
		return cluster.Invited{}, service.ErrRetry
	}

	shown.code = offer.Code
	m.invitations.add(invitation.ID(), shown, m.cfg.Clock())
	return cluster.Invited{
		ID:          invitation.ID(),
		Text:        invitation.Text(),
		QR:          invitation.QR(),
		Code:        offer.Code.String(),
		CodeExpires: offer.Expires,
		Expires:     invitation.Expires,
		Addresses:   invitation.Addresses,
	}, nil
}

// add adds an invitation and drops the expired ones.
func (v *invitations) add(id string, shown *shownInvitation, now time.Time) {
	v.mu.Lock()
	defer v.mu.Unlock()

	for other, old := range v.list {
		if now.After(old.expires) {
			delete(v.list, other)
		}
	}

	if v.list == nil {
		v.list = make(map[string]*shownInvitation)
	}
	v.list[id] = shown
}

// find returns the invitation with the given ID, or a refusal.
func (v *invitations) find(id string) (*shownInvitation, error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if s := v.list[id]; s != nil {
		return s, nil
	}
	return nil, &cluster.RefusedError{Code: string(machines.UnknownInvitation)}
}

// confirm passes a newcomer to the window that polls for it, and waits for the person's decision.
func (s *shownInvitation) confirm(ctx context.Context, newcomer joining.Waiting) bool {
	for {
		select {
		case s.waiting <- newcomer: // as often as asked, since a reply may be lost
		case decision := <-s.answer:
			if decision.Machine == newcomer.Machine {
				return decision.Yes
			}
		case <-ctx.Done():
			return false
		}
	}
}

// answerNewcomer waits until somebody has typed the code. After cluster.AwaitFor it returns the
// zero Newcomer, and the window asks again.
func (v *invitations) answerNewcomer(ctx context.Context, _ service.Asker, args json.RawMessage) (any, error) {
	var inviting cluster.Inviting
	if err := json.Unmarshal(args, &inviting); err != nil {
		return nil, service.ErrWrongRequest
	}

	shown, err := v.find(inviting.ID)
	if err != nil {
		return nil, err
	}

	ctx, cancel := context.WithTimeout(ctx, cluster.AwaitFor)
	defer cancel()
	select {
	case w := <-shown.waiting:
		return cluster.Newcomer{Waits: true, Machine: w.Machine, Address: w.Address, Digits: w.Digits}, nil
	case <-ctx.Done():
		if errors.Is(ctx.Err(), context.DeadlineExceeded) {
			return cluster.Newcomer{}, nil
		}
		return nil, service.ErrRetry
	}
}

// answerConfirming delivers a person's answer to whether the digits match.
func (v *invitations) answerConfirming(ctx context.Context, _ service.Asker, args json.RawMessage) (any, error) {
	var decision cluster.Confirmed
	if err := json.Unmarshal(args, &decision); err != nil {
		return nil, service.ErrWrongRequest
	}

	shown, err := v.find(decision.ID)
	if err != nil {
		return nil, err
	}

	ctx, cancel := context.WithTimeout(ctx, cluster.AwaitFor)
	defer cancel()
	select {
	case shown.answer <- decision:
		return struct{}{}, nil
	case <-ctx.Done():
		return nil, &cluster.RefusedError{Code: string(machines.UnknownMachine)}
	}
}

// answerAuthority changes the office's authority at a person's request.
func (m *Member) answerAuthority(ctx context.Context, from service.Asker, _ json.RawMessage) (any, error) {
	if _, err := m.permit(from, machines.ChangeAuthority{}); err != nil {
		return nil, err
	}

	err := m.ChangeAuthority(ctx)
	if errors.Is(err, errNoKey) {
		return nil, service.ErrRetry // another member may hold it
	}
	return struct{}{}, err
}
