package payload

import (
	"bytes"
	"encoding/json"
	"reflect"
	"strings"
	"testing"
)

// FuzzRewrite compares an edited request with the same edit on a decoded map, and with a new scan of its data.
func FuzzRewrite(f *testing.F) {
	deepest := strings.Repeat("[", MaxDepth-1) + strings.Repeat("]", MaxDepth-1)
	for _, body := range []string{
		`{}`, ` { } `, `{"max_tokens":9}`, `{"gone":1}`, `{"gone":1,"max_tokens":9}`, "\ufeff" + `{"model":"a" , "gone":{"a": 1}, "n":2}`,
		`{"max_tokens":1,"messages":[{"content":"}"}],"MAX_TOKENS":2,"max_\u0074okens":3,"x":null}`, `{"Gone":1,"X":2,"x":[1, 2]}`,
		`{"deep":` + deepest + `,"max_tokens":9}`,
	} {
		f.Add([]byte(body))
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		r, err := Scan(body, "")
		var want, got map[string]any
		if err != nil || json.Unmarshal(r.Data, &want) != nil {
			return
		}
		original, names := bytes.Clone(body), []string{"max_tokens", "gone", "x"}
		edited := r.Rewrite(names, func(f Fields) { f["max_tokens"], f["gone"] = []byte("7"), nil })
		for key := range want {
			if name := nameFor(key, names); name != "" && key != "x" {
				delete(want, key)
			}
		}
		want["max_tokens"] = 7.0
		if err := json.Unmarshal(edited.Data, &got); err != nil || !reflect.DeepEqual(got, want) || !bytes.Equal(body, original) {
			t.Fatalf("%s became %s: %v", original, edited.Data, err)
		}
		again, err := Scan(edited.Data, "")
		if err != nil || again.spans != edited.spans || again.TextSize() != edited.TextSize() || again.Ambiguous == "max_tokens" {
			t.Errorf("%s became %s, whose scan differs from the edited request: %v", original, edited.Data, err)
		}
	})
}

func TestRewriteDoesNotCopyAnUnchangedRequest(t *testing.T) {
	r, err := Scan([]byte(`{"max_tokens":7}`), "")
	if err != nil {
		t.Fatal(err)
	}
	if edited := r.Rewrite([]string{"max_tokens", "x"}, func(f Fields) { f["max_tokens"] = []byte("7") }); edited != r {
		t.Errorf("got the copy %s", edited.Data)
	}
}
