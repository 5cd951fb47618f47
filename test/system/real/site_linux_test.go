package real

import (
	"crypto/x509"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"okienko/cluster/clustertest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/certissuer"
	"okienko/test/kit/onlineoffice"
)

// The pages' name and port are the handbook's.
const (
	siteName    = "kolejka.gmina.example"
	siteAddress = "https://" + siteName
	webPort     = "127.0.0.1:8411"
)

// citizensDesk serves onlineoffice.Service.
const citizensDesk = "desk-3"

// site is the example office with the real web program, behind a proxy.
type site struct {
	*onlineoffice.Office
	proxy
	t       *testing.T
	machine string // the web program's file
	web     program
}

// proxy is a running reverse proxy.
type proxy struct {
	program
	roots *x509.CertPool // trust its certificate
	logs  string         // the folder of its log files, if it has one
}

func startSite(t *testing.T, startProxy func(*testing.T) proxy) *site {
	write(t, "/etc/hosts", "127.0.0.1 localhost "+siteName+"\n")
	o := onlineoffice.Start(t, 1, func(p *plan.Plan) { p.StatusAddress = siteAddress + "/t/" })
	o.Staff.Must(queue.TakeDesk{Desk: citizensDesk, Clerk: "Anna"})
	s := &site{Office: o, t: t, proxy: startProxy(t)}
	// With notifications, the program would look for the browsers' push services.
	const machine = "id: web\nkeys: %q\nmembers: {m1: %q}\nweb: {push: false}\n"
	s.machine = write(t, t.TempDir()+"/machine.yaml", fmt.Sprintf(machine, o.Keys, o.Address("m1")))
	s.startWeb()
	return s
}

func (s *site) startWeb() {
	s.t.Helper()
	s.web = start(s.t, checkout+"/build/bin/real/okienko-web", s.machine)
	untilListening(s.t, webPort)
	s.visitor(1).untilShown("/book", onlineoffice.Service)
}

// issue gives a ticket, and returns the path of its page.
func (s *site) issue() string {
	s.t.Helper()
	c := clustertest.Issue()
	c.Service = onlineoffice.Service
	s.Staff.Must(c)
	path := "/t/" + queue.StatusCode(c.Ticket)
	s.visitor(1).untilShown(path, `id="give-up"`)
	return path
}

func (s *site) callNext() { s.Staff.Must(queue.CallNext{Desk: citizensDesk}) }

// handbookLines returns the configuration that the docs give in a language.
func handbookLines(t *testing.T, language string) string {
	t.Helper()
	const page = "docs/reference/web.md"
	blocks := regexp.MustCompile("(?s)```"+language+"\n(.*?)```").FindAllStringSubmatch(read(t, checkout+"/"+page), -1)
	if len(blocks) != 1 {
		t.Fatalf("%s has %d blocks of %s, want one", page, len(blocks), language)
	}
	return blocks[0][1]
}

// startNginx adds the handbook's lines to nginx as Debian installs it.
func startNginx(t *testing.T) proxy {
	logVersions(t, "nginx")
	certificate := certissuer.Issue(t, siteName)
	write(t, "/etc/ssl/kolejka/fullchain.pem", string(slices.Concat(certificate.Leaf.PEM, certificate.Intermediate.PEM)))
	write(t, "/etc/ssl/kolejka/privkey.pem", string(certificate.Leaf.KeyPEM))
	write(t, "/etc/nginx/conf.d/okienko.conf", handbookLines(t, "nginx"))
	p := proxy{start(t, "nginx", "-g", "daemon off;"), certificate.Roots(), "/var/log/nginx"}
	untilListening(t, "127.0.0.1:443")
	return p
}

// startCaddy adds only that Caddy signs the certificate itself, where it would ask Let's Encrypt.
func startCaddy(t *testing.T) proxy {
	logVersions(t, "caddy")
	options, found := strings.CutPrefix(handbookLines(t, "caddyfile"), "{\n")
	if !found {
		t.Fatal("the Caddyfile does not begin with its options")
	}
	data := t.TempDir()
	t.Setenv("XDG_DATA_HOME", data)
	file := write(t, "/etc/caddy/Caddyfile", "{\n\tlocal_certs\n\tskip_install_trust\n"+options)
	p := proxy{program: start(t, "caddy", "run", "--config", file), roots: x509.NewCertPool()}
	until(t, "Caddy has its authority", func() bool {
		root, _ := os.ReadFile(data + "/caddy/pki/authorities/local/root.crt")
		return p.roots.AppendCertsFromPEM(root)
	})
	return p
}
