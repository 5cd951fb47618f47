package member

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"io"
	"time"

	"okienko/cluster"
	"okienko/cluster/blob"
	"okienko/cluster/member/internal/service"
	"okienko/internal/sys/clock"
	"okienko/office/machines"
	"okienko/office/manifest"
	"okienko/office/plan"
	"okienko/office/signage"
)

// aboutNewFile asks another member to fetch an upload from the asker. It takes a signage.File.
const aboutNewFile = "new_file"

// admitUpload answers AboutUpload. It expects a file that is missing, and copies one that has arrived
// to a second member. The rest fetch it when an item names it.
func (m *Member) admitUpload(ctx context.Context, from service.Asker, asked json.RawMessage) (any, error) {
	if !m.holdsFiles() {
		return nil, service.ErrRetry
	}
	if _, err := m.permit(from, signage.SaveItem{Unit: plan.AnyUnit, Phase: signage.Draft}); err != nil {
		return nil, err
	}
	_, here, err := m.expectFile(asked)
	if err != nil || !here {
		return cluster.Upload{}, err
	}
	for _, id := range m.otherFileHolders() {
		if err = m.handOn(ctx, id, asked); err == nil {
			break
		}
	}
	if err != nil {
		m.cfg.Log.Warn("a new picture or film is only on this machine until another can take it", "error", err)
	}
	return cluster.Upload{Stored: true}, ctx.Err()
}

// expectFile begins the grace time of a file, and reports whether it is here already.
func (m *Member) expectFile(asked json.RawMessage) (a manifest.Sum, here bool, err error) {
	var file signage.File
	if err = json.Unmarshal(asked, &file); err == nil {
		a, err = manifest.ParseSum(file.Sum)
	}
	if err != nil {
		return a, false, service.ErrWrongRequest
	}
	if code := cluster.RefuseSize(file.Size); code != "" {
		return a, false, &cluster.RefusedError{Code: code}
	}
	if err := m.files.expect(a); err != nil {
		return a, false, err
	}
	if here, err = m.files.intact(a); err != nil || here {
		return a, here, err
	}
	if m.files.Room(uint64(max(file.Size-m.files.Held(a), 0))) != nil {
		return a, false, &cluster.RefusedError{Code: cluster.FileNoSpace}
	}
	return a, false, nil
}

// handOn returns once another member has fetched a file from this one.
func (m *Member) handOn(ctx context.Context, id string, file json.RawMessage) error {
	peer := peerConn{id: id}
	defer peer.close()
	dialling, cancel := context.WithTimeout(ctx, shareFor)
	defer cancel()
	if err := peer.open(dialling, m.directory); err != nil {
		return err
	}
	return peer.ask(ctx, m.directory, aboutNewFile, file, nil)
}

// copyNewFile answers aboutNewFile.
func (m *Member) copyNewFile(ctx context.Context, from service.Asker, asked json.RawMessage) (any, error) {
	if !m.holdsFiles() || !m.isMember(string(from.Machine)) {
		return nil, service.ErrNotAllowed
	}
	a, here, err := m.expectFile(asked)
	if err != nil || here {
		return nil, err
	}
	for {
		if err := m.fetchFile(ctx, string(from.Machine), a); !errors.Is(err, blob.ErrBusy) {
			return nil, err
		}
		clock.Sleep(ctx, m.cfg.Rehearsal.DutyEvery)
	}
}

// takeUpload fetches a file from a manager's window, if admitUpload expects it.
func (m *Member) takeUpload(c *tls.Conn) {
	var a manifest.Sum
	_ = c.SetReadDeadline(time.Now().Add(handshakeFor))
	if _, err := io.ReadFull(c, a[:]); err != nil || cluster.PeerOf(c).Role != machines.Admin || !m.files.fresh(a) {
		return
	}
	if err := m.files.Fetch(m.life, c, a, filePace); err != nil {
		m.cfg.Log.Info("a picture or film did not arrive", "error", err)
	}
	_ = c.CloseWrite()
}
