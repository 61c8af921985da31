package pythonjson

import (
	"bytes"
	"strings"
	"testing"
)

func TestFieldsAfterANonFiniteNumberAreRead(t *testing.T) {
	for _, number := range []string{"NaN", "Infinity", "-Infinity"} {
		text := []byte(strings.ReplaceAll(`{"a":X,"text":"\\\":X,\\","list":[X, X,-1],"b": X ,"last":7}`, "X", number))
		parsed := Parse(text)
		if !Valid(text) || Get(text, "last").Int() != 7 || parsed.Get("list.2").Int() != -1 || len(parsed.Map()) != 5 {
			t.Errorf("%s was read as %v", text, parsed.Map())
		}
		if got, want := parsed.Get("text").Str, `\":`+number+`,\`; got != want {
			t.Errorf("got the string %q, want %q", got, want)
		}
		if !IsNonFinite(parsed.Get("a")) || !IsNonFinite(parsed.Get("b")) || IsNonFinite(parsed.Get("list")) || IsNonFinite(parsed.Get("last")) {
			t.Errorf("%s: only a and b should be non-finite", text)
		}
		if got := Unmask(Mask(text)); !bytes.Equal(got, text) {
			t.Errorf("got %s after unmasking, want %s", got, text)
		}
	}
}

func TestOtherInvalidJSONStaysInvalid(t *testing.T) {
	for _, text := range []string{`{"a":nan}`, `{"a":NaNa}`, `{"a":-NaN}`, `{NaN:1}`, `{"a":"NaN`, `NaN\`} {
		if Valid([]byte(text)) {
			t.Errorf("%s is valid", text)
		}
	}
}
