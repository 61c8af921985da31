package payload

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

func TestIsWideJSON(t *testing.T) {
	for _, e := range slices.Concat(unicode.All, utf32.All) {
		for _, text := range []string{`{"model":"a"}`, `{"舷":1,"model":"a"}`, " {\n\"🚢\":1}", `{ }`} {
			data, err := e.NewEncoder().Bytes([]byte(text))
			if isWide := e != unicode.UTF8; err != nil || IsWideJSON(data) != isWide {
				t.Errorf("%q in %v: want %t, error %v", text, e, isWide, err)
			}
		}
	}
	if audio := "\x00\x00{\x00\"\x01"; IsWideJSON([]byte(audio)) {
		t.Errorf("%q counts as JSON", audio)
	}
}

// The vectorized check works in blocks, so the padding moves the text across their edges.
func FuzzHasInvalidUTF8(f *testing.F) {
	for _, text := range []string{"é舷🚢", "\xe9", "\xe8\x88", "\xed\xa0\x80", "\xc0\xaf", "\xf4\x90\x80\x80"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for padding := range 100 {
			for _, end := range []string{"", `":1}`} {
				data := []byte(`{"` + strings.Repeat("a", padding) + text + end)
				if got := HasInvalidUTF8(data); got == utf8.Valid(data) {
					t.Fatalf("%q: got %t", data, got)
				}
			}
		}
	})
}

func BenchmarkEncodingCheck(b *testing.B) {
	for name, text := range map[string]string{
		"100B": strings.Repeat("ship ", 20), "100KB": strings.Repeat("ship ", 20_000), "100KB-Chinese": strings.Repeat("舷梯通向一艘船。", 4200),
	} {
		data := []byte(`{"prompt":"` + text + `"}`)
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if IsWideJSON(data) || HasInvalidUTF8(data) {
					b.Fatal("the body is rejected")
				}
			}
		})
	}
}
