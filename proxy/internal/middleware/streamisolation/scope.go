package streamisolation

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/jsonrewrite"
)

// scope is the prefix of one client's IDs, the same on all data planes. It need not be secret, because an ID that has the scope
// of another client gets the sender's own before it. As a jsonrewrite.Editor, it removes itself from the answer to a lookup.
type scope string

const (
	scopeMark = "gangway-client-"
	// anonymous is for all clients without a key. Their addresses do not tell them apart: a phone resumes from another network.
	anonymous scope = scopeMark + "anonymous-"
)

func scopeOf(c *request.Client) scope {
	if c.Accounts.Verified().Client == "" {
		return anonymous
	}
	return scope(fmt.Sprintf("%s%.12x-", scopeMark, sha256.Sum256([]byte(c.Name()))))
}

// mayHaveScope also holds for a text with escapes, which llama.cpp may decode.
func mayHaveScope(text string) bool {
	return strings.Contains(text, scopeMark) || strings.Contains(text, "%")
}

// addTo returns the IDs as the engine gets them. Those of anonymous clients stay, unless they could reach into a scope.
func (s scope) addTo(ids []string) []string {
	scoped := slices.Clone(ids)
	for i, id := range ids {
		needsScope := s != anonymous || mayHaveScope(id)
		if id != "" && needsScope {
			scoped[i] = string(s) + id
		}
	}
	return scoped
}

func (scope) Field(_ jsonrewrite.Role, name []byte) jsonrewrite.Role {
	if string(name) == "conversation_id" {
		return jsonrewrite.Value
	}
	return jsonrewrite.Other
}

func (s scope) Hints() [][]byte { return [][]byte{[]byte(s)} }

func (s scope) Edit(_ jsonrewrite.Role, text string) string {
	return strings.TrimPrefix(text, string(s))
}
