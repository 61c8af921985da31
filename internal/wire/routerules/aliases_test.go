package routerules

import (
	"strings"
	"testing"
)

func TestInvalidAliasesHaveNoEffect(t *testing.T) {
	for _, text := range []string{"chat=qwen", "null", `["chat"]`, `{"a":"b","chat":1}`, `{"chat":""}`, `{"chat":"a\r\n--b"}`, `{"chat":"` + strings.Repeat("a", maxModel+1) + `"}`} {
		if aliases, err := ParseAliases(text); err == nil || aliases == nil || len(aliases) > 0 {
			t.Errorf("%s: got %v, %v", text, aliases, err)
		}
	}
}
