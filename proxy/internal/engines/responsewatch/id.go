package responsewatch

import (
	"encoding/binary"
	"encoding/hex"
	"math/rand/v2"
)

// UniqueID makes a request ID unique by appending a hyphen and 16 random hexadecimal digits.
func UniqueID(id string) string {
	var random [8]byte
	var digits [16]byte
	binary.LittleEndian.PutUint64(random[:], rand.Uint64())
	hex.Encode(digits[:], random[:])
	return id + "-" + string(digits[:])
}
