package member_test

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"okienko/cluster/clustertest"
	"okienko/cluster/internal/blob"
	"okienko/cluster/member"
	"okienko/internal/mail/mailtest"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/manifest"
	"okienko/office/officetest"
	"okienko/office/queue"
	"okienko/office/wire"
	"okienko/test/kit/virtual"
)

// spellings returns a text plain, with JSON's escapes, as quoted-printable, and in base64 at each of its offsets.
func spellings(text string) []string {
	var quoted strings.Builder
	for _, c := range []byte(text) {
		if c < 0x80 {
			quoted.WriteByte(c)
		} else {
			fmt.Fprintf(&quoted, "=%02X", c)
		}
	}
	all := []string{text, strings.Trim(strconv.QuoteToASCII(text), `"`), quoted.String()}
	for skip := range 3 {
		rest := text[skip:]
		all = append(all, base64.StdEncoding.EncodeToString([]byte(rest[:len(rest)/3*3])))
	}
	return all
}

// placesWith returns the names of the contents that have a text in any spelling, also across a mail's line breaks.
func placesWith(contents map[string][]byte, text string) (names []string) {
	for name, content := range contents {
		joined := bytes.ReplaceAll(bytes.ReplaceAll(content, []byte("=\r\n"), nil), []byte("\r\n"), nil)
		if slices.ContainsFunc(spellings(text), func(s string) bool { return bytes.Contains(joined, []byte(s)) }) {
			names = append(names, name)
		}
	}
	return names
}

func TestSurnamesWouldBeFoundInEachSpelling(t *testing.T) {
	contents := map[string][]byte{"plain": []byte("Pan Żółtowski"), "JSON": []byte(`"\u017b\u00f3\u0142towski"`), "mail": []byte("=C5=BB=C3=B3=C5=82tow=\r\nski")}
	for _, before := range []string{"a", "ab", "abc"} {
		contents[before] = base64.StdEncoding.AppendEncode(nil, []byte(before+"Żółtowski."))
	}
	if got := placesWith(contents, "Żółtowski"); len(got) != len(contents) {
		t.Errorf("it is found only in %v", got)
	}
}

// readFolder adds each file under root to contents, and the unpacked files of a store of blobs.
func readFolder(t *testing.T, contents map[string][]byte, root string) {
	t.Helper()
	err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		if contents[path], err = os.ReadFile(path); err == nil && filepath.Ext(path) == ".blob" {
			contents[path+" unpacked"], err = unpackBlob(path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func unpackBlob(path string) ([]byte, error) {
	store, err := blob.Open(filepath.Dir(path), nil)
	if err != nil {
		return nil, err
	}
	address, err := manifest.ParseSum(strings.TrimSuffix(filepath.Base(path), filepath.Ext(path)))
	if err != nil {
		return nil, err
	}
	return store.Get(address)
}

func TestSurnamesAndRemarksAreNowhereInClear(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		log, err := os.Create(filepath.Join(t.TempDir(), "log"))
		if err != nil {
			t.Fatal(err)
		}
		defer log.Close()

		outside := mailtest.StartWeb(t)
		m := &mailing{booked: &booked{t: t, outside: outside}, server: outside.Mail}
		m.clock.set("2026-11-23 12:00")
		first, recovery := clustertest.FoundTuned(t, officetest.Plan(withSurnames), func(cfg *member.Config) {
			m.tune(cfg)
			cfg.BackupEvery = 20 * time.Millisecond
			cfg.Log = slog.New(slog.NewTextHandler(log, &slog.HandlerOptions{Level: slog.LevelDebug}))
		})

		m.admin = first.Window()
		m.admin.Until("appointments can be booked", takesBookings)
		m.admin.Until(dayIs("2026-11-23", true))

		second := clustertest.Machine(t)
		second.Tune = first.Tune
		second.Join(m.admin.Invite("room", machines.Desk, true).Text)
		second.Start()
		m.setServer()

		mistyped := booking.Contact{Mail: "stranger@home.example", Name: "Żółtowska", Remark: "działka-1234/56"}
		corrected := booking.Contact{Mail: residentMail, Name: "Шевченко", Remark: "służebność-789"}
		id := m.bookNamed("id-card", 0, mistyped)
		link := m.server.Await(1)[0].Links()[0]
		code := m.correct(id, corrected)
		if again := m.server.Await(2)[1]; again.To != residentMail || again.Links()[0] == link || len(again.Links()[0]) != len(link) {
			t.Errorf("after the correction %s gets %v, want another link like %s", again.To, again.Links(), link)
		}
		m.readInEveryWay(id, corrected)

		m.admin.Must(queue.CloseDay{})
		m.clock.set("2026-11-24 03:00")
		m.admin.Until(sealed(1))
		m.clock.set("2026-11-24 10:00")
		m.server.Await(3) // the reminder
		m.clock.set("2026-11-24 22:01")
		evening := m.clock.now().Add(-time.Minute)
		contents := make(map[string][]byte)
		for _, f := range []*clustertest.Formed{first, second} {
			until(t, "there is the night's backup", func() bool {
				all := backupsOf(t, f)
				return len(all) > 0 && all[len(all)-1].Made.Time().After(evening)
			})
		}

		for _, f := range []*clustertest.Formed{second, first} {
			f.Stop()
			readFolder(t, contents, f.Dir)
			for _, file := range backupsOf(t, f) { // its days are copies of the folder's blobs
				header, state := openBackup(t, file, recovery)
				opened := bytes.NewBufferString(fmt.Sprint(header))
				if err := wire.WriteState(opened, state); err != nil {
					t.Fatal(err)
				}
				contents[file.Path+" opened"] = opened.Bytes()
			}
		}

		readFolder(t, contents, log.Name())
		for i, one := range m.server.Received() {
			contents[fmt.Sprint(i, " mail")] = fmt.Appendf(nil, "%s %s %s %s %s %s", one.Header, one.Subject, one.Text, one.HTML, one.Invitation, one.CalendarFile)
		}

		for _, secret := range []string{mistyped.Name, mistyped.Remark, corrected.Name, corrected.Remark} {
			if places := placesWith(contents, secret); places != nil {
				t.Errorf("%q is in %q", secret, places)
			}
		}
		for place, open := range map[string]string{second.Dir: string(id), " opened": code, " unpacked": "contact/week/", " mail": link, log.Name(): "level=INFO"} {
			if !slices.ContainsFunc(placesWith(contents, open), func(name string) bool { return strings.Contains(name, place) }) {
				t.Errorf("the search is blind: it misses %q in %q", open, place)
			}
		}
	})
}

// correct gives a booking a contact with another address, and returns the code that it had before.
func (b *booked) correct(id booking.ID, c booking.Contact) (code string) {
	b.t.Helper()
	box, err := b.admin.ResealContact(b.t.Context(), id, c)
	if err != nil {
		b.t.Fatal(err)
	}
	b.admin.Until("the booking", func(s *office.State) bool { _, known := s.Bookings.Booking(id); return known })
	before, _ := b.admin.State().Bookings.Booking(id)
	amend := booking.AmendOf(before)
	amend.Contact, amend.NewMail = &box, true
	b.admin.Must(amend)
	return before.Code
}

func (b *booked) readInEveryWay(id booking.ID, want booking.Contact) {
	b.t.Helper()
	ctx, ids := b.t.Context(), []booking.ID{id}
	if got, err := b.admin.OpenContacts(ctx, ids); err != nil || got[id] != want {
		b.t.Errorf("the card has %+v (%v), want %+v", got, err, want)
	}
	wantName := func(got map[booking.ID]string, err error) {
		if err != nil || got[id] != want.Name {
			b.t.Errorf("got %v (%v), want %s", got, err, want.Name)
		}
	}
	wantName(b.admin.WeekNames(ctx, ids))
	wantName(b.admin.NamesToPrint(ctx, ids))
	wantName(b.admin.SearchContacts(ctx, want.Name))
}
