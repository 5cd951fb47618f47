package websetup

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"encoding/json"
	"errors"
	"html"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"okienko/internal/status/remote"
	"okienko/internal/sys/proxy"
)

// Limits of one request.
const (
	requestTimeout = 8 * time.Second
	maxPage        = 256 << 10
)

// Probe checks that the public address of the web pages, which ends in a slash, leads to one of the
// given web programs. It sends a random challenge, which only a holder of a report's secret can
// answer. It then checks HTTPS, the reverse proxy's headers and the accessibility statement.
func (b Browser) Probe(ctx context.Context, address string, programs []remote.WebReport) (result remote.ProbeResult) {
	challenge := rand.Text()
	response, body, err := get(ctx, address+"echo?challenge="+challenge)
	if err != nil {
		return remote.ProbeResult{Address: requestProblem(err)}
	}

	var echo remote.Echo
	_ = json.Unmarshal(body, &echo) // any other page has no proof
	answering := slices.IndexFunc(programs, func(p remote.WebReport) bool {
		return echo.Proof == remote.EchoProof(p.Secret, challenge)
	})
	if answering < 0 {
		return remote.ProbeResult{Address: wrongServerProblem(response)}
	}
	program := programs[answering]
	result.Secret = program.Secret

	result.HTTPS = remote.Problem{Key: "online.visit.plain"}
	if response.TLS != nil {
		result.Certificate = Describe(response.TLS.PeerCertificates[0])
		result.HTTPS = b.CheckCertificates(response.TLS.PeerCertificates, response.Request.URL.Hostname())
	}

	switch {
	case result.HTTPS.IsSet():
	case !strings.EqualFold((&url.URL{Host: echo.Host}).Hostname(), response.Request.URL.Hostname()):
		result.HTTPS = remote.Problem{Key: "online.visit.header", Param: "Host"}
	case echo.Unnamed:
		result.HTTPS = remote.Problem{Key: "online.visit.header", Param: "X-Forwarded-For"}
	}

	response, body, err = get(ctx, address+"accessibility")
	result.Statement = err == nil && response.StatusCode == http.StatusOK &&
		strings.Contains(html.UnescapeString(string(body)), program.Statement.Contact)
	return result
}

// get fetches a page without following redirects, and returns the response and the start of its
// body.
func get(ctx context.Context, address string) (*http.Response, []byte, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return nil, nil, err
	}

	// Nothing secret is sent. The certificate is checked separately, so that a problem with it is
	// not taken for a problem with the address.
	transport := proxy.Use(&http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}})
	r, err := transport.RoundTrip(request)
	if err != nil {
		return nil, nil, err
	}
	defer r.Body.Close()
	body, err := io.ReadAll(io.LimitReader(r.Body, maxPage))
	return r, body, err
}

// requestProblem explains why a request got no response.
func requestProblem(err error) remote.Problem {
	if dnsErr, ok := errors.AsType[*net.DNSError](err); ok {
		return remote.Problem{Key: "online.visit.no_name", Param: dnsErr.Name, Detail: err.Error()}
	}
	if errors.Is(err, proxy.ErrSignIn) {
		return remote.Problem{Key: "outside.proxy_sign_in"}
	}
	if _, ok := errors.AsType[tls.RecordHeaderError](err); ok {
		return remote.Problem{Key: "online.visit.no_https"}
	}
	return remote.Problem{Key: "online.visit.no_answer", Kind: remote.SilentAddress, Detail: err.Error()}
}

// wrongServerProblem explains a response that did not come from the office's web program.
func wrongServerProblem(r *http.Response) remote.Problem {
	if r.StatusCode == http.StatusProxyAuthRequired {
		return requestProblem(proxy.ErrSignIn)
	}
	if to, err := r.Location(); err == nil {
		return remote.Problem{Key: "online.visit.redirect", Param: to.Scheme + "://" + to.Host}
	}
	if r.StatusCode >= http.StatusBadGateway && r.StatusCode <= http.StatusGatewayTimeout {
		return remote.Problem{Key: "online.visit.gateway", Detail: r.Status}
	}
	return remote.Problem{Key: "online.visit.stranger", Detail: r.Status}
}
