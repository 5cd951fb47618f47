package source

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"okienko/internal/sys/proxy"
	"okienko/internal/sys/version"
	"okienko/internal/text/textfile"
	"okienko/office/queue"
	"okienko/office/signage"
)

const (
	fetchTimeout  = 30 * time.Second // for all requests of one source, from looking up its name to the last byte
	lookUpTimeout = 3 * time.Second
	userAgent     = "Okienko (information screens of public offices)"
	maxRedirects  = 5
	maxCacheBytes = 16 << 20 // of all responses together
)

// Fetcher downloads and parses sources, and caches their responses. It is safe for concurrent use.
type Fetcher struct {
	guard, public *guard // for a source's own host, and for other hosts to which its response links
	fetchTimeout  time.Duration

	mu    sync.Mutex
	cache map[string]cachedResponse // by address
}

// cachedResponse is a response in the cache. Its body is parsed again even when the server says
// that it has not changed, because time changes which events are coming and which warnings are
// over.
type cachedResponse struct {
	document
	etag, lastModified string
	finalURL           *url.URL  // after redirects
	expires            time.Time // no new request is made before this time
}

// request is what to download.
type request struct {
	address string
	home    string // the source's host, if the address comes from a response and not from an editor
	format  signage.Format
}

// NewFetcher returns a fetcher that uses the computer's proxy. It contacts the machine on which it
// runs only if local is set, and never contacts a link-local address.
func NewFetcher(local bool) *Fetcher {
	return &Fetcher{
		guard:        newGuard(local),
		public:       newGuard(local).outsideOnly(),
		fetchTimeout: fetchTimeout,
		cache:        make(map[string]cachedResponse),
	}
}

// Result is the outcome of fetching a source.
type Result struct {
	Data    signage.Data
	Failure signage.Failure
	Detail  string // of the failure, or of what was left out; for a log, so without the address's secrets
	Sample  []byte // a few letters of the text, if an editor has to choose its encoding

	pictures map[signage.Story][]string // candidate addresses, for a PhotoFetcher
	home     string                     // the source's host
}

// failure is an error with the kind of failure that editors are shown.
type failure struct {
	kind signage.Failure
	error
}

func (f failure) Unwrap() error { return f.error }

// Fetch downloads a source and parses its response. Errors are reported in the result. A calendar
// that could be read only in part has Data and a Detail, but no Failure.
func (f *Fetcher) Fetch(ctx context.Context, origin signage.Origin, now queue.Moment, loc *time.Location) Result {
	ctx, cancel := context.WithTimeout(ctx, f.fetchTimeout)
	defer cancel()

	var result Result
	switch origin.Format {
	case signage.METForecast:
		origin.Address = forecastAddress(origin)
	case signage.CAP:
		origin.Address = meteoalarmJSONAddress(origin.Address)
	}

	got, err := f.get(ctx, request{address: origin.Address, format: origin.Format})
	switch {
	case err != nil: // reported below
	case origin.Format == signage.GIOSAir && strings.Contains(origin.Address, stationsPath):
		result.Data, err = f.fetchAirIndex(ctx, origin, got.document, now)
	case (origin.Format == signage.Feed || origin.Format == signage.ICalendar) && isWebPage(got.body):
		result, err = f.fetchLinkedData(ctx, origin, got, now, loc)
	default:
		result, err = readResponse(origin, got.document, now, loc)
	}
	result.home = hostName(origin.Address)
	if err == nil {
		return result
	}

	result.Detail = clean(anyAddress.ReplaceAllString(err.Error(), "(an address)"), signage.MaxText)
	if !errors.Is(err, ErrPartial) {
		// An error that carries no kind of failure comes from a parser. errors.As then leaves the
		// default in place.
		failed := failure{kind: signage.Unreadable}
		errors.As(err, &failed)
		result.Failure = failed.kind
		if ambiguous, ok := errors.AsType[*textfile.AmbiguousError](err); ok {
			result.Failure = signage.UnknownEncoding
			result.Sample = ambiguous.Letters()
		}
		f.store(origin.Address, cachedResponse{}) // drops the cached response
	}
	return result
}

// anyAddress matches the addresses that errors quote, such as https://example.org/feed or "/feed".
var anyAddress = regexp.MustCompile(`\w+://\S*|"/[^"]*"`)

// Host returns the part of an address that may be logged. A calendar's path is often its password.
func Host(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return ""
	}
	return u.Host
}

func hostName(address string) string { return (&url.URL{Host: Host(address)}).Hostname() }

// fetchAirIndex returns the index of the best station for the area that has one.
func (f *Fetcher) fetchAirIndex(ctx context.Context, o signage.Origin, list document, now queue.Moment) (signage.Data, error) {
	list.chosen = o.Encoding
	stations, err := airStations(list.text(), o.Area)
	base, _, _ := strings.Cut(o.Address, stationsPath)
	for _, s := range stations {
		var got cachedResponse
		var r Result
		got, err = f.get(ctx, request{address: base + indexPath + strconv.Itoa(s.ID), format: o.Format})
		if err == nil {
			r, err = readResponse(o, got.document, now, poland())
		}
		if err == nil {
			r.Data.Air.Station = clean(s.Name, signage.MaxCell)
			return r.Data, nil
		}
	}
	return signage.Data{}, err
}

// get returns the cached response if it has not expired or changed, and otherwise downloads and
// caches a new one.
func (f *Fetcher) get(ctx context.Context, req request) (cachedResponse, error) {
	const maxFreshness = 2 * time.Hour
	old := f.cached(req.address)

	// An expiry that is more than maxFreshness away is not trusted.
	if left := time.Until(old.expires); 0 < left && left < maxFreshness {
		return old, nil
	}
	got, err := f.download(ctx, req, old)
	if err == nil {
		f.store(req.address, got)
	}
	return got, err
}

// download makes a request, which is conditional if old has an ETag or a modification time. It
// returns old if the server reports no change.
func (f *Fetcher) download(ctx context.Context, req request, old cachedResponse) (cachedResponse, error) {
	httpRequest, err := http.NewRequestWithContext(ctx, http.MethodGet, req.address, nil)
	if err != nil {
		return cachedResponse{}, failure{signage.Forbidden, errors.New("the address is not a web address")}
	}

	httpRequest.Header.Set("Accept", "*/*") // Meteoalarm refuses anything narrower
	httpRequest.Header.Set("User-Agent", userAgentFor(httpRequest.URL))
	if old.etag != "" {
		httpRequest.Header.Set("If-None-Match", old.etag)
	} else if old.lastModified != "" {
		httpRequest.Header.Set("If-Modified-Since", old.lastModified)
	}

	client := http.Client{Transport: route{f, req.home}, CheckRedirect: checkRedirect}
	response, err := client.Do(httpRequest)
	if err != nil {
		return cachedResponse{}, networkFailure(ctx, err)
	}
	defer response.Body.Close()

	got := cachedResponse{
		document:     document{charset: charsetOf(response.Header.Get("Content-Type"))},
		etag:         response.Header.Get("ETag"),
		lastModified: response.Header.Get("Last-Modified"),
		finalURL:     response.Request.URL,
	}
	if req.format == signage.METForecast { // its terms ask for this; a warning must not wait
		got.expires, _ = http.ParseTime(response.Header.Get("Expires"))
	}

	switch status := response.StatusCode; {
	case status == http.StatusNotModified && old.body != nil:
		old.expires = got.expires
		return old, nil
	case status == http.StatusProxyAuthRequired:
		return cachedResponse{}, networkFailure(ctx, proxy.ErrSignIn)
		// IMGW, the Polish weather service, answers 404 when it has no warnings. Any other 404 is an
		// error, and is reported after the switch.
	case status == http.StatusNotFound && req.format == signage.IMGWWarnings:
		got.body, _ = readBody(ctx, response, MaxResponseSize)
		if isNoWarningsMessage(got.text()) {
			return cachedResponse{document: got.document}, nil
		}
	case status == http.StatusOK || status == http.StatusNonAuthoritativeInfo:
		got.body, err = readBody(ctx, response, limitOf(req.format))
		return got, err
	}
	return cachedResponse{}, failure{signage.Declined, fmt.Errorf("the server answered %d %s", response.StatusCode, http.StatusText(response.StatusCode))}
}

func userAgentFor(u *url.URL) string {
	if strings.HasPrefix(strings.ToLower(u.Path), "/owa/calendar/") { // Microsoft 365 gives a published calendar only to browsers
		return "Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/139.0.0.0 Safari/537.36 Okienko"
	}
	return strings.TrimSpace(userAgent + " " + version.Current().Homepage) // MET Norway asks for a contact
}

// readBody reads a response up to a limit, which applies to the bytes after decompression.
func readBody(ctx context.Context, response *http.Response, limit sizeLimit) ([]byte, error) {
	if err := limit.check(response.ContentLength); err != nil {
		return nil, err
	}
	body, err := io.ReadAll(io.LimitReader(response.Body, int64(limit)+1))
	if err != nil {
		return nil, networkFailure(ctx, fmt.Errorf("the answer broke off: %w", err))
	}
	return body, limit.check(int64(len(body)))
}

// networkFailure classifies an error as a [failure]. It strips the request's address, which may be
// secret.
func networkFailure(ctx context.Context, err error) error {
	if withAddress, ok := errors.AsType[*url.Error](err); ok {
		err = withAddress.Err
	}
	switch {
	case errors.As(err, new(failure)):
		return err
	case errors.Is(err, errForbidden):
		return failure{signage.Forbidden, err}
	case errors.Is(err, proxy.ErrSignIn):
		return failure{signage.ProxySignIn, err}
	case ctx.Err() != nil:
		return failure{signage.TooSlow, errors.New("the answer did not come in time")}
	}
	return failure{signage.Unreachable, err}
}

// checkRedirect refuses too many redirects, and any from HTTPS to HTTP or to another scheme.
func checkRedirect(next *http.Request, before []*http.Request) error {
	next.Header.Del("Referer") // it would tell the address to another server
	switch {
	case len(before) > maxRedirects:
		return failure{signage.Declined, fmt.Errorf("the server redirects more than %d times", maxRedirects)}
	case next.URL.Scheme != "https" && (next.URL.Scheme != "http" || before[len(before)-1].URL.Scheme == "https"):
		return failure{signage.Forbidden, errors.New("the server redirects to an address that is less secure")}
	}
	return nil
}

func (f *Fetcher) cached(address string) cachedResponse {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.cache[address]
}

// store replaces the cached response for an address. It caches only a response that allows a
// conditional request. When the cache is full it drops all others, which also removes those of
// deleted sources.
func (f *Fetcher) store(address string, a cachedResponse) {
	f.mu.Lock()
	defer f.mu.Unlock()
	delete(f.cache, address)
	if a.body == nil || a.etag+a.lastModified == "" || len(a.body) > maxCacheBytes {
		return
	}

	size := len(a.body)
	for _, other := range f.cache {
		size += len(other.body)
	}
	if size > maxCacheBytes {
		clear(f.cache)
	}
	f.cache[address] = a
}
