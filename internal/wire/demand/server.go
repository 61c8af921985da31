package demand

import (
	"net"
	"strconv"
	"strings"
)

// Server identifies a server in a proxy Pod's report. The control plane finds the server's Pod by IP address, and also
// by port if several Pods use a node's host network. A Lease records only that Pod, because a Pod is the smallest thing
// that the manager drains or replaces.
type Server struct {
	IP   string
	Port int32
	// Rank is the data-parallel rank, or NoRank if the Server represents all ranks behind its port.
	Rank int
}

// NoRank is the Server.Rank of a server that represents a whole port, and not one data-parallel rank.
const NoRank = -1

// ParseServer parses IP:PORT or IP:PORT/RANK. For any other text it returns the zero Server, which does not match any
// Pod.
func ParseServer(text string) Server {
	address, rankText, hasRank := strings.Cut(text, "/")
	ip, portText, err := net.SplitHostPort(address)
	port, portErr := strconv.ParseUint(portText, 10, 16)
	rank, rankErr := strconv.ParseUint(rankText, 10, 16)
	switch {
	case err != nil, portErr != nil, hasRank && rankErr != nil:
		return Server{}
	case !hasRank:
		return Server{IP: ip, Port: int32(port), Rank: NoRank}
	}
	return Server{IP: ip, Port: int32(port), Rank: int(rank)}
}
