package key

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/agext/levenshtein"

	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/words"
)

const (
	maxSuggestions = 3
	// maxTypos is the largest edit distance at which two names count as similar if only one of them contains an @.
	maxTypos = 2
)

// similarUsers returns the quoted names of other users that resemble name, with the closest first. Email addresses are
// compared without their domains, because a shared domain would make all colleagues look alike.
func similarUsers(name string, users []string) (similar []string) {
	type distance struct{ local, whole int }
	distances := map[string]distance{}
	whole, local := comparedParts(name)
	for _, user := range users {
		if user == "" || spending.SameUser(user, name) {
			continue
		}
		otherWhole, otherLocal := comparedParts(user)
		d := distance{levenshtein.Distance(local, otherLocal, nil), levenshtein.Distance(whole, otherWhole, nil)}
		hasSimilarLocalPart := 2*d.local <= max(utf8.RuneCountInString(local), utf8.RuneCountInString(otherLocal))
		hasMistypedAt := strings.Contains(whole, "@") != strings.Contains(otherWhole, "@") && d.whole <= maxTypos
		if hasSimilarLocalPart || hasMistypedAt {
			distances[user] = d
		}
	}
	closestFirst := func(a, b string) int {
		return cmp.Or(distances[a].local-distances[b].local, distances[a].whole-distances[b].whole, strings.Compare(a, b))
	}
	for _, user := range slices.SortedFunc(maps.Keys(distances), closestFirst) {
		similar = append(similar, strconv.Quote(user))
	}
	return words.Limit(similar, maxSuggestions, "%d more")
}

func comparedParts(name string) (whole, local string) {
	whole = strings.ToLower(spending.TrimUser(name))
	local, _, _ = strings.Cut(whole, "@")
	return whole, local
}

// didYouMean formats the result of similarUsers as a question.
func didYouMean(similar []string) string {
	return "did you mean " + strings.Join(similar, " or ") + "?"
}

// noteOnSimilar returns a note about similar user names, for a command that did find the user's keys. The same person
// may also have keys under a name such as Alice instead of alice, and those keys remain valid.
func noteOnSimilar(similar []string) string {
	return "note: keys also exist for " + words.Join(similar) + ", which Gangway treats as " +
		words.Plural(len(similar), "a different user", "different users")
}
