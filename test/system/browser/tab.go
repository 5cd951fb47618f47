package browser

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"okienko/test/kit/suite"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// timeout limits each step. It is long because tests share the processor with compilers.
const timeout = 3 * time.Minute

// Keys for Press and Submit. Any other text is typed.
const (
	Enter = kb.Enter
	Space = " "
	Down  = kb.ArrowDown
)

// Tab is one page in the browser, at first of a phone's size. A step that fails ends the test. An
// exception in a script, or a breach of the page's security policy, fails it too.
type Tab struct {
	t        testing.TB
	ctx      context.Context
	noScript bool
	received atomic.Int64

	mu     sync.Mutex
	errors []string
}

// Open opens a tab, which is closed when the test ends.
func Open(t testing.TB) *Tab {
	t.Helper()
	suite.System(t, "a browser")
	if _, err := find(); err != nil {
		t.Skip(err)
	}
	ctx, cancel, err := newWindow()
	if err != nil {
		t.Fatal(err)
	}
	tab := &Tab{t: t, ctx: ctx}
	chromedp.ListenTarget(ctx, tab.onEvent)
	t.Cleanup(func() {
		cancel()
		tab.mu.Lock()
		defer tab.mu.Unlock()
		for _, e := range tab.errors {
			t.Errorf("the browser reports: %s", e)
		}
	})
	tab.Run(emulation.SetFocusEmulationEnabled(true), phone.set(), chromedp.ActionFunc(func(ctx context.Context) error {
		_, err := page.AddScriptToEvaluateOnNewDocument(holdScript).Do(ctx)
		return err
	}))
	return tab
}

func (tab *Tab) onEvent(event any) {
	tab.mu.Lock()
	defer tab.mu.Unlock()
	switch e := event.(type) {
	case *runtime.EventExceptionThrown:
		tab.errors = append(tab.errors, e.ExceptionDetails.Error())
	case *log.EventEntryAdded:
		if e.Entry.Source == log.SourceSecurity && e.Entry.Level == log.LevelError {
			tab.errors = append(tab.errors, e.Entry.Text)
		}
	case *network.EventLoadingFinished:
		tab.received.Add(int64(e.EncodedDataLength))
	}
}

// WithoutScript switches the pages' scripts off. Audit then leaves out axe-core, which is one.
func (tab *Tab) WithoutScript() *Tab {
	tab.t.Helper()
	tab.noScript = true
	tab.Run(emulation.SetScriptExecutionDisabled(true))
	return tab
}

// OnSlowLine gives the tab 400 kbit/s, 400 ms of delay and no cache.
func (tab *Tab) OnSlowLine() *Tab {
	tab.t.Helper()
	const bytesPerSecond = 400_000 / 8
	tab.Run(network.SetCacheDisabled(true), network.EmulateNetworkConditions(false, 400, bytesPerSecond, bytesPerSecond))
	return tab
}

// Received returns the bytes that have come over the line so far.
func (tab *Tab) Received() int { return int(tab.received.Load()) }

// Run runs actions of chromedp, for what Tab has no method.
func (tab *Tab) Run(actions ...chromedp.Action) {
	tab.t.Helper()
	ctx, cancel := context.WithTimeout(tab.ctx, timeout)
	defer cancel()
	if err := chromedp.Run(ctx, actions...); err != nil {
		tab.t.Fatalf("browser: %v", err)
	}
}

// load runs an action that leads to another page, waits for that, and returns its HTTP status.
func (tab *Tab) load(action chromedp.Action) int {
	tab.t.Helper()
	ctx, cancel := context.WithTimeout(tab.ctx, timeout)
	defer cancel()
	response, err := chromedp.RunResponse(ctx, ignoringNavigation(action))
	if err != nil || response == nil {
		tab.t.Fatalf("browser: no page was loaded: %v", err)
	}
	return int(response.Status)
}

// ignoringNavigation lets an action lose its reply, as it does when the next page is there first.
func ignoringNavigation(action chromedp.Action) chromedp.ActionFunc {
	return func(ctx context.Context) error {
		if err := action.Do(ctx); err != nil && !strings.Contains(err.Error(), "target navigated or closed") {
			return err
		}
		return nil
	}
}

// Go loads an address and returns the HTTP status.
func (tab *Tab) Go(address string) int {
	tab.t.Helper()
	return tab.load(chromedp.Navigate(address))
}

// Back presses the browser's back button and returns the HTTP status.
func (tab *Tab) Back() int {
	tab.t.Helper()
	return tab.load(chromedp.Evaluate("history.back()", nil))
}

// Follow clicks the first link or button that matches a CSS selector, and returns the HTTP status
// of the page to which it leads.
func (tab *Tab) Follow(selector string) int {
	tab.t.Helper()
	return tab.load(chromedp.Evaluate(element(selector)+".click()", nil))
}

// Fill replaces the text of a field.
func (tab *Tab) Fill(selector, text string) {
	tab.t.Helper()
	tab.Eval(fmt.Sprintf("void (%s.value = %s)", element(selector), quote(text)), nil)
}

// Press types on the keyboard.
func (tab *Tab) Press(keys string) {
	tab.t.Helper()
	if keys != Enter {
		tab.Run(chromedp.KeyEvent(keys))
		return
	}
	// KeyEvent sends the character apart from the key, so it would also reach where a link has moved the focus.
	for _, kind := range []input.KeyType{input.KeyDown, input.KeyUp} {
		tab.Run(input.DispatchKeyEvent(kind).WithKey("Enter").WithCode("Enter").WithText(Enter).WithWindowsVirtualKeyCode('\r'))
	}
}

// Submit presses Enter, and returns the HTTP status of the page to which that leads.
func (tab *Tab) Submit() int {
	tab.t.Helper()
	return tab.load(chromedp.KeyEvent(Enter))
}

// TabTo presses the Tab key until the focus is on an element that matches a CSS selector.
func (tab *Tab) TabTo(selector string) {
	tab.t.Helper()
	for range 200 {
		tab.Press(kb.Tab)
		if tab.Is("document.activeElement.matches(" + quote(selector) + ")") {
			return
		}
	}
	tab.t.Fatalf("the Tab key does not reach %s on %s", selector, tab.Address())
}

// Eval evaluates JavaScript, awaits a promise, and decodes the value into result, which may be nil.
func (tab *Tab) Eval(script string, result any) {
	tab.t.Helper()
	tab.Run(chromedp.Evaluate(script, result, func(p *runtime.EvaluateParams) *runtime.EvaluateParams { return p.WithAwaitPromise(true) }))
}

// Is reports whether a condition in JavaScript holds.
func (tab *Tab) Is(condition string) (holds bool) {
	tab.t.Helper()
	tab.Eval("Boolean("+condition+")", &holds)
	return holds
}

// Has reports whether an element matches a CSS selector.
func (tab *Tab) Has(selector string) bool {
	tab.t.Helper()
	return tab.Is(element(selector))
}

// Until waits until a condition in JavaScript holds.
func (tab *Tab) Until(condition string) {
	tab.t.Helper()
	for deadline := time.Now().Add(timeout); !tab.Is(condition); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			tab.t.Fatalf("%s never held on this page:\n%s", condition, tab.Text("body"))
		}
	}
}

// UntilText waits until the page shows a text.
func (tab *Tab) UntilText(text string) {
	tab.t.Helper()
	tab.Until("document.body.innerText.includes(" + quote(text) + ")")
}

// Text returns the text of the first element that matches a CSS selector, or "" if none does.
func (tab *Tab) Text(selector string) (text string) {
	tab.t.Helper()
	tab.Eval(element(selector)+`?.innerText ?? ""`, &text)
	return strings.TrimSpace(text)
}

// Address returns the address of the page.
func (tab *Tab) Address() (address string) {
	tab.t.Helper()
	tab.Eval("location.href", &address)
	return address
}

func element(selector string) string { return "document.querySelector(" + quote(selector) + ")" }

func quote(s string) string {
	quoted, _ := json.Marshal(s) // a string always can be
	return string(quoted)
}
