package metricformat

import (
	"fmt"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/adminclient"
	"github.com/gangway-serving/gangway/internal/words"
)

// unpricedNotes returns a note that names a Gateway's models without a price, so that their cost of 0 is not mistaken
// for the real cost.
func unpricedNotes(g adminclient.GatewayUsage) []string {
	const most = 20
	if len(g.Unpriced) == 0 {
		return nil
	}
	list := QuoteUnprintable(strings.Join(g.Unpriced[:min(most, len(g.Unpriced))], ", "))
	if more := len(g.Unpriced) - most; more > 0 {
		list = words.AndMore(list, more) + ", which kubectl gangway usage -o json lists"
	}
	return []string{fmt.Sprintf("These models on Gateway %s have no price, so their requests cost nothing: %s. "+
		`Add them to prices in the TokenPolicy that validates the API keys. If they are free, set input: "0".`, g.Gateway, list)}
}
