package payload

import (
	"strings"
	"testing"
	"unicode/utf8"
)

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
