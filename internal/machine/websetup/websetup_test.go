package websetup

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/internal/status/remote"
	"okienko/test/kit/certissuer"
	"okienko/test/kit/suite"
)

func pairOf(o certissuer.Order) tls.Certificate {
	return tls.Certificate{Certificate: [][]byte{o.Leaf.Raw, o.Intermediate.Raw}, PrivateKey: o.Leaf.Key}
}

func TestOnlyTheRegisteredKeySignsAReport(t *testing.T) {
	web, relay := certissuer.Issue(t, "web"), certissuer.Issue(t, "kiosk")
	for name, signer := range map[string]tls.Certificate{
		"web": pairOf(web), "a relay": pairOf(relay), "a relay with its certificate": {Certificate: pairOf(web).Certificate, PrivateKey: relay.Leaf.Key},
	} {
		data, err := Sign(remote.WebReport{Recipient: name}, signer)
		if err != nil {
			t.Fatal(err)
		}
		if r, err := Verify(data, cluster.KeyOf(web.Leaf.Certificate)); (err == nil) != (name == "web") || err == nil && r.Recipient != name {
			t.Errorf("%s: %+v, %v", name, r, err)
		}
	}
}

func TestWhatABrowserWouldWarnOf(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	o := certissuer.Issue(t, "*.gmina.example")
	chain := []*x509.Certificate{o.Leaf.Certificate, o.Intermediate.Certificate}
	for want, c := range map[string]struct {
		host        string
		days, links int
	}{
		"": {"Kolejka.gmina.example", 0, 2}, "other_name": {"gmina.example", 0, 2}, "untrusted": {"a.gmina.example", 0, 1},
		"expired": {"a.gmina.example", 91, 2}, "early": {"a.gmina.example", -1, 2},
	} {
		p := Browser{o.Roots(), time.Now().AddDate(0, 0, c.days)}.CheckCertificates(chain[:c.links], c.host)
		if strings.TrimPrefix(p.Key, "online.cert.") != want || (p.Kind == remote.UntrustedCertificate) != (want == "untrusted") {
			t.Errorf("got %+v, want %q", p, want)
		}
	}
}

func TestAVisitTellsWhatAnswers(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	o := certissuer.Issue(t, "127.0.0.1")
	echo := func(secret, host string, unnamed bool) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			_ = json.NewEncoder(w).Encode(remote.Echo{Proof: remote.EchoProof(secret, r.FormValue("challenge")), Host: host, Unnamed: unnamed})
		}
	}
	mux := http.NewServeMux()
	mux.Handle("/ours/", echo("ours", "127.0.0.1", false))
	mux.Handle("/theirs/", echo("theirs", "127.0.0.1", false))
	mux.Handle("/host/", echo("ours", "backend:8411", false))
	mux.Handle("/unnamed/", echo("ours", "127.0.0.1", true))
	mux.Handle("/moved/", http.RedirectHandler("/ours/", http.StatusFound))
	mux.HandleFunc("/down/", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusBadGateway) })
	mux.HandleFunc("/mute/", func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) })
	plain, s := httptest.NewServer(mux), httptest.NewUnstartedServer(mux)
	s.TLS = &tls.Config{Certificates: []tls.Certificate{pairOf(o)}}
	s.StartTLS()
	defer s.Close()
	defer plain.Close()
	for address, want := range map[string]string{
		s.URL + "/ours/": "|", s.URL + "/theirs/": "stranger|", s.URL + "/": "stranger|", s.URL + "/moved/": "redirect|",
		s.URL + "/down/": "gateway|", s.URL + "/mute/": "no_answer|", s.URL + "/host/": "|headerHost", s.URL + "/unnamed/": "|headerX-Forwarded-For",
		plain.URL + "/ours/": "|plain", "https://" + plain.Listener.Addr().String() + "/": "no_https|",
	} {
		v := Browser{o.Roots(), time.Now()}.Probe(t.Context(), address, []remote.WebReport{{Secret: "ours", Statement: remote.Statement{Contact: "Sekretariat"}}})
		if strings.ReplaceAll(v.Address.Key+"|"+v.HTTPS.Key+v.HTTPS.Param, "online.visit.", "") != want || v.Statement {
			t.Errorf("%s: %+v, want %q", address, v, want)
		}
		if got, want := v.Address.Kind == remote.SilentAddress, want == "no_answer|"; got != want {
			t.Errorf("%s: got a silent address: %t, want %t", address, got, want)
		}
	}
}
