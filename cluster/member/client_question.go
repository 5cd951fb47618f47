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

// permit returns the person signed in at the asking client, and an error if they may not give the command c.
func (m *Member) permit(from service.Asker, c office.Command) (person string, err error) {
	return service.Permit(serviceHost{m}, from, c)
}

// answer handles a question. Each runs in its own goroutine, since it may wait for a person.
func (m *Member) answer(w *clientConn, f cluster.Frame, reply func(cluster.Reply)) {
	asked, err := cluster.ReadQuestion(f)
	q, known := m.about[asked.About]
	from := service.Asker{Machine: w.peer.Machine, Role: w.peer.Role, Client: asked.Client, Window: w.peer.Window}
	from.Host, _, _ = net.SplitHostPort(w.conn.RemoteAddr().String()) // only for display
	switch {
	case err != nil || !known:
		reply(cluster.Reply{Refused: "unknown_question"})
		return
	case !q.Allows(from):
		reply(cluster.Reply{Refused: "not_allowed"})
		return
	case m.withholdsAnswer(w.peer, asked.About, q):
		reply(cluster.Reply{Retry: true})
		return
	}
	m.asked.Add(1)
	go func() {
		defer m.asked.Done()
		reply(told(q.Tell(m.life, from, asked.Asked)))
	}()
}

// told turns the outcome of a question into its reply.
func told(v any, err error) cluster.Reply {
	var refused *cluster.RefusedError
	switch {
	case errors.Is(err, service.ErrRetry) || errors.Is(err, context.Canceled):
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
