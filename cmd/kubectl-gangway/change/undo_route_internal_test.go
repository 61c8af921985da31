package change

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// withFlags returns a model with further fields of its gatewayRef. Without flags, the plugin gives it its names.
func withFlags(t *testing.T, ref, flags string) *workloadv1alpha1.ModelServing {
	t.Helper()
	plugin, command := "{name: vllm}", ""
	if flags != "" {
		plugin, command = "", "command: [vllm, serve], "
	}
	ms := &workloadv1alpha1.ModelServing{}
	manifest := fmt.Appendf(nil, `{metadata: {name: m, namespace: team, uid: m}, spec: {plugins: [%s],
  gatewayRef: {name: llm, sectionName: http, host: llm.test, %s},
  template: {roles: [{name: a, entryTemplate: {spec: {containers: [{name: vllm, image: "vllm/vllm-openai:v0.36.0", %sargs: [Org/m, %s]}]}}}]}}}`,
		plugin, ref, command, flags)
	if err := yaml.UnmarshalStrict(manifest, ms); err != nil {
		t.Fatal(err)
	}
	return ms
}

func TestUndoKeepsEveryNameOrRefuses(t *testing.T) {
	const first, second, sql = "--served-model-name=first", "--served-model-name=second", "--enable-lora, --lora-modules=sql=/sql"
	for name, tc := range map[string]struct {
		earlierRef, earlierFlags, ref, flags string
		// newerServes: a Ready Pod has the spec. controller is that of the Gateway, and rival has the name first.
		newerServes, rival bool
		controller         gatewayv1.GatewayController
		// shares is an alias that the model holds together with another one.
		shares string
		// routeOwner is the UID of the owner of an HTTPRoute that has the alias sql.
		routeOwner types.UID
		// sets are the fields in the warning, and refuses is a part of the error.
		sets, refuses string
	}{
		"flags that change no name": {earlierRef: "models: [first]", earlierFlags: first, ref: "models: [first], aliases: [chat]", flags: first + ", --max-num-seqs=4"},
		"a rename": {
			earlierRef: "models: [first]", earlierFlags: first, ref: "models: [second], aliases: [chat, first]", flags: second,
			sets: `{"aliases":["chat","second"],"models":["first"]}`,
		},
		"a rename by the plugin": {earlierRef: "models: [first, other]", ref: "models: [second]", sets: `{"aliases":["second"],"models":["first","other"]}`},
		"a rename beside an adapter": {
			earlierRef: "models: [first, sql]", earlierFlags: first + ", " + sql, ref: "models: [second, sql]", flags: second + ", " + sql,
			sets: `{"aliases":["second"],"models":["first","sql"]}`,
		},
		"a port":                 {earlierRef: "port: 8000", earlierFlags: "--port=8000", ref: "port: 8001", flags: "--port=8001", sets: `{"port":8000}`},
		"a port for the plugin":  {earlierRef: "models: [first]", ref: "models: [first], port: 8001", sets: `{"port":null}`},
		"an adapter that is new": {earlierRef: "models: [first]", earlierFlags: first, ref: "models: [first, sql]", flags: first + ", " + sql, sets: `{"models":["first"]}`},
		"a renamed adapter that has no Pod left": {
			earlierRef: "models: [sql]", earlierFlags: sql, ref: "models: [math]", flags: "--enable-lora, --lora-modules=math=/sql", sets: `{"models":["sql"]}`,
		},
		"an adapter that is answered": {
			earlierRef: "models: [first]", earlierFlags: first, ref: "models: [first, sql]", flags: first + ", " + sql, newerServes: true,
			refuses: `that revision does not have the adapter "sql"; to stop serving the adapter, remove it from gatewayRef.models first`,
		},
		"an adapter that is still routed as an alias": {
			earlierRef: "models: [first]", earlierFlags: first, ref: "models: [first, sql]", flags: first + ", " + sql, routeOwner: "m",
			sets: `{"aliases":["sql"],"models":["first"]}`,
		},
		"an adapter that is an alias in the route of another owner": {
			earlierRef: "models: [first]", earlierFlags: first, ref: "models: [first, sql]", flags: first + ", " + sql, routeOwner: "other",
			sets: `{"models":["first"]}`,
		},
		"a Gateway without aliases": {earlierRef: "models: [first]", ref: "models: [second]", controller: "example.com/other", refuses: "the Gateway does not support aliases"},
		"another holder of the name": {
			earlierRef: "models: [first]", ref: "models: [second]", rival: true, refuses: "another model uses a name that this revision needs",
		},
		"a rename beside a shared alias": {
			earlierRef: "models: [first]", ref: "models: [second], aliases: [chat], weight: 9", shares: "chat", sets: `{"aliases":["chat","second"],"models":["first"]}`,
		},
		"the earlier name is a shared alias": {
			earlierRef: "models: [first]", ref: "models: [second], aliases: [first], weight: 9", shares: "first", refuses: "another model uses a name that this revision needs",
		},
		"the default of a host": {earlierRef: "paths: [/v1]", ref: "models: [second]", refuses: "apply the earlier manifest instead"},
	} {
		t.Run(name, func(t *testing.T) {
			target, _, _, err := revision.Resolve(withFlags(t, tc.earlierRef, tc.earlierFlags), nil)
			if err != nil {
				t.Fatal(err)
			}
			ms := withFlags(t, tc.ref, tc.flags)
			ms.Status.CurrentRevision = target.Name
			if tc.shares != "" {
				ms.Status.Host = &workloadv1alpha1.HostStatus{Admitted: true, Models: []string{"second", tc.shares}}
			}
			pod := gangwaytesting.WrapPod(&corev1.Pod{Spec: revision.TemplateOf(ms).Roles[0].EntryTemplate.Spec}, time.Now())
			if tc.newerServes {
				pod.Ready(time.Now())
			}
			observe := func(ms *workloadv1alpha1.ModelServing) (state.Snapshot, error) {
				in := route.ForModelServing(ms)
				in.Gateway = &gatewayv1.Gateway{Spec: gatewayv1.GatewaySpec{Listeners: []gatewayv1.Listener{{Name: "http", Protocol: gatewayv1.HTTPProtocolType}}}}
				in.Gateway.Name, in.Gateway.Namespace, in.ControllerName = "llm", "team", cmp.Or(tc.controller, names.GatewayController)
				if tc.shares != "" {
					canary := withFlags(t, "models: [canary], weight: 1, aliases: ["+tc.shares+"]", "")
					canary.Name, canary.UID = "canary", "canary"
					in.Claims = []route.Claim{route.ForModelServing(canary).Claim()}
				}
				if tc.routeOwner != "" {
					in.HTTPRoute = &gatewayv1.HTTPRoute{
						Annotations:     map[string]string{routerules.AnnotationAliases: routerules.Aliases{"sql": "first"}.String()},
						OwnerReferences: []metav1.OwnerReference{{UID: tc.routeOwner, Controller: new(true)}},
					}
				}
				if tc.rival {
					in.Claims = []route.Claim{{Owner: route.Owner{Namespace: "team", Name: "other", UID: "other"}, Ref: *in.Ref, Models: []string{"first"}}}
				}
				return state.Snapshot{Route: in, Pods: []*corev1.Pod{pod.Obj()}}, nil
			}
			var warnings strings.Builder
			obj := toUnstructured(t, ms)
			_, err = rollback{ms, []*appsv1.ControllerRevision{target}, target, observe, &warnings}.apply(obj)
			if (err == nil) != (tc.refuses == "") || !strings.Contains(fmt.Sprint(err), tc.refuses) {
				t.Fatalf("the error is %v, want %q", err, tc.refuses)
			}
			if _, sets, _ := strings.Cut(strings.TrimSpace(warnings.String()), "also sets "); sets != tc.sets {
				t.Errorf("undo sets %s, want %s", sets, tc.sets)
			}
			var fields map[string]any
			if err := yaml.Unmarshal([]byte(tc.sets), &fields); err != nil {
				t.Fatal(err)
			}
			for field, want := range fields {
				if got, _, _ := unstructured.NestedFieldNoCopy(obj.Object, "spec", "gatewayRef", field); asJSON(got) != asJSON(want) {
					t.Errorf("gatewayRef.%s is %v, want %v", field, got, want)
				}
			}
		})
	}
}

func TestUndoDropsTheParametersOfNamesThatItRemoves(t *testing.T) {
	ms := withFlags(t, "requestParameters: [{defaults: {a: 1}}, {names: [sql], defaults: {b: 1}}, {names: [sql, first], defaults: {c: 1}}]", "")
	const want = `[{"defaults":{"a":1}},{"defaults":{"c":1},"names":["first"]}]`
	if kept, isChanged := parametersFor(ms, []string{"first"}); !isChanged || asJSON(kept) != want {
		t.Errorf("got %s, want %s", asJSON(kept), want)
	}
	if _, isChanged := parametersFor(ms, []string{"first", "sql"}); isChanged {
		t.Error("the parameters change although all names stay")
	}
}
