// Package real tests the product against the programs that offices have: Postfix, nginx, Caddy, Firefox, WebKit,
// LibreOffice, ffmpeg, GNOME on Wayland, and PipeWire.
//
// "make test-real" runs it in a Debian of its own, which has no network and forgets what is written (.ci/real).
// So a test may use the handbook's own ports and paths. The tests run one after another.
package real
