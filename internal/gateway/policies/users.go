package policies

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// UnusedUser is an entry of clients[].users that does not apply to any request.
type UnusedUser struct {
	Path *field.Path
	// Problem names the user, the reason and the fix.
	Problem string
}

// UnusedUsers returns the entries of clients[].users that repeat an earlier entry, or that none of the policy's
// credentials can match. hasKey reports whether one of a client's API keys can identify a user, given the user's
// canonical name.
func UnusedUsers(s *gangwayv1alpha1.TokenPolicySpec, hasKey func(client, user string) bool) (unused []UnusedUser) {
	claims := spending.UserClaims{}
	for _, issuer := range s.JWT {
		if !(&tokenpolicy.Issuer{UserClaim: issuer.UserClaim}).NamesUsersBySubject() {
			claims[""] = append(claims[""], issuer.Issuer)
		}
	}
	for i, client := range s.Clients {
		first := map[string]int{}
		for j, user := range ptr.Deref(client.Users, nil) {
			name := claims.Canonical("", spending.CanonicalUser(user.Name))
			earlier, isRepeated := first[name]
			if !isRepeated {
				first[name] = j
			}
			var problem string
			switch {
			case isRepeated:
				problem = fmt.Sprintf("is the same user as users[%d], whose budget applies: remove one of the two", earlier)
			case !Authenticates(s): // The users come from a higher-level policy.
			case s.APIKeys != nil && hasKey(client.Name, name):
			default:
				problem = whyNoToken(s, &client, name)
			}
			if problem != "" {
				path := field.NewPath("spec", "clients").Index(i).Child("users").Index(j).Child("name")
				unused = append(unused, UnusedUser{path, fmt.Sprintf("%.100q %s", user.Name, problem)})
			}
		}
	}
	return unused
}

// whyNoToken explains why a name that no API key has is not the user of a token either. It returns "" if a token can
// have this user.
func whyNoToken(s *gangwayv1alpha1.TokenPolicySpec, client *gangwayv1alpha1.TokenPolicyClient, name string) string {
	if client.ClaimValues == nil || len(s.JWT) == 0 {
		return "is not the user of any of the client's keys: correct the name, or create a key with --user"
	}
	isIssuer := func(i gangwayv1alpha1.TokenPolicyIssuer) bool {
		return strings.HasPrefix(name, i.Issuer+"#") || strings.HasPrefix(name, i.Issuer+"?sub=")
	}
	if slices.ContainsFunc(s.JWT, isIssuer) {
		return ""
	}
	return fmt.Sprintf("does not start with an issuer, as the names of SSO users do: write it as %.100s#VALUE", s.JWT[0].Issuer)
}
