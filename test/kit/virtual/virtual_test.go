package virtual_test

import (
	"io"
	"net/http"
	"testing"
	"time"

	"okienko/test/kit/virtual"
)

func TestAnHourPassesInARequest(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		server := virtual.Serve(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			time.Sleep(time.Hour)
			io.WriteString(w, time.Now().UTC().Format("2006-01-02 15:04"))
		}))
		response, err := server.Client().Get(server.URL)
		if err != nil {
			t.Fatal(err)
		}
		defer response.Body.Close()
		if got, _ := io.ReadAll(response.Body); string(got) != "2026-11-23 10:00" {
			t.Errorf("the server's time is %q, want an hour after Today", got)
		}
	})
}
