package demand

import (
	"net"
	"strconv"
	"strings"
)

// Server identifies a server in the report of a data plane. The control plane finds the Pod by the IP address, and by the port
// if Pods share the network of a node. A Lease names only that Pod, since the manager drains and replaces nothing smaller.
type Server struct {
	IP   string
	Port int32
	// Rank is the data-parallel rank. It is NoRank for a server that stands for all ranks behind its port.
	Rank int
}

// NoRank is a value of Server.Rank.
const NoRank = -1

// ParseServer reads IP:PORT or IP:PORT/RANK. It returns the zero Server, which no Pod has, for any other text.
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
