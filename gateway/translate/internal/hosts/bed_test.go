package hosts

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy/targets"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
)

var gatewayName = types.NamespacedName{Namespace: "demo", Name: "gateway"}

// bed has the steps of the translator up to this one.
type bed struct {
	*Hosts
	gateways    *listeners.Gateways
	attachments *attachment.Attachments
}

// mockAIService accepts every AIService, so that routes can use one as a backend.
var mockAIService = policy.Kind{
	Name: objectindex.AIService, Targets: []string{objectindex.AIService},
	Translate: func(*objectindex.Cluster, metav1.Object, types.NamespacedName) policy.Result { return policy.Result{} },
}

func newBed(objects *input.Resources) *bed {
	c := objectindex.New()
	gateways, all := listeners.New(c, translatetest.Controller, 0), backends.New(c)
	attachments := attachment.New(attachment.Input{Cluster: c, Gateways: gateways, Routes: routes.New(c, gateways, all, routes.Limits{})})
	h := New(c, gateways, attachments, targets.New(targets.Input{Cluster: c, Gateways: gateways, Attachments: attachments, Kinds: []policy.Kind{mockAIService}}))
	c.Update(objects)
	return &bed{h, gateways, attachments}
}

// hosts returns those of the port 80.
func (b *bed) hosts() []ir.Host {
	return b.OfTable.Get(b.gateways.All.Get(gatewayName).Ports[0].Tables[0].ID)
}

// condition returns "STATUS REASON: MESSAGE" for a parent of a route in the namespace demo, or "".
func (b *bed) condition(route string, parent int, conditionType string) string {
	a := b.attachments.Routes.Get(objectindex.NewRef(objectindex.HTTPRoute, "demo", route))
	if c := meta.FindStatusCondition(append(b.Conditions(a, parent), a.Status[parent].Conditions...), conditionType); c != nil {
		return fmt.Sprintf("%s %s: %s", c.Status, c.Reason, c.Message)
	}
	return ""
}

// wantPart expects an empty text for an empty part.
func wantPart(t *testing.T, what, text, part string) {
	t.Helper()
	if !strings.Contains(text, part) || part == "" && text != "" {
		t.Errorf("%s: got %q, want %q", what, text, part)
	}
}

// sample is an HTTPRoute. Without backends, it is the route of a model with the same name, for which "chat" is an alias.
type sample struct {
	name, namespace, host, path, header, method string
	// names, backends and listeners are separated by spaces. A name that begins with ~ is a regular expression.
	names, backends, listeners string
	weight, fallback           string
	// These are the steps in the deletion of a model.
	lacksModel, lacksService bool
}

// objectsOf gets the oldest route first.
func objectsOf(t *testing.T, samples ...sample) *input.Resources {
	manifests := []string{
		translatetest.Gateway("name: http, port: 80, protocol: HTTP, allowedRoutes: {namespaces: {from: All}}", "name: second, port: 81, protocol: HTTP"),
		translatetest.Service("web"),
	}
	for age, s := range samples {
		for _, text := range s.manifests(age) {
			manifests = append(manifests, strings.Replace(text, "namespace: demo", "namespace: "+cmp.Or(s.namespace, "demo"), 1))
		}
	}
	return translatetest.Parse(t, manifests...)
}

func onEnvoy(objects *input.Resources) *input.Resources {
	objects.Parameters = map[types.NamespacedName]map[string]string{gatewayName: {"proxy": "envoy"}}
	return objects
}

func (s sample) manifests(second int) (all []string) {
	each := func(words, format string) (list string) {
		for word := range strings.FieldsSeq(words) {
			list += fmt.Sprintf(format, word) + ", "
		}
		return list
	}
	metadata := s.name
	if s.backends == "" {
		metadata += fmt.Sprintf(", ownerReferences: [{apiVersion: %s, kind: VLLMService, name: %s, uid: u, controller: true}]", aiinfrav1alpha1.GroupVersion, s.name)
		if !s.lacksModel {
			all = append(all, translatetest.Manifest(aiinfrav1alpha1.GroupVersion.String(), "VLLMService", s.name+", uid: u", "spec: {}"))
		}
		if !s.lacksService {
			all = append(all, translatetest.Manifest("v1", "Service", metadata, "spec: {ports: [{port: 80}]}"))
		}
	}
	metadata += fmt.Sprintf(`, creationTimestamp: "2026-01-01T00:00:%02dZ", annotations: {%s: '%v', %s: %q, %s: %q}`, second,
		routerules.AnnotationAliases, routerules.Aliases{"chat": s.name}, routerules.AnnotationWeight, s.weight, routerules.AnnotationFallback, s.fallback)
	match := "{" + each(s.method, "method: %s") + "path: {value: " + cmp.Or(s.path, "/") + "}, headers: [" + each(s.header, "{name: %s, value: set}")
	matches := cmp.Or(each(s.names, match+"{name: X-Gateway-Model-Name, value: %s}]}"), match+"]}")
	matches = strings.ReplaceAll(matches, "value: ~", "type: RegularExpression, value: ")
	return append(all, translatetest.GatewayAPI("HTTPRoute", metadata, fmt.Sprintf("parentRefs: [%s], hostnames: [%s], rules: [{matches: [%s], backendRefs: [%s]}]",
		each(cmp.Or(s.listeners, "http"), "{namespace: demo, name: gateway, sectionName: %s}"),
		each(strings.TrimSuffix(cmp.Or(s.host, "llm.ai.test"), "*"), "%q"), matches, each(cmp.Or(s.backends, s.name), "{name: %s, port: 80}"))))
}
