package prefix

import (
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
)

const (
	// encodedMark is the length in bytes of an encoded mark: an 8-byte hash and a 4-byte size.
	encodedMark = 8 + 4
	// maxCheckpoints limits the checkpoints of a decoded Prompt. No real prompt has that many.
	maxCheckpoints = 1 << 10
)

// MarshalText encodes what another proxy Pod needs to call Cache.Begin: the session hash and the total size, followed
// by the checkpoints.
func (p *Prompt) MarshalText() ([]byte, error) {
	data := make([]byte, 0, encodedMark*(1+len(p.checkpoints)))
	data = mark{p.session, p.size}.appendTo(data)
	for _, c := range p.checkpoints {
		data = c.appendTo(data)
	}
	return base64.StdEncoding.AppendEncode(nil, data), nil
}

func (m mark) appendTo(data []byte) []byte {
	return binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint64(data, m.hash), uint32(m.size))
}

// UnmarshalText decodes the output of MarshalText. The resulting Prompt can be used with a Cache. It cannot be used
// with a Picker, because its marks field is empty.
func (p *Prompt) UnmarshalText(text []byte) error {
	data, err := base64.StdEncoding.AppendDecode(nil, text)
	if err != nil {
		return fmt.Errorf("decode a prompt: %w", err)
	}
	count := len(data) / encodedMark
	if len(data)%encodedMark != 0 || count == 0 || count > maxCheckpoints {
		return fmt.Errorf("a prompt has %d bytes; it needs 1 to %d hashes of %d bytes", len(data), maxCheckpoints, encodedMark)
	}
	marks := make([]mark, 0, count)
	for m := range slices.Chunk(data, encodedMark) {
		marks = append(marks, mark{binary.BigEndian.Uint64(m), int(binary.BigEndian.Uint32(m[8:]))})
	}
	whole, checkpoints := marks[0], marks[1:]
	if slices.ContainsFunc(checkpoints, func(c mark) bool { return c.size > whole.size }) {
		return fmt.Errorf("a prompt of %d bytes has a longer prefix", whole.size)
	}
	if !slices.IsSortedFunc(checkpoints, func(a, b mark) int { return a.size - b.size }) {
		return errors.New("the prefixes of a prompt are not in the order of their sizes")
	}
	*p = Prompt{session: whole.hash, size: whole.size, checkpoints: checkpoints}
	return nil
}
