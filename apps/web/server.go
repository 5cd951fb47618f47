package main

import (
	"cmp"
	"context"
	"crypto/tls"
	"fmt"
	"log"
	"log/slog"
	"net"
	"net/http"
	"regexp"
	"strings"
	"time"

	"golang.org/x/net/netutil"

	"okienko/apps/web/certify"
	"okienko/internal/machine/config"
)

// Limits against slow and greedy visitors. A live page extends its own write deadline.
const (
	headerTimeout   = 10 * time.Second // also for the TLS handshake
	requestTimeout  = 20 * time.Second
	responseTimeout = time.Minute
	idleTimeout     = time.Minute
	maxHeader       = 16 << 10
	maxConns        = 10_000 // further connections wait to be accepted
)

// shutdownTimeout is how long requests may take to finish when the program ends. Live pages never do;
// they reconnect.
const shutdownTimeout = 2 * time.Second

// server is the HTTP server of one open port.
type server struct {
	listener net.Listener
	http     *http.Server
	log      *slog.Logger

	certificate func(*tls.ClientHelloInfo) *tls.Certificate // nil for plain HTTP
}

func newServer(logger *slog.Logger) *server {
	return &server{log: logger, http: &http.Server{
		ReadHeaderTimeout: headerTimeout,
		ReadTimeout:       requestTimeout,
		WriteTimeout:      responseTimeout,
		IdleTimeout:       idleTimeout,
		MaxHeaderBytes:    maxHeader,
		ErrorLog:          log.New(serverLog{logger}, "", 0),
	}}
}

// listen opens the port of the pages. Nothing is answered before serve is called.
//
// The certificate is the automatic one, or the one in the files that w names, or the uploaded one
// in pair. The uploaded certificate also stands in until an automatic one is issued. Without any
// certificate the port serves plain HTTP.
func listen(w *config.Web, pair []byte, renewer *certify.Renewer, logger *slog.Logger) (*server, error) {
	s := newServer(logger)
	var uploaded *tls.Certificate
	if pair != nil {
		c, err := tls.X509KeyPair(pair, pair)
		if err != nil {
			return nil, err
		}
		uploaded = &c
	}

	var protocols []string
	switch {
	case w.ACME.Name != "":
		protocols = []string{"h2", "http/1.1", certify.Protocol}
		s.certificate = func(hello *tls.ClientHelloInfo) *tls.Certificate {
			return cmp.Or(renewer.CertificateFor(hello), uploaded)
		}
	case w.Certificate != "":
		c, err := loadCertificate(w.Certificate, w.Key, logger)
		if err != nil {
			return nil, err
		}
		s.certificate = func(*tls.ClientHelloInfo) *tls.Certificate { return c.get() }
	case uploaded != nil:
		s.certificate = func(*tls.ClientHelloInfo) *tls.Certificate { return uploaded }
	}
	if s.certificate != nil {
		s.http.TLSConfig = &tls.Config{
			MinVersion:     tls.VersionTLS12,
			NextProtos:     protocols,
			GetCertificate: func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) { return s.certificate(hello), nil },
		}
	}

	listener, err := net.Listen("tcp", w.Listen)
	if err != nil && !w.SetsServing {
		return nil, err // the manager's window adds its own advice
	}
	if err != nil {
		return nil, fmt.Errorf("%w. Stop the program that uses this port, or set another address under \"listen\" in the section \"web\"", err)
	}
	s.listener = netutil.LimitListener(newLimitedListener(listener, w.Proxies, s.certificate != nil, logger), maxConns)
	return s, nil
}

// listenPlain opens port 80, which serves no page and so is open to everybody.
func listenPlain(address string, logger *slog.Logger) (*server, error) {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return nil, err
	}
	s := newServer(logger)
	s.http.SetKeepAlivesEnabled(false)
	s.listener = netutil.LimitListener(newLimitedListener(listener, nil, true, logger), maxConns/10)
	return s, nil
}

// serve answers requests until ctx is done, and returns its cause.
func (s *server) serve(ctx context.Context, pages http.Handler) (err error) {
	s.http.Handler = pages
	scheme := "http"
	accept := s.http.Serve
	if s.http.TLSConfig != nil {
		scheme = "https"
		accept = func(l net.Listener) error { return s.http.ServeTLS(l, "", "") }
	}
	s.log.Info("the pages are served", "address", scheme+"://"+s.listener.Addr().String()+"/")

	failed := make(chan error, 1)
	go func() { failed <- accept(s.listener) }()
	select {
	case err = <-failed:
		err = fmt.Errorf("serve the pages: %w", err)
	case <-ctx.Done():
		err = context.Cause(ctx)
	}

	finishing, cancel := context.WithTimeout(context.Background(), shutdownTimeout)
	defer cancel()
	_ = s.http.Shutdown(finishing) // what is left is cut off
	_ = s.http.Close()
	return err
}

func (s *server) close() { _ = s.listener.Close() }

// serverLog logs the HTTP server's messages about visitors only for debugging, since anybody could fill
// the log with them. It takes their addresses out, as the privacy notice promises.
type serverLog struct{ log *slog.Logger }

// addressWithPort matches addresses such as "192.0.2.1:443" and "[fe80::1%eth0]:443".
var addressWithPort = regexp.MustCompile(`(\d+(\.\d+){3}|\[[0-9a-f:.]+(%[^\]]+)?\]):\d+`)

func (l serverLog) Write(line []byte) (int, error) {
	level := slog.LevelDebug
	text := addressWithPort.ReplaceAllString(strings.TrimSpace(string(line)), "ADDRESS")
	if strings.Contains(text, ": panic serving") || strings.HasPrefix(text, "http: Accept error") {
		level = slog.LevelError
	}
	l.log.Log(context.Background(), level, text)
	return len(line), nil
}
