package streamisolation

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/jsonrewrite"
)

// scope is the prefix for one client's conversation IDs, and is the same in all proxy Pods. It need not be secret,
// because an ID that starts with another client's scope still gets the sender's own scope in front. As a
// jsonrewrite.Editor, it removes itself from the response to a lookup.
type scope string

const (
	scopeMark = "gangway-client-"
	// anonymous is the scope shared by all clients without a key. IP addresses cannot distinguish them, because a phone
	// may resume a stream from another network.
	anonymous scope = scopeMark + "anonymous-"
)

func scopeOf(c *request.Client) scope {
	if c.Accounts.Verified().Client == "" {
		return anonymous
	}
	return scope(fmt.Sprintf("%s%.12x-", scopeMark, sha256.Sum256([]byte(c.Name()))))
}

// mayHaveScope reports whether text could contain a scope prefix. That includes any text with percent escapes, which
// llama.cpp may decode.
func mayHaveScope(text string) bool {
	return strings.Contains(text, scopeMark) || strings.Contains(text, "%")
}

// addTo returns the IDs as the engine should see them, with the scope added as a prefix. The IDs of anonymous clients
// are left unchanged, unless they could refer to another scope.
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
