package routerules

import (
	"encoding/json"
	"errors"
	"strings"
)

// AnnotationAliases is the HTTPRoute annotation that contains the route's Aliases as JSON.
const AnnotationAliases = "gangway.dev/model-aliases"

// Aliases maps a model name that a route matches to the name that the route's servers get instead.
type Aliases map[string]string

// maxModel is the maximum length of a model name, as in gatewayRef.models.
const maxModel = 256

// ParseAliases parses the value of AnnotationAliases, which can be empty. The returned map is never nil, and is empty
// if there is an error.
func ParseAliases(text string) (Aliases, error) {
	aliases := Aliases{}
	if text != "" && (json.Unmarshal([]byte(text), &aliases) != nil || aliases == nil) {
		return Aliases{}, errors.New(`use a JSON object such as {"chat": "qwen"}`)
	}
	for _, model := range aliases {
		// The name is inserted into a header and into form bodies without escaping.
		if model == "" || len(model) > maxModel || strings.ContainsFunc(model, func(r rune) bool { return r <= ' ' || r > '~' }) {
			return Aliases{}, errors.New("use model names of 1 to 256 characters, in printable ASCII without spaces")
		}
	}
	return aliases, nil
}

func (a Aliases) String() string {
	text, _ := json.Marshal(a) // Encoding strings cannot fail.
	return string(text)
}
