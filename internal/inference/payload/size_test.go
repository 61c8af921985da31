package payload

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"unicode/utf16"
)

func TestTextSizeDoesNotDependOnTheSpelling(t *testing.T) {
	random, alphabet := rand.New(rand.NewPCG(1, 2)), []rune("au0 \n\"\\/<éЖ船🚢\u007f\u0080\u07ff\u0800\ud7ff\ue000")
	for range 2000 {
		var text, spelled strings.Builder
		for range random.IntN(60) {
			r := alphabet[random.IntN(len(alphabet))]
			text.WriteRune(r)
			if random.IntN(8) > 0 {
				quoted, _ := json.Marshal(string(r))
				spelled.Write(quoted[1 : len(quoted)-1])
				continue
			}
			for _, unit := range utf16.AppendRune(nil, r) {
				fmt.Fprintf(&spelled, []string{`\u%04x`, `\u%04X`}[random.IntN(2)], unit)
			}
		}
		document := "{\r\n\t\"prompt\": [ \"" + spelled.String() + "\", 1 ]\n} "
		r, err := Scan([]byte(document), "")
		if err != nil {
			t.Fatal(err)
		}
		if want := len(`{"prompt":["",1]}`) + text.Len(); TextSize(r.Data) != want || r.TextSize() != want {
			t.Fatalf("%s has the sizes %d and %d, want %d", document, TextSize(r.Data), r.TextSize(), want)
		}
		if got := r.With(Edit{Prompt, []byte("[ ]")}).TextSize(); got != len(`{"prompt":[]}`) {
			t.Fatalf("%s has the size %d without its prompt", document, got)
		}
	}
}

func TestAnEscapeThatIsCutOffCountsAsText(t *testing.T) {
	for piece, want := range map[string]int{`a\`: 2, `\u12`: 3} {
		if got := UnescapedSize([]byte(piece)); got != want {
			t.Errorf("%s has the size %d, want %d", piece, got, want)
		}
	}
}
