package preview

import "testing"

func TestValueEscapesControlCharacters(t *testing.T) {
	for value, want := range map[string]string{
		"":              `""`,
		"two words":     "two words",
		"set -e\na > b": `"set -e\na > b"`,
		"\x1b[2J":       `"\x1b[2J"`,
	} {
		if got := (&printer{}).value(value); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
