// Package gguf writes models in llama.cpp's file format: a generated one, so that tests run a real engine without a
// download, and the trained one of the demo.
package gguf

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
)

const (
	magic     = "GGUF"
	version   = uint32(3)
	alignment = 32
)

// The types of metadata values, and of tensors.
const (
	typeUint32    uint32 = 4
	typeInt32     uint32 = 5
	typeFloat32   uint32 = 6
	typeBool      uint32 = 7
	typeString    uint32 = 8
	typeArray     uint32 = 9
	tensorFloat32 uint32 = 0
	tensorQ8      uint32 = 8
)

// Check returns an error if a file does not begin as a GGUF file does.
func Check(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close() //nolint:errcheck // Read only.
	begin := make([]byte, len(magic))
	n, err := f.ReadAt(begin, 0)
	if err != nil && !errors.Is(err, io.EOF) {
		return err
	}
	if string(begin) != magic {
		return fmt.Errorf("%s begins with %q instead of %q", path, begin[:n], magic)
	}
	return nil
}

// file collects the sections of a GGUF file.
type file struct {
	keys, tensors         uint64
	metadata, index, data section
}

// set adds a key. value begins with its type.
func (f *file) set(key string, value ...any) {
	f.keys++
	f.metadata.put(key)
	f.metadata.put(value...)
}

// addTensor adds a matrix, row by row.
func (f *file) addTensor(name string, columns int, values []float32) {
	f.addEncoded(name, columns, len(values)/columns, tensorFloat32, values)
}

// addEncoded adds a matrix whose data has the given type.
func (f *file) addEncoded(name string, columns, rows int, tensorType uint32, data any) {
	f.tensors++
	const dimensions = uint32(2)
	f.index.put(name, dimensions, uint64(columns), uint64(rows), tensorType, uint64(f.data.Len()))
	f.data.put(data)
	f.data.align()
}

func (f *file) bytes() []byte {
	var all section
	all.put([]byte(magic), version, f.tensors, f.keys, f.metadata.Bytes(), f.index.Bytes())
	all.align()
	all.put(f.data.Bytes())
	return all.Bytes()
}

type section struct{ bytes.Buffer }

// put appends strings, numbers of a fixed size, and slices of them.
func (s *section) put(values ...any) {
	for _, value := range values {
		switch v := value.(type) {
		case string:
			s.put(uint64(len(v)), []byte(v))
		case []string:
			for _, item := range v {
				s.put(item)
			}
		default:
			if err := binary.Write(s, binary.LittleEndian, v); err != nil {
				panic(err) // The type has no fixed size.
			}
		}
	}
}

func (s *section) align() {
	for s.Len()%alignment != 0 {
		s.WriteByte(0)
	}
}
