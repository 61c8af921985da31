package route

import (
	"slices"
	"testing"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/wire/routerules"
)

func TestRouteKeepsTheNamesOfOldPodsDuringADownload(t *testing.T) {
	competitor := holdingClaimBy("other", epoch, func(c *Claim) { c.Owner.Namespace, c.Models = "team", []string{"chat"} })
	for name, tc := range map[string]struct {
		awaits      bool
		aliases     []string
		claims      []Claim
		want        []string
		wantAliases string
	}{
		"the names are dropped":     {awaits: true, want: []string{"new", "old", "chat"}, wantAliases: `{"chat":"old"}`},
		"the names become aliases":  {awaits: true, aliases: []string{"old", "chat"}, want: []string{"new", "old", "chat"}, wantAliases: `{"chat":"old"}`},
		"another object wants one":  {awaits: true, claims: []Claim{competitor}, want: []string{"new", "old"}},
		"the download has finished": {aliases: []string{"chat"}, want: []string{"new", "chat"}, wantAliases: `{"chat":"new"}`},
	} {
		in := readyInput()
		in.Models = []string{"old"}
		in.addAliases(&[]string{"chat"})
		in.HTTPRoute = HTTPRoute(in)

		in.Models, in.AwaitsWeights, in.Claims = []string{"new"}, tc.awaits, tc.claims
		in.addAliases(&tc.aliases)
		in.HTTPRoute = Decide(in).Stages[0][0].Object.(*gatewayv1.HTTPRoute)
		got, aliases := routedNames(in), in.HTTPRoute.Annotations[routerules.AnnotationAliases]
		if !slices.Equal(got, tc.want) || aliases != tc.wantAliases {
			t.Errorf("%s: the route has %v with the aliases %s", name, got, aliases)
		}
		if again := written(Decide(in)); len(again) > 0 {
			t.Errorf("%s: the next plan writes %v", name, again)
		}
	}
}
