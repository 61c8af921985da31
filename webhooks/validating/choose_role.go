package validating

import (
	"fmt"
	"strings"

	"github.com/gangway-serving/gangway/internal/suggest"
	"github.com/gangway-serving/gangway/internal/words"
)

// chooseRole returns advice for a role name that does not exist. The advice lists the valid roles, and suggests a
// similar name if there is one.
func chooseRole(name string, roles []string) string {
	if best, ok := suggest.Name(name, roles); ok {
		return fmt.Sprintf("did you mean %q? The roles are %s", clip(best), quotedList(roles))
	}
	return "use one of " + quotedList(roles)
}

// maxListed is the maximum number of names that a message lists.
const maxListed = 10

func quotedList(names []string) string {
	var quoted []string
	for _, n := range names[:min(len(names), maxListed)] {
		if n != "" {
			quoted = append(quoted, fmt.Sprintf("%q", clip(n)))
		}
	}
	if len(quoted) == 0 {
		return "none"
	}
	return words.AndMore(strings.Join(quoted, ", "), len(names)-maxListed)
}
