package change

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/route"
)

var seeds = flag.Uint64("seeds", 120, "the number of generated edit histories")

// generator writes manifests from independent choices, so that an edit can change any subset of them.
type generator struct {
	*rand.Rand
	choices map[string]int
	// editRate is the probability that the next manifest makes a choice again.
	editRate float64
	decided  map[string]bool
}

func (g *generator) pick(name string, options ...string) string {
	_, exists := g.choices[name]
	if !g.decided[name] && (!exists || g.Float64() < g.editRate) {
		g.choices[name] = g.IntN(1 << 20)
	}
	g.decided[name] = true
	return options[g.choices[name]%len(options)]
}

// spec returns a spec that admission might reject.
func (g *generator) spec() string {
	g.decided = map[string]bool{}
	names := strings.Fields(g.pick("roles", "server", "server router", "router server", "prefill decode", "decode prefill", "p d", "server prefill decode"))
	first, last := names[0], names[len(names)-1]
	model := g.pick("model", "chat", "chat", "talk", "qwen:8b")
	plugin := g.pick("plugin", "", "", "vllm", "sglang")
	var roles []string
	for _, name := range names {
		container := "image: vllm/vllm-openai:v0.36." + g.pick("image", "0", "1", "2") + ", command: [vllm, serve], args: [Org/m, '--served-model-name=" + model + "']"
		switch {
		case name == "router":
			container = "image: registry.example/router:1"
		case plugin == "vllm":
			container = "image: vllm/vllm-openai:v0.36." + g.pick("image", "0", "1", "2") + ", args: [Org/m]"
		case plugin == "sglang":
			container = "image: lmsysorg/sglang:v0.5." + g.pick("image", "0", "1", "2") + ", args: [--model-path=Org/m]"
		}
		workers := g.pick(name+" workers", "", "", "workerReplicas: 1, workerTemplate: {spec: {containers: [{name: main, "+container+"}]}},")
		roles = append(roles, fmt.Sprintf("{name: %s, replicas: %s, %s entryTemplate: {spec: {containers: [{name: main, %s, ports: [%s]}]}}}",
			name, g.pick(name+" replicas", "1", "2", "3", "1", "2", "3", "0"),
			g.pick(name+" limits", "", "maxSurge: 1, maxUnavailable: 0,", "maxUnavailable: 0,")+workers, container,
			g.pick("ports", "{containerPort: 8000}", "{containerPort: 8001}", "{containerPort: 9090, name: metrics}, {containerPort: 8000}")))
	}
	protocol := map[string]string{"": "vLLM", "vllm": "vLLM", "sglang": "SGLang"}[plugin]
	ref := "gatewayRef: {name: llm, sectionName: http, " + strings.Join([]string{
		g.pick("host", "host: llm.test,", "host: public.test,"),
		g.pick("paths", "", "paths: [/v1],", "paths: [/],"),
		g.pick("models", "", "models: ['"+model+"'],", "models: ['"+model+"'], aliases: [default],"),
		g.pick("port", "", "", "port: 8000,", "port: 8001,"),
		g.pick("target", "", "role: "+last, "prefillDecode: {protocol: "+protocol+"}",
			fmt.Sprintf("prefillDecode: {protocol: %s, prefillRole: %s, decodeRole: %s}", protocol, first, last)),
	}, " ") + "},"
	if plugin != "" {
		plugin = "{name: " + plugin + "}"
	}
	return fmt.Sprintf("%s plugins: [%s], schedulerName: %s, rolloutStrategy: {%s %s %s}, template: {%s roles: [%s]}",
		g.pick("gatewayRef", ref, ref, ref, ""), plugin, g.pick("scheduler", "volcano", "volcano", "default-scheduler", "default-scheduler", "''"),
		g.pick("rollout", "", "type: RoleRollingUpdate,"),
		g.pick("eviction", "", "evictionStrategy: {minAvailable: 1},", "evictionStrategy: {protectionLevel: Role, roleMinAvailable: {"+last+": 1}},"),
		g.pick("coordination", "", "roleCoordination: {maxSkew: 50%, dependencies: [{role: "+first+", dependsOn: ["+last+"]}]}"),
		g.pick("gang", "", "gangPolicy: {},", "gangPolicy: {minRoleReplicas: {"+last+": 2}},"), strings.Join(roles, ", "))
}

// addQueue sets the metadata that selects a queue. Some tools repeat a model's labels in its Pod templates.
func (g *generator) addQueue(ms *workloadv1alpha1.ModelServing) {
	switch queue := g.pick("queue", "", "a", "b"); {
	case queue == "":
	case ms.Spec.SchedulerName == podmeta.SchedulerVolcano:
		ms.Annotations = map[string]string{podmeta.AnnotationQueue: queue}
	default:
		ms.Labels = map[string]string{kueue.LabelQueue: queue}
		if g.pick("Pod labels", "", "", "repeated") != "" {
			ms.Spec.Template.Roles[0].EntryTemplate.Metadata = &workloadv1alpha1.PodMetadata{Labels: ms.Labels}
		}
	}
}

// edit applies the next manifest that admission accepts.
func (g *generator) edit(m *simulatedModel) {
	for {
		ms := parseModel(m.t, g.spec())
		g.addQueue(ms)
		if len(admissionErrors(ms)) == 0 {
			m.update(ms)
			return
		}
	}
}

// destination is where the route sends requests.
type destination struct {
	Backend                           route.Backend
	Invalid                           string
	Protocol, PrefillRole, DecodeRole string
}

func destinationOf(ms *workloadv1alpha1.ModelServing) *destination {
	in, pair := route.ForModelServing(ms), prefilldecode.Of(ms)
	if in.Ref == nil {
		return nil
	}
	return &destination{in.Backend, in.Invalid, string(pair.Protocol), pair.PrefillRole, pair.DecodeRole}
}

func TestUndoOfGeneratedEdits(t *testing.T) {
	seen := map[string]int{}
	for seed := range *seeds {
		g := &generator{Rand: rand.New(rand.NewPCG(seed, 0)), choices: map[string]int{}, editRate: []float64{0.1, 0.3, 1}[seed%3]}
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			m := &simulatedModel{t: t, lastSpecs: map[string]*workloadv1alpha1.ModelServing{}}
			g.edit(m)
			for range 3 {
				for range 1 + g.IntN(3) {
					g.edit(m)
					if g.IntN(2) == 0 {
						m.finishRollout()
					}
				}
				seen[checkUndo(t, g, m)]++
			}
		})
	}
	t.Log(seen)
	for _, kind := range []string{"same roles", "other roles", "gatewayRef restored", "gatewayRef removed", "gatewayRef kept", "without a record"} {
		if seen[kind] == 0 {
			t.Errorf("no history has the case %q", kind)
		}
	}
}

// checkUndo rolls back to the previous or to a random revision, and returns the kind of case that it has checked.
func checkUndo(t *testing.T, g *generator, m *simulatedModel) (kind string) {
	t.Helper()
	h := m.history()
	target := h.previous()
	if g.IntN(2) == 0 {
		target = h.revisions[g.IntN(len(h.revisions))]
	}
	if target == nil || target == h.update {
		return "nothing to undo"
	}
	hasRecord := g.IntN(5) > 0 && hasSettings(target)
	if !hasRecord {
		removeSettings(target)
	}
	earlier, newer := m.lastSpecs[target.Name], m.ms
	warnings, err := m.undo(target)
	t.Logf("earlier: %s\nnewer: %s\nafter: %s\n%s", asJSON(earlier.Spec), asJSON(newer.Spec), asJSON(m.ms.Spec), warnings)
	if err != nil {
		// A plugin cannot derive the flags of an unnamed model from a gatewayRef that has names, and undo never drops a name.
		dropsName := len(engine.RouteOf(earlier).Models) == 0 && len(engine.RouteOf(newer).Models) > 0
		keepsGatewayRef := earlier.Spec.GatewayRef == nil && newer.Spec.GatewayRef != nil
		if hasRecord && !dropsName && !keepsGatewayRef || !strings.Contains(err.Error(), "apply the earlier manifest") {
			t.Fatalf("undo fails: %v", err)
		}
		return "refused"
	}
	after := m.ms
	if errs := admissionErrors(after); len(errs) > 0 {
		t.Fatalf("admission rejects the model: %v", errs)
	}
	// A plugin derives its flags from the gatewayRef, which undo can keep.
	if got := m.history().update; got.Name != target.Name && len(earlier.Spec.Plugins) == 0 {
		t.Errorf("the model has revision %s, want %s", got.Name, target.Name)
	}
	checkQueue(t, earlier, newer, after, warnings, hasRecord)
	checkAccess(t, earlier, newer, after, warnings, hasRecord)
	got, want := destinationOf(after), destinationOf(earlier)
	switch {
	case !hasRecord:
		return "without a record"
	case want == nil && got != nil:
		return "gatewayRef kept"
	case !cmp.Equal(want, got):
		t.Fatalf("destination of requests (-before the edits +after undo):\n%s", cmp.Diff(want, got))
	}
	names := versionOf(after, revision.TemplateOf(after)).names
	if i := slices.IndexFunc(engine.RouteOf(after).Models, names.Refuses); i >= 0 && !versionOf(earlier, revision.TemplateOf(earlier)).names.Refuses(engine.RouteOf(after).Models[i]) {
		t.Errorf("the engine refuses gatewayRef.models[%d]", i)
	}
	switch {
	case want == nil && newer.Spec.GatewayRef != nil:
		return "gatewayRef removed"
	case want != nil && newer.Spec.GatewayRef == nil:
		return "gatewayRef restored"
	case roleSet(earlier).Equal(roleSet(newer)):
		return "same roles"
	}
	for _, role := range after.Spec.Template.Roles {
		if n := int(ptr.Deref(role.Replicas, 1)); gang.Required(after, role.Name, n) != gang.Required(earlier, role.Name, n) {
			t.Errorf("the gang requires another number of replicas of role %s", role.Name)
		}
	}
	return "other roles"
}

// checkQueue verifies that a model returns to the queue of its earlier scheduler, and that undo reports a change of the queue.
func checkQueue(t *testing.T, earlier, newer, after *workloadv1alpha1.ModelServing, warnings string, hasRecord bool) {
	t.Helper()
	queue := func(ms *workloadv1alpha1.ModelServing) string {
		return fmt.Sprintf("%q in Kueue and %q in Volcano", kueue.QueueOf(ms), ms.Annotations[podmeta.AnnotationQueue])
	}
	movesBack := (earlier.Spec.SchedulerName == podmeta.SchedulerVolcano) != (newer.Spec.SchedulerName == podmeta.SchedulerVolcano)
	if hasRecord && movesBack && queue(after) != queue(earlier) {
		t.Errorf("the queue is %s, want %s", queue(after), queue(earlier))
	}
	repeatsLabels := earlier.Spec.Template.Roles[0].EntryTemplate.Metadata != nil
	if !movesBack && !repeatsLabels && queue(after) != queue(newer) {
		t.Errorf("the queue is %s, want the user's latest choice, %s", queue(after), queue(newer))
	}
	if isReported := strings.Contains(warnings, "/queue-name]"); isReported != (queue(after) != queue(newer)) {
		t.Errorf("the queue was %s and is %s, but the warnings are %q", queue(newer), queue(after), warnings)
	}
}

// checkAccess verifies that undo exposes the model only as an earlier spec did, and that it reports each change.
func checkAccess(t *testing.T, earlier, newer, after *workloadv1alpha1.ModelServing, warnings string, hasRecord bool) {
	t.Helper()
	access := func(ms *workloadv1alpha1.ModelServing) string {
		if ms.Spec.GatewayRef == nil {
			return ""
		}
		return asJSON([]any{ms.Spec.GatewayRef.Host, ms.Spec.GatewayRef.Paths})
	}
	wantWarning := func(isNeeded bool, text string) {
		if isNeeded && !strings.Contains(warnings, text) {
			t.Errorf("no warning contains %q", text)
		}
	}
	switch {
	case access(after) == access(newer):
		wantWarning(hasRecord && access(after) != "" && access(after) != access(earlier), "spec.gatewayRef")
	case access(after) != access(earlier), access(after) != "" && access(newer) != "":
		t.Errorf("undo changed the access from %s to %s", access(newer), access(after))
	case access(after) == "":
		wantWarning(true, "removes spec.gatewayRef,")
	default:
		wantWarning(true, "sets spec.gatewayRef to")
	}
	if was, is := newer.Spec.GatewayRef, after.Spec.GatewayRef; was != nil && is != nil {
		wantWarning(was.Role != is.Role, "spec.gatewayRef.role")
		wantWarning(!cmp.Equal(was.PrefillDecode, is.PrefillDecode), "spec.gatewayRef.prefillDecode")
		wantWarning(!cmp.Equal(was.Port, is.Port), "port")
	}
}
