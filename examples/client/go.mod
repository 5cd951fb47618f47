module example.com/client

go 1.27.0

require okienko v0.0.0

require (
	filippo.io/age v1.4.0 // indirect
	filippo.io/edwards25519 v1.2.0 // indirect
	filippo.io/hpke v0.4.0 // indirect
	github.com/bwesterb/go-ristretto v1.2.4 // indirect
	github.com/cloudflare/circl v1.7.0 // indirect
	golang.org/x/crypto v0.62.0 // indirect
	golang.org/x/net v0.65.0 // indirect
	golang.org/x/sys v0.51.0 // indirect
	golang.org/x/text v0.45.0 // indirect
)

replace okienko => ../..

// A replace line of Okienko's own go.mod has no effect here, so it is repeated.
replace github.com/hashicorp/go-metrics => github.com/hashicorp/go-metrics v0.6.0
