package browser

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/cdproto/security"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"okienko/test/kit/suite"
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

	mu     sync.Mutex // guards errors
	errors []string
}

// Open opens a tab, which is closed when the test ends. It skips the test if Chromium is not
// installed.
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
	tab.listen(tab.onEvent)
	t.Cleanup(func() {
		cancel()
		tab.mu.Lock()
		defer tab.mu.Unlock()
		for _, e := range tab.errors {
			t.Errorf("the browser reports: %s", e)
		}
	})

	tab.run(command(emulation.SetFocusEmulationEnabled, emulation.SetFocusEmulationEnabledParams{Enabled: true}), phone.set())
	tab.AddInitScript(holdScript)
	return tab
}

func (tab *Tab) onEvent(event any) {
	tab.mu.Lock()
	defer tab.mu.Unlock()
	switch e := event.(type) {
	case *runtime.EventExceptionThrown:
		tab.errors = append(tab.errors, (&chromedp.ExceptionError{ExceptionDetails: e.ExceptionDetails}).Error())
	case *log.EventEntryAdded:
		if e.Entry.Source == log.EntrySourceSecurity && e.Entry.Level == log.EntryLevelError {
			tab.errors = append(tab.errors, e.Entry.Text)
		}
	}
}

// WithoutScript switches the pages' scripts off. Audit then leaves out axe-core, which is a script too.
func (tab *Tab) WithoutScript() *Tab {
	tab.t.Helper()
	tab.noScript = true
	tab.run(command(emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true}))
	return tab
}

// OnSlowLine gives the tab 400 kbit/s, 400 ms of delay and no cache.
func (tab *Tab) OnSlowLine() *Tab {
	tab.t.Helper()
	const bytesPerSecond = 400_000 / 8
	line := []*network.Conditions{{Latency: 400, DownloadThroughput: bytesPerSecond, UploadThroughput: bytesPerSecond}}
	tab.run(
		command(network.SetCacheDisabled, network.SetCacheDisabledParams{CacheDisabled: true}),
		command(network.EmulateNetworkConditionsByRule, network.EmulateNetworkConditionsByRuleParams{MatchedNetworkConditions: line}),
	)
	return tab
}

// TrustAnyCertificate lets the tab open pages whose authority the browser does not know.
func (tab *Tab) TrustAnyCertificate() {
	tab.t.Helper()
	tab.run(command(security.SetIgnoreCertificateErrors, security.SetIgnoreCertificateErrorsParams{Ignore: true}))
}

// AddInitScript runs a script before those of every later page.
func (tab *Tab) AddInitScript(script string) {
	tab.t.Helper()
	tab.run(command(page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: script}))
}

// Resize gives the tab another size, in pixels.
func (tab *Tab) Resize(width, height int64) {
	tab.t.Helper()
	tab.run(screen{width: width, height: height}.set())
}

// Navigate loads an address and returns the HTTP status.
func (tab *Tab) Navigate(address string) int {
	tab.t.Helper()
	return tab.load(chromedp.Navigate(address))
}

// Back presses the browser's back button and returns the HTTP status.
func (tab *Tab) Back() int {
	tab.t.Helper()
	return tab.load(chromedp.Evaluate[chromedp.Void]("history.back()"))
}

// ClickAndLoad clicks the first link or button that matches a CSS selector, and returns the HTTP status
// of the page to which it leads.
func (tab *Tab) ClickAndLoad(selector string) int {
	tab.t.Helper()
	return tab.load(chromedp.Evaluate[chromedp.Void](element(selector) + ".click()"))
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
		tab.run(chromedp.KeyEvent(keys))
		return
	}
	// chromedp.KeyEvent sends a key and its character as separate events. If Enter on a link moved the focus, the character
	// would reach the newly focused element. So both are sent in one event here.
	for _, kind := range []input.DispatchKeyEventType{kb.KeyDown, kb.KeyUp} {
		tab.run(command(input.DispatchKeyEvent, input.DispatchKeyEventParams{
			Type:                  kind,
			Key:                   "Enter",
			Code:                  "Enter",
			Text:                  Enter,
			WindowsVirtualKeyCode: '\r',
		}))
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
	const maxPresses = 200
	for range maxPresses {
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
	value := resultOf(tab, chromedp.Evaluate[[]byte](script, chromedp.EvalAwaitPromise))
	if result == nil {
		return
	}
	if err := json.Unmarshal(value, result); err != nil {
		tab.t.Fatalf("browser: the value of %.200s is %q: %v", script, value, err)
	}
}

// Is reports whether a condition in JavaScript holds.
func (tab *Tab) Is(condition string) (holds bool) {
	tab.t.Helper()
	tab.Eval("Boolean("+condition+")", &holds)
	return holds
}

// IsLoadedWith is like Is, but reports false while the page is being replaced.
func (tab *Tab) IsLoadedWith(condition string) bool {
	ctx, cancel := context.WithTimeout(tab.ctx, timeout)
	defer cancel()
	holds, err := chromedp.Run(ctx, chromedp.Evaluate[bool](condition))
	return err == nil && holds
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
	quoted, _ := json.Marshal(s) // encoding a string cannot fail
	return string(quoted)
}
