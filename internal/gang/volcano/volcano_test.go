package volcano_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/podmeta"
	. "github.com/gangway-serving/gangway/internal/testing"
)

var (
	v111 = volcano.Support{PodGroups: true, NoNetworkTopology: true}
	v112 = volcano.Support{PodGroups: true}
	v114 = volcano.Support{PodGroups: true, SubGroups: true}
)

const everything = `actions: "enqueue, allocate, preempt, backfill"
tiers:
- plugins:
  - name: priority
  - {name: gang, enablePreemptable: false}
- plugins:
  - {name: predicates, arguments: {predicate.DynamicResourceAllocationEnable: true}}
  - {name: deviceshare, arguments: {deviceshare.VGPUEnable: true}}
  - name: network-topology-aware
`

func model(changeEntry func(*corev1.PodSpec)) *ModelServingWrapper {
	return MakeModelServing("ms").Role(MakeRole("a").Replicas(2).Workers(1).Request("cpu", "1").
		Entry(func(t *workloadv1alpha1.PodTemplateSpec) { changeEntry(&t.Spec) }).Obj())
}

func withPriority(s *corev1.PodSpec) { s.PriorityClassName = "high" }

func cpus(n string) corev1.ResourceList { return corev1.ResourceList{"cpu": resource.MustParse(n)} }

func TestIgnored(t *testing.T) {
	type topology = workloadv1alpha1.NetworkTopologySpec
	tier, named := &topology{HighestTierAllowed: new(1)}, &topology{HighestTierName: "rack"}
	plain := func() *ModelServingWrapper { return model(func(*corev1.PodSpec) {}) }
	resources := func(requests, limits corev1.ResourceList) *ModelServingWrapper {
		return model(func(s *corev1.PodSpec) {
			s.Containers[0].Resources = corev1.ResourceRequirements{Requests: requests, Limits: limits}
		})
	}
	claims := model(func(s *corev1.PodSpec) { s.ResourceClaims = []corev1.PodResourceClaim{{Name: "gpu"}} })
	vgpu := resources(nil, corev1.ResourceList{"volcano.sh/vgpu-number": resource.MustParse("1")})
	bare := MakeModelServing("ms").Role(MakeRole("a").Workers(1).Obj())
	priorities := func(entry, worker string) *ModelServingWrapper {
		ms := plain()
		role := &ms.Spec.Template.Roles[0]
		role.EntryTemplate.Spec.PriorityClassName, role.WorkerTemplate.Spec.PriorityClassName = entry, worker
		return ms
	}
	but := func(old, replacement string) string { return strings.Replace(everything, old, replacement, 1) }
	for name, tc := range map[string]struct {
		ms      *ModelServingWrapper
		support volcano.Support
		config  string
		want    string
		certain bool
	}{
		"topology":                  {plain().Topology(named, tier), v114, everything, "", false},
		"a BOM and CRLF":            {plain().Topology(tier, nil), v114, "\ufeff" + strings.ReplaceAll(everything, "\n", "\r\n"), "", false},
		"topology on 1.11":          {plain().Topology(tier, nil), v111, everything, "groupPolicy: the installed Volcano does not support network topology", true},
		"topology on 1.12":          {plain().Topology(tier, nil), v112, everything, "", false},
		"rolePolicy on 1.12":        {plain().Topology(nil, tier), v112, everything, "rolePolicy: the installed", true},
		"a tier's name on 1.12":     {plain().Topology(named, nil), v112, everything, "highestTierName: the installed", true},
		"a tier's name for roles":   {plain().Topology(nil, named), v114, everything, "before 1.15", false},
		"no tier":                   {plain().Topology(&topology{}, nil), v114, everything, "without a tier", true},
		"no topology plugin":        {plain().Topology(tier, tier), v114, but("network-topology-aware", "drf"), "add that to ConfigMap", true},
		"a broken configuration":    {plain().Topology(tier, nil), v114, "actions: [", "not in its default configuration", false},
		"topology without requests": {bare.Clone().Topology(tier, nil), v114, everything, "topology for Pods without", false},
		"another scheduler":         {plain().Topology(tier, nil).SchedulerName("other"), v111, "", "", false},
		"no gang plugin":            {plain(), v114, but("gang", "drf"), "individually", true},
		"optional replicas on 1.12": {plain().MinRoleReplicas("a", 1), v112, everything, "a partial replica", false},
		"priority":                  {model(withPriority), v114, everything, "", false},
		"one priority for all":      {priorities("high", "high"), v114, everything, "", false},
		"a priority for workers":    {priorities("", "high"), v114, everything, "set it in an entryTemplate too", false},
		"two priorities":            {priorities("low", "high"), v114, everything, `use "low" here too`, false},
		"no preempt":                {model(withPriority), v114, but("preempt,", ""), "the preempt action", false},
		"no priority plugin":        {model(withPriority), v114, but("priority", "drf"), "the priority plugin ", false},
		"protected gangs":           {model(withPriority), v114, but(", enablePreemptable: false", ""), "enablePreemptable: false", false},
		"priority and topology":     {model(withPriority).Topology(tier, nil), v114, everything, "skips gangs", false},
		"gangpreempt":               {model(withPriority).Topology(tier, nil), v114, but("preempt", "gangpreempt"), "", false},
		"claims":                    {claims, v114, everything, "", false},
		"claims are off":            {claims, v114, but("true", "false"), "Volcano does not allocate resource claims", true},
		"a flag in quotes":          {claims, v114, but("true", `"true"`), "before 1.15 does not allocate resource claims", false},
		"vGPUs":                     {vgpu, v114, everything, "", false},
		"no deviceshare":            {vgpu, v114, but("deviceshare", "drf"), "does not assign vGPUs", true},
		"no requests at all":        {bare, v114, everything, "", false},
		"no backfill":               {bare, v114, but(", backfill", ""), "the backfill action", false},
		"an entry without requests": {resources(nil, nil), v114, "", "without its workers", false},
		"an entry that requests 0":  {resources(cpus("0"), cpus("1")), v114, "", "without its workers", false},
		"an entry with a limit":     {resources(nil, cpus("1")), v114, "", "", false},
		"Pod-level resources":       {model(func(s *corev1.PodSpec) { s.Resources = &corev1.ResourceRequirements{Limits: cpus("2")} }), v114, "", "Pod-level", false},
	} {
		got := (&volcano.Scheduler{Support: tc.support, Config: volcano.ParseConfig(tc.config)}).Ignored(tc.ms.Obj())
		if tc.want == "" && len(got) == 0 {
			continue
		}
		if tc.want == "" || len(got) != 1 || !strings.Contains(got[0].String(), tc.want) || got[0].Certain != tc.certain {
			t.Errorf("%s: got %#v, want %q with certainty %v", name, got, tc.want, tc.certain)
		}
	}
}

// newPodGroup returns the PodGroup for the first role of a model, and a function that plans the writes for it.
func newPodGroup(ms *workloadv1alpha1.ModelServing, support volcano.Support) (func(gang.Object) gang.Layout, *volcano.PodGroup) {
	g := (&volcano.Scheduler{Support: support}).GangFor(ms, gang.Template{Roles: []gang.Role{{Role: &ms.Spec.Template.Roles[0], Required: 2}}})
	arrange := func(pg gang.Object) gang.Layout { return g.Arrange(gang.Group{Objects: []gang.Object{pg}}) }
	return arrange, g.Arrange(gang.Group{}).Create[0].(*volcano.PodGroup)
}

func TestMinResourcesDoNotKeepAPriorityOutOfItsQueue(t *testing.T) {
	for class, want := range map[string][]bool{"high": {true, true, false, false, true}, "": {true, true, true, true, true}} {
		ms := model(func(s *corev1.PodSpec) { s.PriorityClassName = class }).Obj()
		arrange, pg := newPodGroup(ms, v114)
		var got []bool
		for _, phase := range []schedulingv1beta1.PodGroupPhase{"", "Inqueue", "Pending", "Inqueue", "Running"} {
			pg.Status.Phase = phase
			for _, updated := range arrange(pg).Update {
				pg = updated.(*schedulingv1beta1.PodGroup)
			}
			got = append(got, pg.Spec.MinResources != nil)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("priority %q: has minResources (-want +got):\n%s", class, diff)
		}
	}
}

func TestPodGroupOfAnOlderCRDNeedsNoUpdate(t *testing.T) {
	ms := Sample().Topology(&workloadv1alpha1.NetworkTopologySpec{HighestTierName: "rack"}, nil).Obj()
	for support, stored := range map[volcano.Support]*schedulingv1beta1.NetworkTopologySpec{
		v111: nil, v112: {Mode: "hard", HighestTierAllowed: new(1)}, v114: {Mode: "hard", HighestTierName: "rack"},
	} {
		arrange, pg := newPodGroup(ms, support)
		pg.Spec.NetworkTopology = stored
		if len(arrange(pg).Update) > 0 {
			t.Errorf("%+v: the PodGroup is updated", support)
		}
	}
}

func TestQueues(t *testing.T) {
	queue := func(s schedulingv1beta1.QueueState, parent, capability string) volcano.QueueObject {
		return volcano.QueueObject{
			Spec:   schedulingv1beta1.QueueSpec{Parent: parent, Capability: cpus(capability)},
			Status: schedulingv1beta1.QueueStatus{State: s, Allocated: cpus("3")},
		}
	}
	queues := map[string]volcano.QueueObject{
		"fits": queue("Open", "root", "5"), "full": queue("Open", "", "4"), "child": queue("Open", "full", "9"),
		"cycle": queue("Open", "cycle", "9"), "closing": queue("Closing", "", "9"), "new": queue("", "", "9"), "root": queue("Open", "", "1"),
	}
	failures := map[string]error{
		"forbidden": apierrors.NewForbidden(schema.GroupResource{}, "", nil), "no-crd": &meta.NoKindMatchError{}, "down": errors.New("timeout"),
	}
	get := func(_ context.Context, key types.NamespacedName, into gang.Object) error {
		if q, ok := queues[key.Name]; ok {
			*into.(*volcano.QueueObject) = q
			return nil
		}
		if err := failures[key.Name]; err != nil {
			return err
		}
		return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
	}
	pod := &corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{{Resources: corev1.ResourceRequirements{Requests: cpus("1")}}}}}
	describe := func(s *volcano.Scheduler) string {
		if r := s.Refusal(); r != nil {
			return r.Message
		}
		_, obstacles := s.Diagnose(&schedulingv1beta1.PodGroup{}, []*corev1.Pod{pod, pod})
		return strings.Join(obstacles.Messages(), "; ")
	}
	const full = `queue "full" has too little cpu left: the Pods need 2 of its capability of 4`
	for name, want := range map[string]string{
		"fits": "", "cycle": "", "default": "", "forbidden": "", "no-crd": "", "down": "", "full": full, "child": full,
		"closing": "is not open", "new": "is not open", "typo": "does not exist", "a/b": "does not exist",
	} {
		s, err := volcano.Observe(t.Context(), get, v114, map[string]string{podmeta.AnnotationQueue: name})
		got := describe(s)
		if (err != nil) != (name == "down") || (got == "") != (want == "") || !strings.Contains(got, want) {
			t.Errorf("%s: got %q (%v), want %q", name, got, err, want)
		}
		viewer := &volcano.Scheduler{Queue: volcano.Queue{Name: name}}
		stored := []metav1.Condition{{Reason: workloadv1alpha1.ReasonGangPending, Message: got}}
		if refusal := s.Refusal(); refusal != nil {
			stored[0].Reason = refusal.Reason
		}
		if viewer.Recall(stored); describe(viewer) != got {
			t.Errorf("%s: recalled %q, want %q", name, describe(viewer), got)
		}
	}
}
