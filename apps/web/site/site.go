package site

import (
	"cmp"
	"context"
	"hash/maphash"
	"log/slog"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"

	"okienko/apps/web/abuse"
	"okienko/apps/web/notify"
	"okienko/cluster"
	"okienko/internal/status/remote"
	"okienko/office"
)

// Client is the part of cluster.Client that the pages use.
type Client interface {
	bookingOffice
	phoneOffice
	Public(ctx context.Context, known cluster.Public) (cluster.Public, error)
	LastKnownPublic(ctx context.Context, known cluster.Public) (cluster.Public, error)
	Do(context.Context, office.Command) (office.Answer, error)
}

// Config is what a Site needs.
type Config struct {
	Client         Client
	Log            *slog.Logger   // nil discards
	TrustedProxies []netip.Prefix // only their X-Forwarded-For is believed
	Statement      Statement
	Notifier       *notify.Notifier // nil offers no notifications
	EchoSecret     string           // see remote.EchoProof
}

// Statement holds the office's own part of the accessibility statement.
type Statement = remote.Statement

// Site is the handler of all public pages. It is safe for concurrent use, and serves pages only
// while [Site.Run] keeps its data current.
type Site struct {
	cfg          Config
	reconfigured atomic.Pointer[Config] // nil until Configure
	mux          *http.ServeMux
	origins      *http.CrossOriginProtection
	assets       assets
	templates    templates
	booker       *booker
	latest       atomic.Pointer[snapshot] // nil until a member has answered

	uptime uptime
	allOff atomic.Bool // while there is no majority: whether not even one member answers

	streams       openStreams
	limits        streamLimits
	times         streamTimes
	misses        *abuse.Limiter // short codes that matched no ticket
	subscriptions *abuse.Limiter // to push notifications
	visitors      maphash.Seed   // see request.visitorID
	stopped       chan struct{}  // closed by stop when Run ends
	stop          func()
}

// New returns a site. It answers with status 503 until [Site.Run] has heard from the office.
func New(cfg Config) *Site {
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	s := &Site{
		cfg:           cfg,
		mux:           http.NewServeMux(),
		origins:       http.NewCrossOriginProtection(),
		assets:        loadAssets(),
		limits:        defaultStreamLimits,
		times:         defaultStreamTimes,
		stopped:       make(chan struct{}),
		misses:        abuse.NewLimiter(missBurst, missInterval),
		subscriptions: abuse.NewLimiter(subscribeBurst, subscribeInterval),
		visitors:      maphash.MakeSeed(),
	}
	s.stop = sync.OnceFunc(func() { close(s.stopped) })
	s.templates = s.listTemplates()
	s.routes()
	return s
}

// Configure replaces Config.TrustedProxies and Config.Statement while the site runs.
func (s *Site) Configure(trustedProxies []netip.Prefix, statement Statement) {
	cfg := s.cfg
	cfg.TrustedProxies = trustedProxies
	cfg.Statement = statement
	s.reconfigured.Store(&cfg)
}

// settings returns the configuration with the changes of Configure.
func (s *Site) settings() *Config { return cmp.Or(s.reconfigured.Load(), &s.cfg) }

func (s *Site) routes() {
	// These routes work even before the office has answered.
	s.mux.HandleFunc("GET /assets/{version}/{name}", s.serveAsset)
	s.mux.HandleFunc("/", s.serveUnknown)
	s.mux.HandleFunc("GET /robots.txt", s.serveRobots)
	s.mux.HandleFunc("GET /accessibility", s.showStatement)
	s.mux.HandleFunc("GET /echo", s.serveEcho)
	s.mux.HandleFunc("GET /now.json", s.serveJSON)
	s.mux.HandleFunc("GET /push-worker.js", s.serveWorker)

	s.handle("GET /{$}", showNow)
	s.handle("GET /events", queuesPage("now").serveStream)
	s.handle("GET /embed", showEmbed)
	s.handle("GET /embed/events", queuesPage("embed").serveStream)
	s.handle("GET /quiet/{weekday}", showQuiet)
	s.handle("GET /privacy", showPrivacy)
	s.handle("GET /notices", showNotices)
	s.handle("GET /notices/{unit}", showNotices)

	s.handle("GET /t/{$}", findTicket)
	s.handle("POST /t/{$}", translateShortCode)
	s.handle("GET /t/{code}", withTicket(showTicket))
	// The same page, for an address in capitals.
	s.handle("GET /T/{code}", withTicket(showTicket))
	s.handle("POST /t/{code}", withTicket(changeTicket))
	s.handle("GET /t/{code}/events", withCode(streamTicket))
	s.handle("GET /t/{code}/give-up", withTicket(askToGiveUp))
	s.handle("POST /t/{code}/push", withTicket(changePush))
	s.handle("GET /t/{code}/manifest", withTicket(showManifest))

	s.bookingRoutes()
	s.boardRoutes()
	s.phoneRoutes()
}

// serveUnknown answers an address that matches no route. People and programs often add a slash to
// an address, so such an address leads on to the one without it.
func (s *Site) serveUnknown(w http.ResponseWriter, r *http.Request) {
	if r.Method != http.MethodGet || !strings.HasSuffix(r.URL.Path, "/") {
		s.newRequest(w, r).showNotFound()
		return
	}
	plain := url.URL{Path: s.root() + strings.Trim(r.URL.Path, `/\`), RawQuery: r.URL.RawQuery}
	http.Redirect(w, r, plain.String(), http.StatusSeeOther)
}

// handle adds a route whose handler runs only once the office is known. It first refuses forms from
// other sites, parses the form, and checks the lengths of the fields.
func (s *Site) handle(pattern string, handler func(*request)) {
	s.mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		req := s.newRequest(w, r)
		if req.office == nil {
			req.showUnavailable(nil)
			return
		}

		if s.origins.Check(r) != nil {
			req.showMessage(http.StatusForbidden, "site.refused", "site.refused_advice")
			return
		}

		err := r.ParseForm()
		switch {
		case err != nil && r.Method == http.MethodPost:
			req.showMessage(http.StatusBadRequest, "site.refused", "site.refused_advice")
		case !fieldsFit(r.Form):
			req.showMessage(http.StatusBadRequest, "site.refused", "site.too_long")
		default:
			handler(req)
		}
	})
}

// maxBody is far more than any form needs.
const maxBody = 16 << 10

// ServeHTTP implements http.Handler.
func (s *Site) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	setSecurityHeaders(w.Header())
	r.Body = http.MaxBytesReader(w, r.Body, maxBody)
	if root := s.root(); root != "/" && strings.HasPrefix(r.URL.Path, root) { // a proxy may have removed the root already
		http.StripPrefix(strings.TrimSuffix(root, "/"), s.mux).ServeHTTP(w, r)
		return
	}
	s.mux.ServeHTTP(w, r)
}

// contentSecurityPolicy is the content security policy, without the value of its last directive. The caller
// appends who may frame the page.
const contentSecurityPolicy = "default-src 'none'; style-src 'self'; script-src 'self'; font-src 'self'; img-src 'self'; " +
	"connect-src 'self'; worker-src 'self'; manifest-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors "

// setSecurityHeaders sets the headers of every response. Nothing may be cached unless its handler
// allows it, because most URLs contain a secret.
func setSecurityHeaders(h http.Header) {
	h.Set("Content-Security-Policy", contentSecurityPolicy+"'none'")
	h.Set("Strict-Transport-Security", "max-age=31536000")
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "strict-origin") // with no-referrer, old browsers post from the origin "null" and are refused
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
	h.Set("Cache-Control", "no-store")
}
