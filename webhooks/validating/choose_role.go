package validating

import (
	"fmt"
	"strings"

	"github.com/gangway-serving/gangway/internal/suggest"
	"github.com/gangway-serving/gangway/internal/words"
)

// chooseRole returns which role to use instead of one that does not exist.
func chooseRole(name string, roles []string) string {
	if best, ok := suggest.Name(name, roles); ok {
		return fmt.Sprintf("did you mean %q? The roles are %s", clip(best), quotedList(roles))
	}
	return "use one of " + quotedList(roles)
}

// maxListed limits the names in a message.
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
