package auditlog

import (
	"fmt"
	"strings"
	"unicode"

	"k8s.io/apimachinery/pkg/util/validation"
)

// maxNamesLength keeps a list of names below Linux's limit for the length of one command-line argument.
const maxNamesLength = 64 << 10

const anyName = "*"

// Names is a set of models or clients that are excluded from the audit log. A name always includes a namespace, because
// anyone who can create a model or a TokenPolicy could otherwise avoid the audit log by choosing an excluded name.
type Names map[namespacedName]struct{}

type namespacedName struct{ namespace, name string }

// ParseNames parses a list of NAMESPACE/NAME and NAMESPACE/* entries, separated by commas or white space. Its error
// states the rule that the text violates.
func ParseNames(text string) (Names, error) {
	if len(text) > maxNamesLength {
		return nil, fmt.Errorf("must be at most %d bytes long; use NAMESPACE/* for all names in a namespace", maxNamesLength)
	}
	names := Names{}
	for item := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == ',' || unicode.IsSpace(r) }) {
		namespace, name, _ := strings.Cut(item, "/")
		// Slashes are allowed because the name of a client from an SSO group can contain them. Dollar signs are not,
		// because Kubernetes would expand $(NAME) in the proxy's arguments.
		isName := name == anyName || name != "" && !strings.ContainsAny(name, `*$"'[]`)
		if !isName || len(validation.IsDNS1123Label(namespace)) > 0 {
			return nil, fmt.Errorf("must be a list of NAMESPACE/NAME or NAMESPACE/*, for example team-a/chat, sandbox/*; %.100q is neither", item)
		}
		names[namespacedName{namespace, name}] = struct{}{}
	}
	return names, nil
}

// Has reports whether the set includes a name, either explicitly or through NAMESPACE/*.
func (n Names) Has(namespace, name string) bool {
	_, hasName := n[namespacedName{namespace, name}]
	_, hasNamespace := n[namespacedName{namespace, anyName}]
	return hasName || hasNamespace
}
