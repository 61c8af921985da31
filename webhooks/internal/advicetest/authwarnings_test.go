package advicetest

import (
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/webhooks/internal/authwarnings"
)

const (
	aKeyPolicy = `{apiVersion: gangway.dev/v1alpha1, kind: TokenPolicy, metadata: {name: keys},
		spec: {targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: llm}], apiKeys: {secret: api-keys}}}`
	// secureListener has no TLS, which the keys do not depend on.
	secureListener = `listeners.+: {name: https, port: 443, protocol: HTTP}`
	// solver has an issuer, and the route that cert-manager creates for its challenge.
	solver = `issuer: {metadata: {name: acme, namespace: team}, spec: {acme: {solvers: [{http01: {gatewayHTTPRoute: {parentRefs: [{name: llm, sectionName: http}]}}}]}}},
		route: {apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: solver}, spec: {parentRefs: [{name: llm, sectionName: http}],
			hostnames: [llm.example.com], rules: [{matches: [{path: {type: Exact, value: ` + challengePath + `}}], backendRefs: [{name: chat, port: 8000}]}]}}`
	challengePath = "/.well-known/acme-challenge/token"
)

var guardEntries = []entry{
	{
		rule: "challenge-needs-key", given: given(vllmService, secureListener, solver, `policy: `+aKeyPolicy), harm: challengeNeedsKey, because: "asks the challenge for a key",
		advice: ways{
			`restrict the policy to the HTTPS listener with sectionName and move the models there`: `policy.spec.targetRefs.0.sectionName: https, ref.sectionName: https`,
			`add a dns01 solver to the issuer`: `issuer.spec.acme.solvers: [{dns01: {}}], route: null`,
		},
	},
	{
		rule: "model-without-key", given: given(modelServing, secureListener, `policy: `+aKeyPolicy, `policy.spec.targetRefs.0.sectionName: https`),
		harm: chatNeedsNoKey, because: "without a key",
		advice: ways{
			`give it sectionName: https`:                    `ref.sectionName: https`,
			`give its HTTPRoute a TokenPolicy with apiKeys`: `policy.spec.targetRefs.+: {group: gateway.networking.k8s.io, kind: HTTPRoute, name: chat}`,
		},
	},
	{
		rule: "model-without-key", harm: chatNeedsNoKey, because: "without a key",
		given:  given(vllmService, secureListener, `listeners.1.hostname: "*.example.org", policy: `+aKeyPolicy, `policy.spec.targetRefs.0.sectionName: https`),
		advice: ways{`give it sectionName: https and a host that matches *.example.org`: `ref.sectionName: https, ref.host: llm.example.org`},
	},
}

// guardedObjects returns those that the webhook for guards is called for.
func (w *world) guardedObjects() (all []metav1.Object) {
	policy, gateway := get[*gangwayv1alpha1.TokenPolicy](w, "policy"), get[*gatewayv1.Gateway](w, "gateway")
	if policy == nil || gateway == nil {
		return nil
	}
	all = append(all, policy, gateway)
	if model := w.object("model"); model != nil {
		all = append(all, model)
	}
	return all
}

func (w *world) guardsState() authwarnings.State {
	s := authwarnings.State{Gateway: get[*gatewayv1.Gateway](w, "gateway"), Policies: []gangwayv1alpha1.TokenPolicy{*get[*gangwayv1alpha1.TokenPolicy](w, "policy")}}
	s.Class = get[*gatewayv1.GatewayClass](w, "class")
	if model := w.object("model"); model != nil {
		s.Routes = authwarnings.RoutesOf(model)
	}
	if written := w.document["issuer"]; written != nil {
		s.Issuers = make([]authwarnings.Issuer, 1)
		text, err := json.Marshal(written)
		if err = errors.Join(err, json.Unmarshal(text, &s.Issuers[0])); err != nil {
			w.t.Fatal(err)
		}
		s.Issuers[0].Namespace = namespace
	}
	return s
}

// needsKey reports whether a request to the model's host passes the policy on its way through a data plane.
func (w *world) needsKey(port int32, path string) (bool, error) {
	_, snapshot := w.translate()
	r := &http.Request{Method: http.MethodGet, Host: w.value("ref.host").(string), URL: &url.URL{Path: path}, Header: http.Header{}}
	modelrouting.Select(r, "qwen")
	matched := w.routesAt(snapshot, port).Match(r, path)
	if matched == nil {
		return false, errors.New("the Gateway answers 404")
	}
	for _, ref := range matched.Filters {
		if strings.Contains(ref.ID, "/keys") {
			return true, nil
		}
	}
	return false, nil
}

func challengeNeedsKey(w *world) error {
	if w.document["route"] == nil {
		return chatNeedsNoKey(w)
	}
	needsKey, err := w.needsKey(80, challengePath)
	if needsKey {
		return errors.New("the Gateway asks the challenge for a key")
	}
	return errors.Join(err, chatNeedsNoKey(w))
}

func chatNeedsNoKey(w *world) error {
	listeners := get[*gatewayv1.Gateway](w, "gateway").Spec.Listeners
	own := slices.IndexFunc(listeners, func(l gatewayv1.Listener) bool { return string(l.Name) == w.value("ref.sectionName") })
	needsKey, err := w.needsKey(listeners[own].Port, chatPath)
	if err == nil && !needsKey {
		return errors.New("the model answers without a key")
	}
	return err
}
