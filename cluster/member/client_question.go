package member

import (
	"context"
	"encoding/json"
	"errors"
	"net"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/office"
)

// A question is a request that a member answers directly, without the log, such as a request for
// its health. services.go lists the topics and their handlers.

// permit returns the person who is signed in at the asking client. It returns an error if that
// person may not give the command c.
func (m *Member) permit(from service.Asker, c office.Command) (person string, err error) {
	return service.Permit(serviceHost{m}, from, c)
}

// onQuestion checks that the client may ask a question, and calls reply exactly once. The handler
// runs in its own goroutine, since it may wait for a person.
func (m *Member) onQuestion(client *clientConn, f cluster.Frame, reply func(cluster.Reply)) {
	question, err := cluster.ReadQuestion(f)
	handler, known := m.questions[question.About]

	from := service.Asker{
		Machine: client.peer.Machine,
		Role:    client.peer.Role,
		Client:  question.Client,
		Window:  client.peer.Window,
	}
	from.Host, _, _ = net.SplitHostPort(client.conn.RemoteAddr().String()) // only for display

	switch {
	case err != nil || !known:
		reply(cluster.Reply{Refused: "unknown_question"})
		return
	case !handler.Allows(from):
		reply(cluster.Reply{Refused: "not_allowed"})
		return
	case m.withholdsAnswer(client.peer, question.About, handler):
		reply(cluster.Reply{Retry: true})
		return
	}

	m.answering.Go(func() {
		reply(replyFor(handler.Answer(m.ctx, from, question.Asked)))
	})
}

// replyFor turns a handler's result and error into the reply that is sent to the client.
func replyFor(result any, err error) cluster.Reply {
	var refused *cluster.RefusedError
	switch {
	case errors.Is(err, service.ErrRetry) || errors.Is(err, context.Canceled):
		return cluster.Reply{Retry: true}
	case errors.As(err, &refused):
		return cluster.Reply{Refused: refused.Code}
	case err != nil:
		return cluster.Reply{Refused: "failed"}
	}

	body, err := json.Marshal(result)
	if err != nil {
		return cluster.Reply{Refused: "failed"}
	}
	return cluster.Reply{Told: body}
}
