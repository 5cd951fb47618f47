//go:build unix

package clipboard

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"slices"
	"strings"

	"github.com/jezek/xgb"
	"github.com/jezek/xgb/xproto"
)

// On X11, the program that has copied something owns the clipboard and keeps the data. A reader
// asks the owner for one format, called a target. The owner writes the data into a property of the
// reader's window, in several parts if it is large.

func init() { xgb.Logger.SetOutput(io.Discard) } // it complains of every display that needs no cookie

// fileList is the target for copied files: one URL in each line.
const fileList = "text/uri-list"

// requestor is a window that receives the selection, as section 2 of the ICCCM describes.
type requestor struct {
	conn   *xgb.Conn
	window xproto.Window
}

// connect connects to the display and creates an invisible window.
func connect() (requestor, error) {
	conn, err := xgb.NewConn()
	if err != nil {
		return requestor{}, fmt.Errorf("connect to the display: %w", err)
	}

	window, err := xproto.NewWindowId(conn)
	if err == nil {
		root := xproto.Setup(conn).DefaultScreen(conn).Root
		// The window has no depth, border or visual of its own (the zeros), and is 1 by 1 pixel at 0, 0.
		// It asks for property events, which announce each part of a large transfer.
		err = xproto.CreateWindowChecked(conn, 0, window, root, 0, 0, 1, 1, 0, xproto.WindowClassInputOnly, 0,
			xproto.CwEventMask, []uint32{xproto.EventMaskPropertyChange}).Check()
	}
	if err != nil {
		conn.Close()
	}
	return requestor{conn, window}, err
}

func read(ctx context.Context) (Contents, error) {
	r, err := connect()
	if err != nil {
		return Contents{}, err
	}
	context.AfterFunc(ctx, r.conn.Close) // also ends the wait for an owner that hangs

	// The target TARGETS lists the formats on offer, as atoms of four bytes.
	list, err := r.get("TARGETS")
	if err != nil {
		return Contents{}, err
	}
	var offered []xproto.Atom
	for ; len(list) >= 4; list = list[4:] {
		offered = append(offered, xproto.Atom(xgb.Get32(list)))
	}

	for _, target := range []string{fileList, "image/png", "image/jpeg", "image/webp", "image/bmp", "image/tiff", "image/gif"} {
		if !slices.Contains(offered, r.atom(target)) {
			continue
		}

		data, err := r.get(target)
		isPicture := target != fileList && len(data) > 0
		if err != nil || isPicture {
			return Contents{Picture: data}, err
		}
		if paths := pathsIn(string(data)); len(paths) > 0 {
			return Contents{Paths: paths}, nil
		}
	}
	return Contents{}, nil
}

// pathsIn returns the paths of the files in a list of URLs. It leaves out web addresses, which a
// browser copies along with a picture.
func pathsIn(list string) (paths []string) {
	for line := range strings.Lines(list) {
		if u, err := url.Parse(strings.Trim(line, "\r\n\x00")); err == nil && u.Scheme == "file" {
			paths = append(paths, u.Path)
		}
	}
	return paths
}

// atom returns the X server's number for a name. It returns AtomNone if the connection has failed,
// which the next request reports.
func (r requestor) atom(name string) xproto.Atom {
	reply, err := xproto.InternAtom(r.conn, false, uint16(len(name)), name).Reply()
	if err != nil || reply == nil {
		return xproto.AtomNone
	}
	return reply.Atom
}

var errSilent = errors.New("the program that has copied does not answer")

// get returns the clipboard in one format, or nothing if its owner declines.
//
// The owner answers with a SelectionNotifyEvent. Small data is then in the property, whole. For
// large data, the property has the type INCR instead, and each part follows with a
// PropertyNotifyEvent. The loop ends with the whole data, with the empty last part, or when the
// connection is closed.
func (r requestor) get(target string) (data []byte, err error) {
	into := r.atom("OKIENKO_PASTE") // the property that receives the data
	inParts := false
	xproto.ConvertSelection(r.conn, r.window, r.atom("CLIPBOARD"), r.atom(target), into, xproto.TimeCurrentTime)

	for {
		event, protocolErr := r.conn.WaitForEvent()
		switch e := event.(type) {
		case nil: // an error, or read has closed the connection because its time is up
			return nil, errors.Join(errSilent, protocolErr)
		case xproto.SelectionNotifyEvent:
			if e.Property == xproto.AtomNone {
				return nil, nil
			}
		case xproto.PropertyNotifyEvent:
			if !inParts || e.State != xproto.PropertyNewValue {
				continue
			}
		default:
			continue
		}

		// The data, or its next part, has arrived. Read the property and delete it. An empty part
		// is the last.
		part, err := xproto.GetProperty(r.conn, true /* delete */, r.window, into, xproto.GetPropertyTypeAny, 0, maxBytes/4).Reply() // the length is in units of four bytes

		switch {
		case err != nil || part == nil:
			return nil, errors.Join(errSilent, err)
		case part.BytesAfter > 0 || len(data) > maxBytes:
			return nil, ErrTooLarge
		case !inParts && part.Type == r.atom("INCR"): // deleting the property has asked for the first part
			inParts = true
		case !inParts || len(part.Value) == 0:
			return append(data, part.Value...), nil
		default:
			data = append(data, part.Value...)
		}
	}
}
