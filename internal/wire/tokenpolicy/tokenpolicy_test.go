package tokenpolicy

import (
	"maps"
	"strings"
	"testing"
)

func TestKeysAsPeopleSaveThem(t *testing.T) {
	want := Keys{Hash("a"): "alice", Hash("b"): "alice"}
	for _, file := range []string{
		"a\nb", "a\nb\n", "\uFEFFa\r\nb\r\n", "a\rb", " a \n\n\tb\na", "#c\na\n# until May\nb", "\xff\xfea\x00\r\x00\n\x00b\x00", "\xfe\xff\x00a\x00\n\x00b",
	} {
		if got, problems := ReadKeys(map[string][]byte{"alice": []byte(file)}); !maps.Equal(got, want) || problems != nil {
			t.Errorf("%q: got %v, %q", file, got, problems)
		}
	}
}

func TestMistakesLockOutOnlyTheirClients(t *testing.T) {
	got, problems := ReadKeys(map[string][]byte{
		"alice": []byte("sk-a"), "bob": []byte("\n"), "carol": []byte("Bearer sk-c"), "dave": []byte("sk-d"), "erin": []byte("sk-d"),
	})
	if !maps.Equal(got, Keys{Hash("sk-a"): "alice"}) || len(problems) != 3 || strings.Contains(strings.Join(problems, ""), "sk-") {
		t.Errorf("got %v, %q", got, problems)
	}
}
