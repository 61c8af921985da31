package affinity

import "github.com/cespare/xxhash/v2"

// Hash returns the ID of a key or of the address of a server. It is the same in all data planes and versions, and 0 only for "".
func Hash(text string) uint64 {
	if text == "" {
		return 0
	}
	return max(1, xxhash.Sum64String(text))
}

// Score is for rendezvous hashing: a key belongs to the server with the highest score, so that only the keys of a server
// move when it comes or goes.
func Score(key, server uint64) uint64 {
	// The finalizer of SplitMix64.
	x := key ^ server
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
