// Package public computes what anybody may know of an office. The web program gets this and never
// the state, so whoever takes its machine over learns nothing about clerks, needs or notes, and
// cannot act on a ticket.
package public
