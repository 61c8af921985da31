package inference

import (
	"net/http"
	"testing"

	"github.com/gangway-serving/gangway/internal/inference/payload"
)

func TestSequencesOfAListAndWhetherItCanBeSplit(t *testing.T) {
	for _, c := range []struct {
		path, body string
		sequences  int64
		canSplit   bool
	}{
		{"/v1/completions", `{"prompt":["a","b"]}`, 2, true},
		{"/v1/completions", "\ufeff{ \"prompt\" : [ \"a,]\" ,\n\"\\\"\" ] }", 2, true},
		{"/v1/completions", `{"prompt":[[1,2],[3]],"n":2,"best_of":3}`, 6, true},
		{"/v1/completions", `{"prompt":["a","b"],"n":1e30}`, 1<<32 - 2, true},
		{"/v1/completions", `{"prompt":["a","b"],"n":-1}`, 2, true},
		{"/v1/completions", `{"prompt":["a","b"],"stop":["x","y"],"rid":null,"other":[]}`, 2, true},
		{"/completion", `{"prompt":[{"prompt_string":"a"},["b",1]],"n_cmpl":2}`, 4, true},
		{"/generate", `{"text":["a","b"],"sampling_params":{"n":2}}`, 4, true},
		{"/v1/chat/completions/batch", `{"messages":[[{}],[{}]]}`, 2, true},

		{"/v1/completions", `{"prompt":"a","n":8}`, 8, false},
		{"/v1/chat/completions", `{"\u006e":8}`, 8, false},
		{"/v1/chat/completions", `{"n_cmpl":8}`, 8, false},
		{"/v1/chat/completions", `{"best_of":"8"}`, 8, false},
		{"/v1/completions", `{"prompt":[]}`, 1, false},
		{"/v1/completions", `{"prompt":[1,2,3]}`, 1, false},
		{"/v1/completions", `{"prompt":["a","b",3]}`, 1, false},
		{"/v1/completions", `{"prompt":"a","prompt":["a","b"]}`, 2, false},
		{"/v1/completions", `{"prompt":["a","b"],"prompt_embeds":"AA=="}`, 2, false},
		{"/v1/completions", "\ufeff" + `{"prompt":["a","b"],"lora_path":["x","y"]}`, 2, false},
		{"/v1/completions", `{"rid":"mine","prompt":["a","b"]}`, 2, false},
		{"/generate", `{"text":["a","b"],"sampling_params":[{},{}]}`, 2, false},
		{"/v1/chat/completions", `{"messages":[{},{}]}`, 1, false},
		{"/v1/embeddings", `{"input":["a","b"]}`, 2, false},
		{"/vertex_generate", `{"instances":[{},{}]}`, 2, false},
		{"/own/completions", `{"prompt":["a","b"]}`, 2, false},
	} {
		p, err := payload.Scan([]byte(c.body), "")
		if err != nil {
			t.Fatal(err)
		}
		o := Of(http.MethodPost, c.path)
		if c.sequences > 1 && !o.MayStartSeveral(p.Data) {
			t.Errorf("%s %s would not be scanned", c.path, c.body)
		}
		if sequences, canSplit := o.Sequences(p), o.CanSplit(p); sequences != c.sequences || canSplit != c.canSplit {
			t.Errorf("%s %s: %d sequences, can be split: %t; want %d, %t", c.path, c.body, sequences, canSplit, c.sequences, c.canSplit)
		}
	}
}
