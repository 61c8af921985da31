package payload

import (
	"cmp"
	"slices"
	"testing"
)

func TestStreamCheckDoesNotDependOnTheChunks(t *testing.T) {
	for body, isRejected := range map[string]bool{
		`{"a":"Où? 舷 🚢🚢"}`:            false,
		"\ufeff \n{\"a\":\"\ufffd\"}": false,
		"\xff\xd8\xff\xe0{\x00":       false,
		"--b\r\n{\xe9":                false,
		"{\"a\":\"O\xf9?\"}":          true,
		"{\"a\":\"\xe8\x88\"}":        true,
		"{\"a\":\"\xed\xa0\x80\"}":    true,
		"{\x00}\x00":                  true,
		"\xfe\xff\x00 \x00{\x00}":     true,
		"\x00\x00\x00{\x00\x00\x00}":  true,
	} {
		for size := 1; size <= len(body); size++ {
			var check StreamCheck
			var err error
			for chunk := range slices.Chunk([]byte(body), size) {
				err = cmp.Or(err, check.Next(chunk))
			}
			if (err != nil) != isRejected {
				t.Errorf("%q in chunks of %d bytes: got the error %v, want one: %t", body, size, err, isRejected)
			}
		}
	}
}
