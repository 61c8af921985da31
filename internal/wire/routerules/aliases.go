package routerules

import (
	"encoding/json"
	"errors"
	"strings"
)

// AnnotationAliases has the Aliases of an HTTPRoute, as JSON.
const AnnotationAliases = "gangway.dev/model-aliases"

// Aliases has, for names that a route matches, the model that its servers get instead.
type Aliases map[string]string

// maxModel is the limit of gatewayRef.models.
const maxModel = 256

// ParseAliases reads the annotation, which can be empty. After an error there are no Aliases, but the map is never nil.
func ParseAliases(text string) (Aliases, error) {
	aliases := Aliases{}
	if text != "" && (json.Unmarshal([]byte(text), &aliases) != nil || aliases == nil) {
		return Aliases{}, errors.New(`use a JSON object such as {"chat": "qwen"}`)
	}
	for _, model := range aliases {
		// The name goes into a header and into forms as it is.
		if model == "" || len(model) > maxModel || strings.ContainsFunc(model, func(r rune) bool { return r <= ' ' || r > '~' }) {
			return Aliases{}, errors.New("use model names of 1 to 256 characters, in printable ASCII without spaces")
		}
	}
	return aliases, nil
}

func (a Aliases) String() string {
	text, _ := json.Marshal(a) // It has only strings.
	return string(text)
}
