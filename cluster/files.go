package cluster

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/netip"
	"time"

	"okienko/cluster/internal/blob"
	"okienko/office/manifest"
	"okienko/office/signage"
)

// Pictures and films are too large for the log, which has only their checksums ([signage.File]).
// The members store the content. This file uploads content to them; package filecache downloads it,
// and package blob has the transfer protocol.

// Topics of questions about pictures and films.
const (
	AboutUpload     = "upload"     // takes signage.File, returns Upload
	AboutNeighbours = "neighbours" // takes the asker's Neighbour, returns the others'
)

// The codes of the [RefusedError] for a file.
const (
	FileTooLarge = "file_too_large"
	FileEmpty    = "file_empty"
	FileNoSpace  = "file_no_space"
)

// Upload is a member's answer to [AboutUpload]. If the file is not stored yet, the member expects
// it over [ProtocolUpload].
type Upload struct {
	Stored bool `json:"stored,omitempty"` // the member has it, and so has a second member if any can take it
}

// Neighbour is a screen from which other screens can fetch pictures and films.
type Neighbour struct {
	Machine   string           `json:"machine"`
	Addresses []netip.AddrPort `json:"addresses,omitempty"`
}

// maxSends is how often a file is sent to one member before the next is tried. Each attempt resumes
// where the last one broke off.
const maxSends = 3

// PutFile stores a picture or film in the office, and returns the reference to use in a
// [signage.SaveItem]. It returns once two members have the file, or one if no other can take it
// now. A file that no item refers to within a day is dropped. The code of a [*RefusedError] has a
// text for the user.
func (c *Client) PutFile(ctx context.Context, data []byte) (signage.File, error) {
	if code := RefuseSize(int64(len(data))); code != "" {
		return signage.File{}, &RefusedError{code}
	}

	fileManifest := manifest.Of(data)
	file := signage.File{Sum: fileManifest.Address().String(), Size: int64(len(data))}

	lastErr := ErrNoAnswer
	for _, holder := range c.FileHolders() {
		err := c.putAt(ctx, holder, file, fileManifest, data)
		var refused *RefusedError
		switch {
		case err == nil:
			return file, nil
		case ctx.Err() != nil:
			return signage.File{}, context.Cause(ctx)
		case !errors.As(err, &refused):
			c.cfg.Log.Info("a file was not handed in", "member", holder.ID, "error", err)
		case refused.Code != FileNoSpace:
			return signage.File{}, err
		default:
			lastErr = err // another member may have room
		}
	}
	return signage.File{}, fmt.Errorf("store a file in the office: %w", lastErr)
}

// RefuseSize returns the refusal code for a file of this size, or "" if the size is acceptable.
func RefuseSize(size int64) string {
	switch {
	case size <= 0:
		return FileEmpty
	case size > signage.MaxFile:
		return FileTooLarge
	}
	return ""
}

// putAt uploads a file to one member, repeating until that member reports it as stored.
func (c *Client) putAt(ctx context.Context, holder Member, file signage.File, m manifest.Manifest, data []byte) error {
	var sendErr error
	for sent := 0; ; sent++ {
		var upload Upload
		err := askAs(ctx, c.cfg.Identity, holder, c.name, AboutUpload, file, &upload)
		if err != nil || upload.Stored {
			return err
		}

		if sent == maxSends {
			return errors.Join(errors.New("the file does not arrive"), sendErr)
		}
		sendErr = c.upload(ctx, holder, m, data)
	}
}

// upload sends a file's content address to a member, and then serves the pieces that the member
// asks for.
func (c *Client) upload(ctx context.Context, holder Member, m manifest.Manifest, data []byte) error {
	conn, err := c.DialFiles(ctx, holder, ProtocolUpload)
	if err != nil {
		return err
	}
	defer conn.NetConn().Close()

	address := m.Address()
	if _, err := conn.Write(address[:]); err != nil {
		return err
	}
	return blob.ServeBytes(ctx, conn, m, data)
}

// MissingFiles returns the files that none of the members within reach has. It fails if no member
// answers.
func (c *Client) MissingFiles(ctx context.Context, files []signage.File) ([]signage.File, error) {
	hasAnswer := false
	for _, holder := range c.FileHolders() {
		if len(files) == 0 {
			return nil, nil
		}
		if missing, err := c.missingAt(ctx, holder, files); err == nil {
			files = missing
			hasAnswer = true
		}
	}

	if !hasAnswer {
		return nil, fmt.Errorf("look for files in the office: %w", ErrNoAnswer)
	}
	return files, nil

}

// missingAt returns the elements of files that one member does not have.
func (c *Client) missingAt(ctx context.Context, holder Member, files []signage.File) (missing []signage.File, err error) {
	conn, err := c.DialFiles(ctx, holder, ProtocolFiles)
	if err != nil {
		return nil, err
	}
	defer conn.NetConn().Close()

	for _, f := range files {
		address, _ := manifest.ParseSum(f.Sum) // a malformed address is simply not found
		has, err := blob.Offered(conn, address)
		if err != nil {
			return nil, err
		}
		if !has {
			missing = append(missing, f)
		}
	}
	return missing, nil
}

// dialFilesTimeout is longer than dialTimeout: the line may be busy with another file.
const dialFilesTimeout = 2 * time.Second

// DialFiles connects to a machine for a transfer of pictures and films. It fails if that machine
// may not have any; see [Client.SharesFiles].
func (c *Client) DialFiles(ctx context.Context, m Member, protocol string) (*tls.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, dialFilesTimeout)
	defer cancel()
	conn, err := c.cfg.Identity.DialTLS(ctx, m.Address, m.ID, protocol)
	if err != nil {
		return nil, fmt.Errorf("%s does not answer at %s: %w", m.ID, m.Address, err)
	}

	if !c.SharesFiles(PeerOf(conn)) {
		return nil, errors.Join(fmt.Errorf("%s keeps no files", m.ID), conn.NetConn().Close())
	}
	return conn, nil
}

// AddressesOf returns the content addresses of files. It skips malformed addresses, which the
// office's rules do not admit anyway.
func AddressesOf(files []signage.File) []manifest.Sum {
	list := make([]manifest.Sum, 0, len(files))
	for _, f := range files {
		if a, err := manifest.ParseSum(f.Sum); err == nil {
			list = append(list, a)
		}
	}
	return list
}
