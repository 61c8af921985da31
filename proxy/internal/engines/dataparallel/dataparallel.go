// Package dataparallel knows how a request names one of the data-parallel ranks behind a port.
package dataparallel

import (
	"net/http"
	"strconv"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// overrideHeader takes the place of the member routed_dp_rank, if SGLang is set to read it.
const overrideHeader = "X-Override-Routed-Dp-Rank"

// Choice is what a client has said about the rank of its request. The zero value is for one that has said nothing.
type Choice struct {
	// Made says that the data plane must not name a rank.
	Made bool
	// Rank is negative if only the engine can tell which one is meant.
	Rank int
}

// Unknown is the Choice of a request that may name a rank where the data plane cannot read it.
var Unknown = Choice{Made: true, Rank: -1}

// Allows reports whether a request can reach one of the count ranks of a port. A rank that the port does not have is left for the
// engine to refuse.
func (c Choice) Allows(rank, count int) bool {
	return !c.Made || c.Rank == rank || c.Rank < 0 || c.Rank >= count
}

// InHeader returns the Choice that headers make. It outranks that in the body.
func InHeader(h http.Header) Choice {
	for _, name := range [...]string{balancing.RankHeader, overrideHeader} {
		if values := h[name]; len(values) > 0 {
			rank, err := strconv.Atoi(values[0])
			if err != nil {
				return Unknown
			}
			return Choice{Made: true, Rank: rank}
		}
	}
	return Choice{}
}

// InBody returns the Choice that a body makes, which only SGLang reads. data_parallel_rank is the name in its older versions.
func InBody(p *payload.Request) Choice {
	for _, member := range [...]payload.Field{payload.RoutedDPRank, payload.DataParallelRank} {
		if rank, isNumber := p.Int(member); isNumber {
			return Choice{Made: true, Rank: int(rank)}
		}
		if p.Has(member) {
			return Unknown
		}
	}
	// The client is a router for prefill and decode. A rank that contradicts its room would make the hand-over fail.
	if p.Has(payload.BootstrapRoom) {
		return Unknown
	}
	return Choice{}
}

// IsHeader reports whether a header can make a Choice.
func IsHeader(name string) bool { return name == balancing.RankHeader || name == overrideHeader }

// IsField reports whether a member of a body names a rank.
func IsField(name string) bool {
	return name == payload.RoutedDPRank.String() || name == payload.DataParallelRank.String()
}

// WithField returns the parts of a body for SGLang's /generate, which does not read the header.
func WithField(p *payload.Request, rank int) [][]byte {
	return p.Replace(IsField, []byte(strconv.Quote(payload.RoutedDPRank.String())+":"+strconv.Itoa(rank)))
}
