// Package month simulates whole business days against three real members at a thousand times real
// speed. The kiosk and the clerks at all desks of the example office each have their own
// connection. Every morning one member is cut off.
//
// A ledger counts the tickets issued, served and given up from the answers alone. At the end,
// every member's statistics must match it.
package month
