package advicetest

import (
	"errors"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/webhooks/internal/authwarnings"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

var aliasEntries = []entry{
	{
		rule: "alias-guards", harm: sharersDiffer, because: "allowed-clients",
		given: given(vllmService, twoModels, sharesHere, sharesThere, tokenPolicy, onRoute, keysAbove, `policy.spec.targetRefs.0.name: first, policy.spec.allowedClients: [alice]`),
		advice: ways{
			`add {group: gateway.networking.k8s.io, kind: HTTPRoute, name: chat} to the targetRefs`: `policy.spec.targetRefs.+: {group: gateway.networking.k8s.io, kind: HTTPRoute, name: chat}`,
		},
	},
	{
		rule: "alias-guards", harm: sharersDiffer, because: "/tokenize",
		given:  given(modelServing, twoModels, sharesHere, sharesThere, `ref.paths: [/v1, /tokenize], other.spec.gatewayRef.paths: [/v1]`),
		advice: ways{`set gatewayRef.paths of "chat" to [/v1]`: `ref.paths: [/v1]`},
	},
	{
		rule: "alias-guards", harm: sharersDiffer, because: "app.example.com",
		given:  given(modelServing, twoModels, sharesHere, sharesThere, `other.spec.gatewayRef.cors.allowOrigins: ["https://app.example.com"]`),
		advice: ways{`copy gatewayRef.cors from "first" to "chat"`: `ref.cors.allowOrigins: ["https://app.example.com"]`},
	},
}

func (w *world) aliasWarnings() []validating.Warning {
	aliases := authwarnings.Aliases{Models: appendSet(nil, authwarnings.AliasMemberOf(w.object("other")))}
	for _, key := range []string{"policy", "otherPolicy"} {
		if p := get[*gangwayv1alpha1.TokenPolicy](w, key); p != nil {
			aliases.Policies = append(aliases.Policies, *p)
		}
	}
	return aliases.Warnings(w.object("model"))
}

// sharersDiffer is the harm that data planes get other paths, policies or CORS for one model than for the other.
func sharersDiffer(w *world) error {
	_, snapshot := w.translate()
	settings := map[string]sets.Set[string]{"chat": {}, "first": {}}
	for _, r := range snapshot.Tables[0].Hosts[0].Routes {
		ofModel := settings[strings.Split(r.Name, "/")[1]]
		ofModel.Insert(r.Match.Path.Value, fmt.Sprint(r.CORS))
		for _, f := range r.Filters {
			if f.Name != routerules.Filter {
				ofModel.Insert(f.ID())
			}
		}
	}
	if only := settings["chat"].SymmetricDifference(settings["first"]); len(only) > 0 {
		return errors.New("only one model has " + strings.Join(sets.List(only), ", "))
	}
	return nil
}
