package accounts

import (
	"bufio"
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/subtle"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/big"
	"net"
	"sync"
	"time"

	"okienko/cluster/joining"
	"okienko/internal/machine/config"
)

// A window sends an [Order] to the computer's service over TLS on a loopback port. Each connection
// carries one order. Every message except the files is a line of JSON:
//
//	window:  request
//	service: reply{Files}        only if the order needs files
//	window:  the files, as a tar stream
//	service: reply{Line}         any number of times
//	service: reply{Done} or reply{Failed}

// Endpoint is where the service accepts orders: a port on loopback, since that works the same on
// every system. The token admits only programs that can read the [SharedMachine]. The certificate
// keeps a window from sending a recovery key to a program that has taken the port of a stopped
// service.
type Endpoint struct {
	Address     string `json:"address"`
	Token       string `json:"token"`
	Certificate []byte `json:"certificate"`
}

type request struct {
	Token string `json:"token"`
	Order Order  `json:"order"`
}

type reply struct {
	Files  bool     `json:"files,omitempty"` // asks the window to send the order's files now
	Line   string   `json:"line,omitempty"`  // a line of output
	Done   bool     `json:"done,omitempty"`
	Failed *Failure `json:"failed,omitempty"`
}

const (
	maxLine        = 64 << 10         // bytes in a line of JSON
	connectTimeout = 10 * time.Second // to connect and send the request
)

// Failure is an order that the service has refused or could not carry out.
type Failure struct {
	Message string `json:"complaint"`
	Code    int    `json:"code"` // as the member program would exit
}

func (f *Failure) Error() string { return f.Message }

// ErrNoService means that the service does not answer.
var ErrNoService = errors.New("the computer's service does not answer; start it, or restart the computer")

func readLine(r *bufio.Reader, v any) error {
	line, err := r.ReadSlice('\n')
	if err != nil {
		return err
	}
	return json.Unmarshal(line, v)
}

// Send has the service carry out an order, and calls onLine, unless it is nil, for each line of
// output. It returns a *[Failure] if the order fails, and [ErrNoService] if the connection does.
func (f Folder) Send(ctx context.Context, o Order, files Files, onLine func(line string)) error {
	shared, _ := f.ReadMachine()
	tlsConfig := &tls.Config{
		MinVersion:         tls.VersionTLS13,
		InsecureSkipVerify: true, // the certificate is compared with the published one instead
		VerifyConnection: func(c tls.ConnectionState) error {
			if !bytes.Equal(c.PeerCertificates[0].Raw, shared.Endpoint.Certificate) {
				return errors.New("another program has its port")
			}
			return nil
		},
	}
	dialer := tls.Dialer{NetDialer: &net.Dialer{Timeout: connectTimeout}, Config: tlsConfig}

	conn, err := dialer.DialContext(ctx, "tcp", shared.Endpoint.Address)
	if err != nil {
		return errors.Join(ErrNoService, err)
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()

	err = json.NewEncoder(conn).Encode(request{Token: shared.Endpoint.Token, Order: o})
	in := bufio.NewReaderSize(conn, maxLine)
	for err == nil {
		var r reply
		err = readLine(in, &r)
		switch {
		case err != nil:
		case r.Failed != nil:
			return r.Failed
		case r.Done:
			return nil
		case r.Files:
			if err := files.send(conn); err != nil {
				return err
			}
		case onLine != nil:
			onLine(r.Line)
		}
	}
	return errors.Join(ErrNoService, err)
}

// Await waits until the service answers, for at most ten seconds. At boot, the service starts at
// the same time as its caller.
func (f Folder) Await(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()

	for {
		if err := f.Send(ctx, Order{Action: Settle}, nil, nil); err == nil || ctx.Err() != nil {
			return err
		}
		time.Sleep(100 * time.Millisecond)
	}
}

// HasTakenOver reports whether the service has taken over an account's machine, whose folder must then run no member.
func (f Folder) HasTakenOver(ctx context.Context, m config.Machine) bool {
	own, err := joining.Folder(m.Identity).Credentials()
	if _, found := f.ReadMachine(); !found || err != nil {
		return false
	}

	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	_ = f.Send(ctx, Order{Action: Settle}, nil, nil) // a service that does not answer decides nothing
	shared, _ := f.ReadMachine()
	return shared.continues(own)
}

// Call is the service's side of one order. It receives the order's files and sends the output.
type Call struct {
	Order Order

	in  *bufio.Reader
	mu  sync.Mutex // guards out
	out *json.Encoder
}

// SendLine sends a line of output.
func (c *Call) SendLine(line string) { c.reply(reply{Line: line}) }

func (c *Call) reply(r reply) {
	c.mu.Lock()
	defer c.mu.Unlock()
	_ = c.out.Encode(r) // fails only if the window has gone
}

// Receive replaces the content of dir with the order's files. The returned context is cancelled
// when the window disconnects.
func (c *Call) Receive(ctx context.Context, dir string) (context.Context, error) {
	c.reply(reply{Files: true})
	if err := receive(c.in, dir); err != nil {
		return ctx, fmt.Errorf("store the files in %s: %w", dir, err)
	}

	ctx, cancel := context.WithCancel(ctx)
	go func() {
		defer cancel()
		_, _ = io.Copy(io.Discard, c.in)
	}()
	return ctx, nil
}

// Listener is the service's side of the Endpoint.
type Listener struct {
	Endpoint Endpoint
	port     net.Listener
}

// Listen opens a loopback port with a new token and certificate.
func Listen() (*Listener, error) {
	public, key, err := ed25519.GenerateKey(nil)
	if err != nil {
		return nil, err
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1)}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, public, key)
	if err != nil {
		return nil, err
	}

	port, err := tls.Listen("tcp", "127.0.0.1:0", &tls.Config{
		MinVersion:   tls.VersionTLS13,
		Certificates: []tls.Certificate{{Certificate: [][]byte{certificate}, PrivateKey: key}},
	})
	if err != nil {
		return nil, fmt.Errorf("listen for the computer's windows: %w", err)
	}

	endpoint := Endpoint{Address: port.Addr().String(), Token: rand.Text(), Certificate: certificate}
	return &Listener{Endpoint: endpoint, port: port}, nil
}

// Serve calls do for each order, in its own goroutine, until ctx is done. It then waits for the
// orders under way.
func (l *Listener) Serve(ctx context.Context, do func(context.Context, *Call) *Failure) {
	var calls sync.WaitGroup
	defer calls.Wait()
	context.AfterFunc(ctx, func() { l.port.Close() })

	for {
		conn, err := l.port.Accept()
		switch {
		case errors.Is(err, net.ErrClosed):
			return
		case err != nil:
			time.Sleep(50 * time.Millisecond) // out of descriptors
		default:
			calls.Go(func() { l.handle(ctx, conn, do) })
		}
	}
}

// handle reads one order from conn and carries it out. A request without the right token gets no
// reply.
func (l *Listener) handle(ctx context.Context, conn net.Conn, do func(context.Context, *Call) *Failure) {
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()

	call := &Call{in: bufio.NewReaderSize(conn, maxLine), out: json.NewEncoder(conn)}
	var r request
	_ = conn.SetDeadline(time.Now().Add(connectTimeout))
	if readLine(call.in, &r) != nil || subtle.ConstantTimeCompare([]byte(r.Token), []byte(l.Endpoint.Token)) != 1 {
		return
	}
	_ = conn.SetDeadline(time.Time{})

	call.Order = r.Order
	failed := do(ctx, call)
	call.reply(reply{Done: failed == nil, Failed: failed})
}
