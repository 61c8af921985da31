package parameters

import (
	"regexp"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference"
)

var (
	// unsupported tells a member that the model does not have from one with an invalid value, which the client must correct.
	unsupported = regexp.MustCompile(`(?i)unsupported|not support|deprecated|unrecognized|unknown (parameter|field|name)|not permitted`)
	notInNames  = regexp.MustCompile(`\W+`)
)

// Refused returns the Edits that remove or rename what the message of a provider names in a request, as far as that changes
// nothing of what the request asks for.
func Refused(data []byte, operation, message string) Edits {
	edits := Edits{}
	if !unsupported.MatchString(message) {
		return edits
	}
	request, named := Parse(data), setOf(notInNames.ReplaceAllString(message, " "))
	for key, value := range request.ForEach {
		if named[key.Str] && Optional(key.Str, value) {
			edits[key.Str] = ""
		}
	}
	for name, path := range equivalents[operation] {
		// Anthropic's message has only the last name of the path.
		if last := path[strings.LastIndexByte(path, '.')+1:]; providerHints[name] && named[last] && request.Get(path).Exists() {
			edits[path] = ""
		}
	}
	if _, withoutThinking := edits["thinking"]; withoutThinking && request.Get(clearsThinking).Exists() {
		edits["context_management"] = ""
	}
	if operation == inference.Chat && named[olderLimit] && named[newerLimit] {
		renameLimit(edits, request)
	}
	return edits
}

// clearsThinking finds a way to shorten the context that Anthropic accepts only with thinking.
const clearsThinking = `context_management.edits.#(type%"clear_thinking*")`
