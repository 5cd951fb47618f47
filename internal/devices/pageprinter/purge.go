//go:build !windows

package pageprinter

import (
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"os/user"
	"slices"
	"strings"
	"time"
)

const (
	jobLifetime  = 15 * time.Minute // enough to add paper; later nobody expects the pages
	pollInterval = 3 * time.Second
)

// purge removes a job and its data once it has ended, or has waited too long. CUPS would keep the data for a day.
func purge(job string, lifetime time.Duration) {
	lpstat := func(option string) (string, error) {
		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		defer cancel()
		return run(ctx, nil, "lpstat", option)
	}
	// "lpstat -o" lists the jobs that have not ended, and "lpstat -H" names the server.
	for end := time.Now().Add(lifetime); time.Now().Before(end); time.Sleep(pollInterval) {
		if waiting, err := lpstat("-o"); err == nil && !slices.Contains(strings.Fields(waiting), job) {
			break
		}
	}
	server, serverErr := lpstat("-H")
	if owner, err := user.Current(); err == nil && serverErr == nil {
		post(strings.TrimSpace(server), purgeRequest(job, owner.Username))
	}
}

// purgeRequest returns a Cancel-Job of IPP (RFC 8010). The command "cancel -x" of CUPS 2.4 fails on a job that has ended.
func purgeRequest(job, owner string) []byte {
	const cancelJob, operationTag, endTag = 8, 1, 3
	const booleanTag, nameTag, uriTag, charsetTag, languageTag = 0x22, 0x42, 0x45, 0x47, 0x48
	request := []byte{2, 0, 0, cancelJob, 0, 0, 0, 1, operationTag} // version 2.0, request 1
	add := func(tag byte, name, value string) {
		request = append(request, tag)
		for _, text := range []string{name, value} {
			request = append(binary.BigEndian.AppendUint16(request, uint16(len(text))), text...)
		}
	}
	add(charsetTag, "attributes-charset", "utf-8")
	add(languageTag, "attributes-natural-language", "en")
	number := job[strings.LastIndex(job, "-")+1:] // a job is named like "office-42"
	add(uriTag, "job-uri", "ipp://localhost/jobs/"+number)
	add(nameTag, "requesting-user-name", owner)
	add(booleanTag, "purge-job", "\x01")
	return append(request, endTag)
}

// post sends a request to CUPS at a socket's path or at HOST:PORT. Nothing can be done about a refusal.
func post(server string, request []byte) {
	network, host := "tcp", server
	if strings.HasPrefix(server, "/") {
		network, host = "unix", "localhost"
		server, _, _ = strings.Cut(server, ":") // some versions add a port even to a path
	}
	conn, err := net.DialTimeout(network, server, timeout)
	if err != nil {
		return
	}
	defer conn.Close()
	_ = conn.SetDeadline(time.Now().Add(timeout))
	const format = "POST /jobs/ HTTP/1.1\r\nHost: %s\r\nConnection: close\r\nContent-Type: application/ipp\r\nContent-Length: %d\r\n\r\n%s"
	fmt.Fprintf(conn, format, host, len(request), request)
	_, _ = io.Copy(io.Discard, conn)
}
