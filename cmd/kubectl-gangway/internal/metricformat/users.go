package metricformat

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/adminclient"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// User formats a user's name for display. People may choose their own names, so it quotes a name that could be mistaken
// for a label such as (none), for the quoted or padded name of another user, or for several columns.
func User(name string) string {
	if name == "" || name == spending.OtherUsers {
		return name
	}
	if strings.ContainsAny(name[:1], `("' `) || strings.HasSuffix(name, " ") || strings.Contains(name, "  ") {
		return strconv.Quote(name)
	}
	return QuoteUnprintable(name)
}

// userNotes returns a note about usage that is not attributed to an individual user. The note either explains the row
// that combines the users beyond a client's limit, or says that no request had a user.
func userNotes(gateways []adminclient.GatewayUsage) []string {
	hasUsers := false
	for _, g := range gateways {
		for i := range g.Rows {
			if g.Rows[i].User == spending.OtherUsers {
				return []string{fmt.Sprintf("%s represents all users after a client's first %d in the month. These users share one row and one userBudget.",
					spending.OtherUsers, spending.MaxUsers)}
			}
			hasUsers = hasUsers || g.Rows[i].User != ""
		}
	}
	if hasUsers {
		return nil
	}
	return []string{"No requests were attributed to a user. Users are identified by keys created with --user or --for-users, or by single sign-on with userClaim."}
}
