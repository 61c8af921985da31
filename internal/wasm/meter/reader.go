package meter

import (
	"encoding/binary"
	"fmt"
	"math"
)

// reader parses the WebAssembly binary format. Its methods copy the bytes that they read to out, except for take and
// takeNumber, which only consume them. After an error, in is empty and every read returns 0.
type reader struct {
	in, out []byte
	err     error
}

func (r *reader) fail(format string, args ...any) {
	if r.in = nil; r.err == nil {
		r.err = fmt.Errorf(format, args...)
	}
}

func (r *reader) take(n uint32) (taken []byte) {
	if uint64(n) > uint64(len(r.in)) {
		r.fail("it is truncated")
		return []byte{0}
	}
	taken, r.in = r.in[:n], r.in[n:]
	return taken
}

func (r *reader) takeNumber() uint32 {
	v, n := binary.Uvarint(r.in)
	if n <= 0 || v > math.MaxUint32 {
		r.fail("it is truncated or has an invalid number")
		return 0
	}
	r.in = r.in[n:]
	return uint32(v)
}

func (r *reader) emit(b ...byte) { r.out = append(r.out, b...) }

func (r *reader) emitNumber(v uint32) { r.out = binary.AppendUvarint(r.out, uint64(v)) }

func (r *reader) emitName(name string) {
	r.emitNumber(uint32(len(name)))
	r.out = append(r.out, name...)
}

func (r *reader) op(code byte, operand uint32) {
	r.emit(code)
	r.emitNumber(operand)
}

func (r *reader) copy(n uint32) []byte {
	b := r.take(n)
	r.emit(b...)
	return b
}

func (r *reader) byte() byte { return r.copy(1)[0] }

func (r *reader) bytes() []byte { return r.copy(r.number()) }

func (r *reader) number() uint32 {
	v := r.takeNumber()
	r.emitNumber(v)
	return v
}

// skipNumber copies a signed or unsigned LEB128 number of any size without decoding it.
func (r *reader) skipNumber() {
	for more := true; more; {
		more = r.byte()&0x80 != 0
	}
}

func (r *reader) vector(element func()) { r.extend(0, element) }

// extend copies a vector and increases its encoded length by added. The caller must then emit the additional elements.
// It returns the original length.
func (r *reader) extend(added uint32, element func()) uint32 {
	n := r.takeNumber()
	r.emitNumber(n + added)
	for i := uint32(0); i < n && r.err == nil; i++ {
		element()
	}
	return n
}
