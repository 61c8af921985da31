package parameters

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference"
)

var (
	// unsupported matches error messages about a field that the model does not support, as opposed to an invalid value,
	// which the client must correct.
	unsupported = regexp.MustCompile(`(?i)unsupported|not support|deprecated|unrecognized|unknown (parameter|field|name)|not permitted|only allowed|empty array`)
	// maxOutputTokens extracts a model's output token limit from OpenAI's and Anthropic's error messages.
	maxOutputTokens = regexp.MustCompile(`at most (\d+) completion tokens|(\d+), which is the maximum allowed number of output tokens`)
	notInNames      = regexp.MustCompile(`\W+`)
)

// Refused returns the Edits that remove, rename or lower the request fields that a provider's error message complains
// about. It makes only edits that do not change what the request asks for.
func Refused(data []byte, operation, message string) Edits {
	request, edits := gjson.ParseBytes(data), Edits{}
	if match := maxOutputTokens.FindStringSubmatch(message); match != nil {
		most := gjson.Parse(cmp.Or(match[1], match[2]))
		for _, name := range []string{olderLimit, newerLimit} {
			if request.Get(name).Num > most.Num {
				edits[name] = most.Raw
			}
		}
		return edits
	}
	if rejectedToolCalls.MatchString(message) {
		return repairCalls(request)
	}
	// Use only the sentences that say that something is unsupported. The other sentences give advice, and name what the
	// model does support.
	refusals := slices.DeleteFunc(strings.Split(message, ". "), func(s string) bool { return !unsupported.MatchString(s) })
	refused, named := words(strings.Join(refusals, " ")), words(message)
	// Switch to the nearest supported effort. If the field were dropped, a request for no reasoning would pay for the
	// default amount.
	if path := pathIn(operation, "reasoning_effort"); refused[request.Get(path).Str] {
		if effort := nearestEffort(request.Get(path).Str, named); effort != "" {
			return Edits{path: `"` + effort + `"`}
		}
	}
	hasTools := request.Get("tools.0").Exists()
	for key, value := range request.ForEach {
		if refused[key.Str] && (Optional(key.Str, value) || !hasTools && onlyForTools(key.Str, value)) {
			edits[key.Str] = ""
		}
	}
	for name, path := range equivalents[operation] {
		// Anthropic's error message contains only the last element of the path.
		if last := path[strings.LastIndexByte(path, '.')+1:]; providerHints[name] && refused[last] && request.Get(path).Exists() {
			edits[path] = ""
		}
	}
	if _, withoutThinking := edits["thinking"]; withoutThinking && request.Get(clearsThinking).Exists() {
		edits["context_management"] = ""
	}
	if operation == inference.Chat && refused[olderLimit] && named[newerLimit] {
		renameLimit(edits, request)
	}
	return edits
}

// clearsThinking is a gjson query for a context management strategy that Anthropic accepts only when thinking is
// enabled.
const clearsThinking = `context_management.edits.#(type%"clear_thinking*")`

func words(text string) map[string]bool { return setOf(notInNames.ReplaceAllString(text, " ")) }

// onlyForTools reports whether a field has no effect in a request without tools.
func onlyForTools(name string, value gjson.Result) bool {
	return name == "tools" || name == "parallel_tool_calls" || name == "tool_choice" && (value.Str == "auto" || value.Str == "none")
}

var efforts = []string{"none", "minimal", "low", "medium", "high", "xhigh", "max"}

// nearestEffort returns the offered reasoning effort that is closest to effort but different from it, or "" if there is
// none. The lower effort wins a tie.
func nearestEffort(effort string, offered map[string]bool) string {
	at := slices.Index(efforts, effort)
	for distance := 1; at >= 0 && distance < len(efforts); distance++ {
		for _, i := range []int{at - distance, at + distance} {
			if 0 <= i && i < len(efforts) && offered[efforts[i]] {
				return efforts[i]
			}
		}
	}
	return ""
}
