package ratelimit

import (
	"strconv"
	"strings"
	"sync"
)

// A hashSlot is one of the partitions into which a Valkey cluster divides its keys:
// https://valkey.io/topics/cluster-spec/.
type hashSlot uint16

const hashSlots = 16384

// slotOf returns the hash slot of a key. If the key has a hash tag (non-empty text in braces), only the tag is hashed.
func slotOf(key string) hashSlot {
	_, afterBrace, _ := strings.Cut(key, "{")
	if tag, _, closed := strings.Cut(afterBrace, "}"); closed && tag != "" {
		key = tag
	}
	return hashSlot(crc16(key) % hashSlots)
}

// crc16 computes CRC-16/XMODEM, the checksum that a Valkey cluster uses for hash slots.
func crc16(text string) (sum uint16) {
	const polynomial = 0x1021
	for _, b := range []byte(text) {
		sum ^= uint16(b) << 8
		for range 8 {
			carry := sum >> 15
			sum = sum<<1 ^ carry*polynomial
		}
	}
	return sum
}

// tag returns a hash tag that puts a key into this slot.
func (s hashSlot) tag() string { return "{" + strconv.Itoa(tagNumbers()[s]) + "}" }

// tagNumbers returns, for each hash slot, a number whose decimal digits hash to that slot.
var tagNumbers = sync.OnceValue(func() []int {
	numbers := make([]int, hashSlots)
	for n, missing := 1, hashSlots; missing > 0; n++ {
		if slot := slotOf(strconv.Itoa(n)); numbers[slot] == 0 {
			numbers[slot] = n
			missing--
		}
	}
	return numbers
})
