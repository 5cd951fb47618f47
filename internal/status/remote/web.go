package remote

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"net/netip"
	"time"
)

// This file defines the messages with which Management configures and tests the web program.
// Package websetup signs and encrypts them.

// The actions of the web program.
const (
	ReportWeb Action = "report_web" // returns a signed WebReport
	ChangeWeb Action = "change_web" // the order's Text is a sealed WebChange; returns a Problem
)

// Statement is the office's own part of the accessibility statement. Everything is optional.
type Statement struct {
	Contact      string `json:"contact,omitempty"` // the person or unit that takes reports
	Email        string `json:"email,omitempty"`
	Phone        string `json:"phone,omitempty"`         // also offered where the pages cannot help
	Published    string `json:"published,omitempty"`     // when the pages were first published, as 2026-11-23
	Reviewed     string `json:"reviewed,omitempty"`      // when the statement was last reviewed, likewise
	Buildings    string `json:"buildings,omitempty"`     // URL of the description of the buildings' accessibility
	SignLanguage string `json:"sign_language,omitempty"` // URL of information in Polish Sign Language
	EasyToRead   string `json:"easy_to_read,omitempty"`  // URL of the easy-to-read text
}

// Date returns the day on which the statement was last published or reviewed, or "".
func (s Statement) Date() string { return max(s.Published, s.Reviewed) }

// ListenSettings is how visitors reach the web program: by its own HTTPS, or through reverse proxies.
type ListenSettings struct {
	Listen  string         `json:"listen"` // host:port
	HTTPS   bool           `json:"https,omitempty"`
	Proxies []netip.Prefix `json:"proxies,omitempty"`

	Automatic AutoCert `json:"automatic,omitzero"` // with HTTPS
}

// WebChange changes the web program's settings. A nil field leaves its setting as it is.
type WebChange struct {
	Serving   *ListenSettings `json:"serving,omitempty"`
	Pair      []byte          `json:"pair,omitempty"` // with Serving.HTTPS: chain and private key, as PEM
	Statement *Statement      `json:"statement,omitempty"`
}

// WebReport describes how the web program is set up.
type WebReport struct {
	Serving     ListenSettings `json:"serving"`
	Chosen      bool           `json:"chosen,omitempty"` // Serving is not just the default
	Problem     Problem        `json:"problem,omitzero"` // why it does not listen
	Certificate Certificate    `json:"certificate,omitzero"`
	Statement   Statement      `json:"statement,omitzero"`

	CanOrder bool           `json:"can_order,omitempty"` // always set, because Management of release 0.3.4172 otherwise orders no certificate
	Ordering AutoCertStatus `json:"ordering,omitzero"`

	// File is the program's machine file. Settings made there cannot be changed from a window.
	File            string `json:"file"`
	ServingInFile   bool   `json:"serving_in_file,omitempty"`
	StatementInFile bool   `json:"statement_in_file,omitempty"`

	// Recipient and Secret last for one run of the program.
	Recipient string `json:"recipient"` // to which a WebChange is sealed
	Secret    string `json:"secret"`    // for EchoProof
}

// Certificate describes a certificate for HTTPS.
type Certificate struct {
	Names  string    `json:"names"`
	Issuer string    `json:"issuer"`
	Ends   time.Time `json:"ends"`
}

// RenewBy is how long before a certificate expires the warnings about it begin.
const RenewBy = 14 * 24 * time.Hour

// Problem says why the web pages do not work, or why a setting was refused. The zero value means no
// problem.
type Problem struct {
	Key    string `json:"key"`              // of its text in the catalogue
	Param  string `json:"fact,omitempty"`   // the name or date that its text mentions
	Detail string `json:"detail,omitempty"` // the underlying error's text

	Kind ProblemKind `json:"-"` // known only to the program that has found the problem
}

// IsSet reports whether there is a problem.
func (p Problem) IsSet() bool { return p.Key != "" }

// ProblemKind marks the problems that Management treats specially. It only shows the others.
type ProblemKind int

// The kinds of problems.
const (
	OtherProblem         ProblemKind = iota
	UntrustedCertificate             // no known authority has signed it, which the manager may overrule
	SilentAddress                    // nothing answers at the pages' address
)

// ProbeResult is what a request to the pages' address has found.
type ProbeResult struct {
	Address     Problem // zero if the office's own pages have answered
	Secret      string  // the WebReport.Secret of the program that has answered
	HTTPS       Problem // with the pages' certificate or reverse proxy
	Certificate Certificate
	Statement   bool // the accessibility statement names the contact
}

// Echo is the pages' answer to a test of their address.
type Echo struct {
	Proof   string `json:"proof"`
	Host    string `json:"host"`              // the Host header, as the program received it
	Unnamed bool   `json:"unnamed,omitempty"` // a proxy has not passed on the visitor's address
}

// EchoProof answers a challenge in a way that only the holder of the secret can.
func EchoProof(secret, challenge string) string {
	mac := hmac.New(sha256.New, []byte(secret))
	mac.Write([]byte(challenge))
	return hex.EncodeToString(mac.Sum(nil))
}
