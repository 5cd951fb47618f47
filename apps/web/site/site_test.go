package site

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestUnknownAddressIsExplainedInTheBrowsersLanguage(t *testing.T) {
	r, w := httptest.NewRequest("GET", "/nothing", nil), httptest.NewRecorder()
	r.Header.Set("Accept-Language", "de, uk-UA;q=0.8, en;q=0.5")
	New(Config{}).ServeHTTP(w, r)
	if w.Code != http.StatusNotFound || !strings.Contains(w.Body.String(), "<h1>Такої сторінки немає</h1>") {
		t.Errorf("got %d: %s", w.Code, w.Body)
	}
}
