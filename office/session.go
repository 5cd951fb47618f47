package office

import (
	"slices"
	"time"

	"okienko/office/feature"
	"okienko/office/queue"
)

// Session stores a client's recent answers, so that a repeated command gets its original answer and
// is not applied twice. A client is one run of one program. It numbers its commands, and sends a
// command again if no answer arrives.
type Session struct {
	Client  string
	Last    queue.Moment // when it last sent a command
	Answers []Kept       // recent answers, oldest first
}

// Kept is a stored answer with its command's sequence number.
type Kept struct {
	Seq    uint64
	Answer Answer
}

const (
	maxKeptAnswers  = 64             // clients retry only their last few commands
	sessionLifetime = 24 * time.Hour // idle time after which a session expires
)

// storedAnswer returns the stored answer to a repeated command, or false if the command is new. A
// command that is older than all stored answers of a full session gets the refusal TooOld, since
// applying it twice would be worse.
func (s *State) storedAnswer(client string, seq uint64) (Answer, bool) {
	i := s.sessionIndex(client)
	if i < 0 {
		return Answer{}, false
	}

	answers := s.Sessions[i].Answers
	for _, answer := range slices.Backward(answers) {
		if answer.Seq == seq {
			return answer.Answer, true
		}
	}

	if len(answers) == maxKeptAnswers && seq < answers[0].Seq {
		return Answer{Refusal: &queue.Refusal{Code: queue.TooOld}}, true
	}
	return Answer{}, false
}

// Answered reports whether the state has applied a client's command.
func (s *State) Answered(client string, seq uint64) bool {
	_, known := s.storedAnswer(client, seq)
	return known
}

// storeAnswer stores an answer, moves its session to the end of the list, and drops expired
// sessions.
func (s *State) storeAnswer(client string, seq uint64, at queue.Moment, a Answer) {
	session := Session{Client: client}
	if i := s.sessionIndex(client); i >= 0 {
		session = s.Sessions[i]
		s.Sessions = append(s.Sessions[:i], s.Sessions[i+1:]...)
	}

	confirmedNow := at // a clock that has jumped ahead must not expire sessions
	if s.Queue.AtLevel(feature.DoubtedClock) {
		confirmedNow = s.Queue.Certain(at)
	}
	for len(s.Sessions) > 0 && confirmedNow.Since(s.Sessions[0].Last) > sessionLifetime {
		s.Sessions = s.Sessions[1:]
	}

	session.Last = at
	session.Answers = insertAnswer(session.Answers, Kept{seq, a})
	s.Sessions = append(s.Sessions, session)
}

// insertAnswer inserts an answer by sequence number, since a client's commands may arrive out of
// order. It drops the oldest if there are too many.
func insertAnswer(list []Kept, k Kept) []Kept {
	i := len(list)
	for i > 0 && list[i-1].Seq > k.Seq {
		i--
	}
	list = slices.Insert(list, i, k)
	return list[max(0, len(list)-maxKeptAnswers):]
}

// sessionIndex returns the index of a client's session, or -1. It searches from the end, where the
// active clients are.
func (s *State) sessionIndex(client string) int {
	for i, session := range slices.Backward(s.Sessions) {
		if session.Client == client {
			return i
		}
	}
	return -1
}
