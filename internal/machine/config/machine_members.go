package config

import (
	"net"
	"strconv"
	"strings"

	"okienko/internal/text/phrase"
)

// A member is a machine that stores the office's log. This file parses the list of members and
// their addresses, and checks that the rest of the machine file suits the machine's place in that
// list.

// parseMembers parses the ID and address of each member: "front-door: 10.0.0.5:7411".
func parseMembers(v value) []Member {
	all := []Member{} // not nil: an empty list is not the same as none
	idLines := make(map[string]int)
	addressLines := make(map[string]int)
	for _, e := range v.namedEntries() {
		m := Member{ID: parseNewID[string](e.id), Address: parseReachableAddress(e.body)}
		checkUnique(e.id, idLines, m.ID)
		checkUnique(e.body, addressLines, m.Address)
		all = append(all, m)
	}

	if len(all) == 0 && !v.isUnusable(v.path) {
		v.reportInvalid(phrase.T("problem.none_listed"), example("front-door: 10.0.0.5:"+defaultPort))
	}
	return all
}

// checkUnique records s in lines and reports a mistake if it is a duplicate.
func checkUnique(v value, lines map[string]int, s string) {
	if line, isRepeated := lines[s]; isRepeated && s != "" {
		v.reportInvalid(repeatedAt(s, line), phrase.T("mistake.own_address"))
	}
	lines[s] = v.node.Line
}

// completeMembership validates and completes the settings that depend on whether the machine is a
// member. There are four kinds of machine: one that joins by a code, one that is no member, the
// only member of its office, and one of several listed members. It does nothing if a key that
// decides the kind already has a mistake.
func (v value) completeMembership(m *Machine) {
	if v.isUnusable("member") || v.isUnusable("members") || v.isUnusable("listen") || v.isUnusable("id") {
		return
	}
	if m.Web != nil && !v.checkWebAlone(m) {
		return
	}

	if m.Joins {
		v.completeJoining(m)
		return
	}
	if !m.Member {
		v.checkNonMember(m)
		return
	}
	if m.Members == nil {
		v.completeLoneMember(m)
		return
	}

	own, listed := m.member(m.ID)
	if !listed {
		notListed := phrase.T("mistake.self_not_listed", "Name", m.ID)
		hint := didYouMean(m.ID, memberIDs(m.Members))
		v.reportAt("members", append([]phrase.Text{notListed}, hint...)...)
	}
	if m.Listen == "" {
		m.Listen = own.Address
		m.ListensAnywhere = true
	}
}

// DefaultListen is where the member of a machine that joins by code listens, unless its file says otherwise.
const DefaultListen = "0.0.0.0:" + defaultPort

// completeJoining handles a machine that joins by code. By default it listens on all interfaces.
func (v value) completeJoining(m *Machine) {
	if _, written := v.nodes["member"]; written {
		v.reportAt("member", phrase.T("mistake.member_later"))
	}
	if m.Listen == "" {
		m.Listen = DefaultListen
	}
}

// completeLoneMember handles the only member of a single-machine office.
func (v value) completeLoneMember(m *Machine) {
	if m.Listen == "" {
		m.Listen = net.JoinHostPort("127.0.0.1", defaultPort)
	}
	if isWildcard(m.Listen) {
		v.reportAt("listen", phrase.T("mistake.not_reachable"), phrase.T("mistake.list_members"))
	}
	m.Members = []Member{{m.ID, m.Listen}}
}

// checkNonMember validates a machine that is not a member.
func (v value) checkNonMember(m *Machine) {
	for _, key := range []string{"listen", "office", "backup", "metrics", "local_sources"} {
		if _, written := v.nodes[key]; written {
			v.reportAt(key, phrase.T("mistake.members_only", "Key", key))
		}
	}
	if m.Members == nil {
		v.report(v.node, missingKey("members", "{front-door: 10.0.0.5:"+defaultPort+"}")...)
	}
	if _, listed := m.member(m.ID); listed {
		v.reportAt("members", phrase.T("mistake.self_listed", "Name", m.ID))
	}
}

// reportAt reports a mistake at the value with the given path.
func (v value) reportAt(path string, sentences ...phrase.Text) {
	v.report(v.nodeAt(path), sentences...)
}

// member returns the member with the given id.
func (m *Machine) member(id string) (Member, bool) {
	for _, member := range m.Members {
		if member.ID == id {
			return member, true
		}
	}
	return Member{}, false
}

func memberIDs(all []Member) []string {
	return mapToStrings(all, func(m Member) string { return m.ID })
}

// parseAddress reads "host:port".
func parseAddress(v value) string {
	s := v.text()
	if s == "" {
		return s
	}

	host, portText, err := net.SplitHostPort(s)
	port, portErr := strconv.Atoi(portText)
	isValidHost := host != "" && !strings.ContainsAny(host, " /")
	isValidPort := portErr == nil && 1 <= port && port <= 65535
	if err != nil || !isValidHost || !isValidPort {
		v.reportInvalid(foundText(s), phrase.T("mistake.want_address"), example("10.0.0.5:"+defaultPort))
	}
	return s
}

// SplitAddresses splits members' addresses at commas, and adds the default port where there is none.
func SplitAddresses(text string) (all []string) {
	for address := range strings.FieldsSeq(strings.ReplaceAll(text, ",", " ")) {
		if _, _, err := net.SplitHostPort(address); err != nil {
			address = net.JoinHostPort(strings.Trim(address, "[]"), defaultPort)
		}
		all = append(all, address)
	}
	return all
}

// parseReachableAddress parses an address that another machine can dial.
func parseReachableAddress(v value) string {
	s := parseAddress(v)
	if !v.isUnusable(v.path) && isWildcard(s) {
		v.reportInvalid(foundText(s), phrase.T("mistake.not_reachable"), example("10.0.0.5:"+defaultPort))
	}
	return s
}

// isWildcard reports whether an address means all interfaces.
func isWildcard(address string) bool {
	host, _, _ := net.SplitHostPort(address)
	ip := net.ParseIP(host)
	return ip != nil && ip.IsUnspecified()
}

// ServesOnlyItself reports whether no other computer can reach this machine's member.
func (m Machine) ServesOnlyItself() bool { return isLoopback(m.Listen) }
