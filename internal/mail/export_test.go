package mail

// ConnectTo lets a test choose TLS from the first byte on any port.
var ConnectTo = connect
