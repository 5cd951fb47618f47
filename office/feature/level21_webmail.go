package feature

// ConfirmedAddresses treats a mail address that was typed online as a stranger's until it is
// confirmed, and lets the resident replace it.
const ConfirmedAddresses = 21
