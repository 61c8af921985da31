// Package dataparallel reads and sets the data-parallel rank that a request selects, for engines that serve several
// ranks behind one port.
package dataparallel

import (
	"net/http"
	"strconv"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// overrideHeader overrides the routed_dp_rank field of the body, if SGLang is configured to read the header.
const overrideHeader = "X-Override-Routed-Dp-Rank"

// Choice is the data-parallel rank that a client has selected for its request. The zero value means that the client has
// not selected a rank.
type Choice struct {
	// Made is true if the client has, or may have, selected a rank. The proxy must not set a rank then.
	Made bool
	// Rank is the selected rank. It is negative if only the engine can tell which rank the client means.
	Rank int
}

// Unknown is the Choice for a request that may select a rank in a way that the proxy cannot read.
var Unknown = Choice{Made: true, Rank: -1}

// Allows reports whether a request with this Choice can reach the given rank of a port with count ranks. If the client
// selected a rank that the port does not have, Allows returns true and leaves the rejection to the engine.
func (c Choice) Allows(rank, count int) bool {
	return !c.Made || c.Rank == rank || c.Rank < 0 || c.Rank >= count
}

// InHeader returns the rank that the request headers select. It takes precedence over a rank in the body.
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

// InBody returns the rank that the request body selects. Only SGLang reads a rank from the body, in routed_dp_rank or,
// in older versions, in data_parallel_rank.
func InBody(p *payload.Request) Choice {
	for _, field := range [...]payload.Field{payload.RoutedDPRank, payload.DataParallelRank} {
		if rank, isNumber := p.Int(field); isNumber {
			return Choice{Made: true, Rank: int(rank)}
		}
		if p.Has(field) {
			return Unknown
		}
	}
	// The client is itself a prefill/decode router. Its bootstrap_room implies a rank, and setting a different rank
	// would make the KV cache transfer fail.
	if p.Has(payload.BootstrapRoom) {
		return Unknown
	}
	return Choice{}
}

// IsHeader reports whether the named header selects a data-parallel rank.
func IsHeader(name string) bool { return name == balancing.RankHeader || name == overrideHeader }

// IsField reports whether the named field of a request body selects a data-parallel rank.
func IsField(name string) bool {
	return name == payload.RoutedDPRank.String() || name == payload.DataParallelRank.String()
}

// WithField returns the request body, in pieces, with routed_dp_rank set to rank. It is needed for SGLang's /generate,
// which ignores the rank header.
func WithField(p *payload.Request, rank int) [][]byte {
	return p.Replace(IsField, []byte(strconv.Quote(payload.RoutedDPRank.String())+":"+strconv.Itoa(rank)))
}
