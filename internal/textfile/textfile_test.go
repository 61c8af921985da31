package textfile

import (
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
)

func TestFilesFromWindows(t *testing.T) {
	const text = " größe 🚢 \r\n"
	for _, e := range []encoding.Encoding{
		unicode.UTF8, unicode.UTF8BOM, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
	} {
		file, err := e.NewEncoder().Bytes([]byte(text))
		got := [...]string{string(Decode(file)), Value(file), Password(file)}
		if want := [...]string{text, "größe 🚢", " größe 🚢 "}; err != nil || got != want {
			t.Errorf("%s: got %q, want %q: %v", e, got, want, err)
		}
	}
}

func TestFilesWithoutAMarkAreUnchanged(t *testing.T) {
	for _, file := range []string{"", "a", "caf\xe9", "a\x00b\x00", "\x30\x82\xff\xfe"} {
		if got := Decode([]byte(file)); string(got) != file {
			t.Errorf("got %q, want %q", got, file)
		}
	}
}

func TestJoinedPEMFiles(t *testing.T) {
	if got := PEM([]byte("\ufeffa\r\n\ufeffb\r\n")); string(got) != "a\r\nb\r\n" {
		t.Errorf("got %q", got)
	}
}
