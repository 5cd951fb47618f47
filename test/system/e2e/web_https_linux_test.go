package e2e

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/internal/mail/mailtest"
	"okienko/test/kit/certissuer"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
	"okienko/test/kit/loopback"
	"okienko/test/system/browser"
)

// TestTheChecklistLeadsToABookingOverHTTPS edits no file and types no command.
func TestTheChecklistLeadsToABookingOverHTTPS(t *testing.T) {
	t.Parallel()
	dir, l := programs(t), newLab(t)
	defer l.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 8*time.Minute)
	defer cancel()
	folder, host, mail := t.TempDir(), loopback.Host(), mailtest.Start(t)
	put := func(name string, text ...[]byte) string {
		must(t, os.WriteFile(filepath.Join(folder, name), slices.Concat(text...), 0o600))
		return filepath.Join(folder, name)
	}
	bought, address := certissuer.Issue(t, host), host+":8443"

	n := sitAt(t, ctx, l, "admin", "")
	n.window.Stop()
	n.begins = func() (*lab.Process, error) {
		return l.Start(n.name, append(n.Env(), "SSL_CERT_FILE="+put("root.pem", bought.Root.PEM)), filepath.Join(dir, "okienko-admin"), n.file)
	}
	n.start()
	n.foundsAnOffice("Tab", "Tab", "Right")
	step := func(id, shows string) {
		t.Helper()
		n.opens(label.Of("online.step." + id))
		n.sees(shows)
	}
	fills := func(values ...string) {
		for i, value := range values {
			if i > 0 {
				n.presses("Tab")
			}
			n.presses("ctrl+a")
			n.types(value)
		}
		n.presses("Return")
	}

	n.sees(label.Of("frame.history"))
	step("privacy", label.Start(2, "setup.field.officer_email"))
	n.points(label.Of("online.do_fill_in"))
	n.points(label.Start(3, "setup.like_address"))
	fills("Rynek 1", "22 000 00 00")
	step("privacy", label.Start(1, "online.privacy_typed"))
	n.points(label.Of("online.do_fill_in"))
	n.points(label.End(2, "setup.like_controller"))
	fills("Burmistrz", "", "", "iod@gmina.example")
	n.presses("F7")
	n.sees("Rynek 1")
	n.presses("F7")
	step("privacy", label.Start(3, "online.privacy_works"))
	step("address", label.Start(2, "online.field.web_address"))
	fills(address)
	n.sees(label.Of("online.saved"))

	_, err := l.Start("web", nil, filepath.Join(dir, "okienko-web"), put("machine.yaml", []byte("web:\n"))) // as its package does
	must(t, err)
	step("computer", label.End(2, "online.join_install"))
	n.points(label.Of("online.do_join_file"))
	n.choosesFile(folder)
	n.sees(label.AfterValue(4, "online.computer_works"))

	step("certificate", label.Start(3, "online.certificate_none"))
	fills(put("other.pem", certissuer.Issue(t, "other.example").Pair()))
	n.sees(label.End(3, "online.cert.other_name"))
	n.presses("ctrl+a")
	n.types(put("ours.pem", bought.Leaf.KeyPEM, bought.Intermediate.PEM, bought.Leaf.PEM))
	n.points("8443")
	fills(address)
	n.sees("Test Issuer")

	step("mail", label.Of("online.field.address"))
	fills(mail.Settings().Address, mail.Settings().From, mail.Settings().User, mailtest.Password)
	n.sees(label.Of("online.title_trust"))
	n.presses("Tab", "Return")
	n.sees(label.End(3, "online.mail_is_on"))

	step("statement", label.Start(3, "online.statement_none"))
	fills("Sekretariat", "dostepnosc@gmina.example", "22 000 00 00")
	n.sees(label.End(2, "online.statement_works"))
	n.points(label.Of("board.page"))
	n.sees(label.Start(2, "board.how"))
	n.presses("Escape")
	n.sees(label.Of("online.step.offers"))
	step("offers", label.End(2, "online.offers_work"))
	step("booking", label.Start(5, "online.booking_none"))

	phone := browser.Open(t)
	phone.TrustAnyCertificate()                                // the window has verified the chain
	later := time.Now().AddDate(0, 0, 2).Format(time.DateOnly) // a visit that begins soon needs no confirmation
	phone.Navigate("https://" + address + "/book/identity-card/" + later + "?lang=pl")
	phone.ClickAndLoad(postButton)
	phone.Fill("#mail", residentsMail)
	phone.ClickAndLoad(postButton)
	link := mail.Await(1)[0].Links()[0]
	if !strings.HasPrefix(link, "https://"+address+"/") {
		t.Fatalf("the mail leads to %s, want https://%s/", link, address)
	}
	phone.Navigate(link)
	phone.ClickAndLoad(postButton)
	n.sees(label.Start(4, "online.booking_works"))
}
