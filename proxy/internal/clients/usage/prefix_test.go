package usage

import (
	"fmt"
	"testing"

	"github.com/tidwall/gjson"
)

func TestCachedTokensOfAList(t *testing.T) {
	const alike, vllm = `["aaaax","aaaay","aaaaz"]`, "vllm-0.36.0-fb9dfc89"
	for name, tc := range map[string]struct {
		prompts, fingerprint, reported string
		want                           int64
		estimated                      bool
	}{
		"a part of the prefix":     {alike, vllm, "64", 192, true},
		"more than the prefix":     {alike, vllm, "96", 240, true},
		"an empty cache":           {alike, vllm, "0", 0, true},
		"tokens":                   {`[[7,1],[7,2],[7,3]]`, vllm, "32", 96, true},
		"nothing in common":        {`["aaaax","aaaay","b"]`, vllm, "64", 64, true},
		"empty prompts":            {`["",""]`, vllm, "64", 64, true},
		"no report of the cache":   {alike, vllm, "null", 0, false},
		"a server that adds it up": {alike, "fp_1", "64", 64, false},
	} {
		answer := fmt.Sprintf(`{"choices":[],"usage":{"prompt_tokens":300,"completion_tokens":3,"prompt_tokens_details":{"cached_tokens":%s}},`+
			`"system_fingerprint":%q}`, tc.reported, tc.fingerprint)
		for _, response := range []string{answer, data(answer, "[DONE]")} {
			_, result := readThrough(response, Options{})
			got, estimated := Estimate{choices: 3, prefix: sharedPrefixOf(gjson.Parse(tc.prompts))}.Complete(result, 0)
			if got != (Tokens{Input: 300, Output: 3, Cached: tc.want}) || estimated != tc.estimated {
				t.Errorf("%s: %s costs %+v; estimated: %t", name, response, got, estimated)
			}
		}
	}
}
