package affinity

import "github.com/cespare/xxhash/v2"

// Hash returns the ID for an affinity key or a server address. The result is the same in all proxy Pods and releases,
// and is 0 only for "".
func Hash(text string) uint64 {
	if text == "" {
		return 0
	}
	return max(1, xxhash.Sum64String(text))
}

// Score returns the rendezvous hashing score of a key on a server. A key belongs to the server with the highest score,
// so adding or removing a server moves only that server's keys.
func Score(key, server uint64) uint64 {
	// Mix the bits with the SplitMix64 finalizer.
	x := key ^ server
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
