// Package revisionerrors decides whether a model's new revision, or one of its Pods, fails requests that the old
// revision serves.
//
// The analysis counts one-sided failures (the field Contradictions): requests that fail on one Pod before any output
// and then succeed on another Pod. If the request failed on a new Pod, the other Pod must be old. Invalid requests fail
// everywhere, so they are never one-sided failures. Each proxy Pod keeps a Tally and reports its Evidence. The control
// plane adds up the reports and analyzes the sum (see analysis.go).
package revisionerrors

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
)

// These limits keep Evidence small enough for a Lease and a status.
const (
	maxExamples, maxExampleSize = 3, 128
	maxSenders, maxServers      = 16, 16
)

// Evidence summarizes how the requests of the last ten minutes fared on the new and the old revision.
type Evidence struct {
	// Comparison identifies the new revision that is being analyzed. It is a podreport.ComparisonKey.
	Comparison string `json:"comparison"`
	New        Counts `json:"new,omitzero"`
	Old        Counts `json:"old,omitzero"`
	// Senders lists the clients and conversations with the most failures. Their requests are included in New and Old.
	Senders []Sender `json:"senders,omitempty"`
	// Servers lists the new revision's servers, starting with the server that has the most failures.
	Servers []Server `json:"servers,omitempty"`
	// Statuses, Clients and RequestIDs are examples from the requests that failed on the new revision and succeeded on
	// the old revision.
	Statuses   []int32  `json:"statuses,omitempty"`
	Clients    []string `json:"clients,omitempty"`
	RequestIDs []string `json:"requestIDs,omitempty"`
}

// SenderID identifies a client, or one of its conversations, by hashes that are the same in every proxy Pod.
type SenderID struct {
	Client uint32 `json:"client"`
	// Conversation is a hash of the conversation, or 0 for the client as a whole.
	Conversation uint32 `json:"conversation,omitempty"`
}

// Sender contains the request results of one client or conversation on both revisions.
type Sender struct {
	SenderID
	Sample
}

// Server contains the request results of one server of the new revision. It covers only the kinds of request that have
// failed on some new server, because serving plain chats does not show that a server could serve tool calls.
type Server struct {
	ServerID
	Counts
}

// ServerID identifies a server of the new revision. All ports and data-parallel ranks of one replica share an Address.
type ServerID struct {
	Address string `json:"address"`
	// Role is empty except for a prefill server.
	Role string `json:"role,omitempty"`
}

// Sum adds up the parts that belong to the given comparison, and skips nil parts. It returns nil if no part belongs to
// the comparison.
func Sum(comparison string, parts ...*Evidence) (sum *Evidence) {
	senders, servers := map[SenderID]Sample{}, map[ServerID]Counts{}
	for _, part := range parts {
		if part == nil || part.Comparison != comparison {
			continue
		}
		sum = cmp.Or(sum, &Evidence{Comparison: comparison})
		sum.addTotals(part)
		for _, s := range part.Senders {
			senders[s.SenderID] = senders[s.SenderID].plus(s.Sample)
		}
		for _, s := range part.Servers {
			id := ServerID{printable(s.Address), printable(s.Role)}
			servers[id] = servers[id].plus(s.Counts)
		}
	}
	if sum != nil {
		sum.Senders, sum.Servers = worstSenders(senders), worstServers(servers)
	}
	return sum
}

// addTotals adds the counts and examples in other to e. It does not add Senders and Servers.
func (e *Evidence) addTotals(other *Evidence) {
	e.New, e.Old = e.New.plus(other.New), e.Old.plus(other.Old)
	for _, status := range other.Statuses {
		e.Statuses = withExample(e.Statuses, status)
	}
	for _, client := range other.Clients {
		e.Clients = withExample(e.Clients, printable(client))
	}
	for _, id := range other.RequestIDs {
		e.RequestIDs = withExample(e.RequestIDs, printable(id))
	}
}

func worstSenders(all map[SenderID]Sample) (senders []Sender) {
	for id, sample := range all {
		senders = append(senders, Sender{id, sample})
	}
	slices.SortFunc(senders, func(a, b Sender) int {
		return cmp.Or(cmp.Compare(b.failures(), a.failures()), cmp.Compare(a.Client, b.Client), cmp.Compare(a.Conversation, b.Conversation))
	})
	return slices.Clone(senders[:min(len(senders), maxSenders)])
}

func worstServers(all map[ServerID]Counts) (servers []Server) {
	for id, counts := range all {
		servers = append(servers, Server{id, counts})
	}
	slices.SortFunc(servers, func(a, b Server) int {
		return cmp.Or(cmp.Compare(b.Contradictions, a.Contradictions), cmp.Compare(b.Requests, a.Requests), cmp.Compare(a.Address, b.Address))
	})
	return slices.Clone(servers[:min(len(servers), maxServers)])
}

func withExample[T comparable](examples []T, next T) []T {
	var none T
	if next == none || len(examples) >= maxExamples || slices.Contains(examples, next) {
		return examples
	}
	return append(examples, next)
}

// printable truncates text that a client has chosen, and removes non-printable characters such as terminal control
// codes.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return -1
		}
		return r
	}, strings.ToValidUTF8(text[:min(len(text), maxExampleSize)], ""))
}
