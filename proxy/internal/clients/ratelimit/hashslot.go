package ratelimit

import (
	"strconv"
	"strings"
	"sync"
)

// A hashSlot is one of the parts into which a cluster divides all keys: https://valkey.io/topics/cluster-spec/.
type hashSlot uint16

const hashSlots = 16384

// slotOf returns the slot of a key. If the key has a hash tag, which is a text in braces, only that text counts.
func slotOf(key string) hashSlot {
	_, afterBrace, _ := strings.Cut(key, "{")
	if tag, _, closed := strings.Cut(afterBrace, "}"); closed && tag != "" {
		key = tag
	}
	return hashSlot(crc16(key) % hashSlots)
}

// crc16 is CRC-16/XMODEM.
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

// tagNumbers has for each slot a number whose digits hash to that slot.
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
