package validating_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// withClaimTemplates returns a cluster whose ResourceClaimTemplates are named after what they request.
func withClaimTemplates() validating.ClusterState {
	claim := func(class string, count int64) *resourcev1.ResourceClaimSpec {
		return new(nvidia.ClaimSpec(class, count))
	}
	all, split := claim(dra.ClassGPU, 0), claim(dra.ClassGPU, 2)
	all.Devices.Requests[0].Exactly.AllocationMode = resourcev1.DeviceAllocationModeAll
	split.Devices.Requests = append(split.Devices.Requests, resourcev1.DeviceRequest{Name: "more", Exactly: split.Devices.Requests[0].Exactly})
	s := controlledBy(names.GatewayController)
	s.ResourceClaimTemplates = map[string]*resourcev1.ResourceClaimSpec{
		"two": claim(dra.ClassGPU, 2), "four": claim(dra.ClassGPU, 4), "all": all, "two-and-two": split, "missing": nil,
		"custom-class": claim("fast", 1), "channel": claim("compute-domain-default-channel.nvidia.com", 1),
	}
	return s
}

// claiming returns both kinds of model, with a claim for each template.
func claiming(flags string, edit func(*corev1.ResourceRequirements), templates ...string) (*workloadv1alpha1.ModelServing, *aiinfrav1alpha1.VLLMService) {
	ms, v := bothKindsWith(flags)
	v.Spec.Resources = corev1.ResourceRequirements{}
	for _, name := range templates {
		v.Spec.ResourceClaims = append(v.Spec.ResourceClaims, corev1.PodResourceClaim{Name: name, ResourceClaimTemplateName: &name})
		v.Spec.Resources.Claims = append(v.Spec.Resources.Claims, corev1.ResourceClaim{Name: name})
	}
	if edit != nil {
		edit(&v.Spec.Resources)
	}
	pod := &ms.Spec.Template.Roles[0].EntryTemplate.Spec
	pod.ResourceClaims, pod.Containers[0].Resources, pod.Containers[0].Command = v.Spec.ResourceClaims, v.Spec.Resources, []string{"vllm", "serve"}
	return ms, v
}

const fourWorkers = "--tensor-parallel-size=4"

func claimMessages() []messageCase {
	enough, _ := claiming(fourWorkers, nil, "four")
	few, _ := claiming(fourWorkers, nil, "two")
	idle, _ := claiming("--tensor-parallel-size=2", nil, "four")
	const claims = "{name: a, workerReplicas: 1, entryTemplate: {spec: {resourceClaims: [{name: gpu, resourceClaimTemplateName: two}], " +
		"containers: [{name: c, image: i, args: [m, --tensor-parallel-size=8], resources: {claims: [{name: gpu}]}}]}}}"
	return []messageCase{
		createdIn("too few claimed GPUs", few, withClaimTemplates()),
		createdIn("too few claimed GPUs in two Pods", engineModel("vllm", claims, ""), withClaimTemplates()),
		createdIn("more claimed GPUs than workers", idle, withClaimTemplates()),
		{"an edit claims too few GPUs", func() (field.ErrorList, []validating.Warning) {
			return validating.ModelServingUpdate(few, enough, withClaimTemplates())
		}},
	}
}

func TestAClaimThatNoContainerListsGetsAWarning(t *testing.T) {
	warns := func(_ field.ErrorList, warnings []validating.Warning) bool {
		return slices.ContainsFunc(warnings, func(w validating.Warning) bool { return w.Rule == "resource-claim-unused" })
	}
	ms, v := claiming(fourWorkers, func(r *corev1.ResourceRequirements) { r.Claims = nil }, "four")
	if !warns(validating.ModelServing(ms, withClaimTemplates())) || !warns(validating.VLLMService(v, withClaimTemplates())) {
		t.Error("want a warning for both kinds of model")
	}
	network := withClaimTemplates()
	network.ResourceClaimTemplates["four"] = new(nvidia.ClaimSpec("rdma.example.com", 4))
	if warns(validating.ModelServing(ms, network)) {
		t.Error("want no warning for a claim that has no GPUs")
	}
	pod := &ms.Spec.Template.Roles[0].EntryTemplate.Spec
	pod.InitContainers = []corev1.Container{{Name: "check", Image: "check", Resources: corev1.ResourceRequirements{Claims: []corev1.ResourceClaim{{Name: "four"}}}}}
	if warns(validating.ModelServing(ms, withClaimTemplates())) {
		t.Error("want no warning if another container lists the claim")
	}
}

func TestClaimedGPUsAreCounted(t *testing.T) {
	limit := func(name corev1.ResourceName, n string) func(*corev1.ResourceRequirements) {
		return func(r *corev1.ResourceRequirements) { r.Limits = corev1.ResourceList{name: resource.MustParse(n)} }
	}
	oneRequest := func(r *corev1.ResourceRequirements) { r.Claims[0].Request = "more" }
	listedTwice := func(r *corev1.ResourceRequirements) {
		r.Claims = append(r.Claims, corev1.ResourceClaim{Name: r.Claims[0].Name, Request: "gpu"})
	}
	for name, tt := range map[string]struct {
		templates []string
		edit      func(*corev1.ResourceRequirements)
		isShort   bool
	}{
		"enough":                             {templates: []string{"four"}},
		"too few":                            {templates: []string{"two"}, isShort: true},
		"two requests":                       {templates: []string{"two-and-two"}},
		"one of two requests":                {templates: []string{"two-and-two"}, edit: oneRequest, isShort: true},
		"a claim and its request":            {templates: []string{"two"}, edit: listedTwice, isShort: true},
		"all GPUs of a node":                 {templates: []string{"all"}},
		"a template that is applied later":   {templates: []string{"two", "missing"}},
		"a class that might have GPUs":       {templates: []string{"two", "custom-class"}},
		"a ComputeDomain":                    {templates: []string{"two", "channel"}, isShort: true},
		"a ComputeDomain and a plugin":       {templates: []string{"channel"}, edit: limit("nvidia.com/gpu", "4")},
		"a ComputeDomain and a small limit":  {templates: []string{"channel"}, edit: limit("nvidia.com/gpu", "2"), isShort: true},
		"a limit that is no number of cards": {templates: []string{"two"}, edit: limit("volcano.sh/vgpu-memory", "1")},
	} {
		t.Run(name, func(t *testing.T) {
			check := func(what string, wantError, wantWarning bool) func(field.ErrorList, []validating.Warning) {
				return func(errs field.ErrorList, warnings []validating.Warning) {
					t.Helper()
					warns := slices.ContainsFunc(warnings, func(w validating.Warning) bool { return w.Rule == "claim-gpu-count" })
					if len(errs) > 0 != wantError || warns != wantWarning {
						t.Errorf("%s: got %v and %v; want an error: %t, want the warning: %t", what, errs, warnings, wantError, wantWarning)
					}
				}
			}
			state := withClaimTemplates()
			ms, v := claiming(fourWorkers, tt.edit, tt.templates...)
			check("a new ModelServing", false, tt.isShort)(validating.ModelServing(ms, state))
			check("a new VLLMService", false, tt.isShort)(validating.VLLMService(v, state))

			workingMS, workingV := claiming(fourWorkers, nil, "four")
			check("an edit of a working ModelServing", tt.isShort, false)(validating.ModelServingUpdate(ms, workingMS, state))
			check("an edit of a working VLLMService", tt.isShort, false)(validating.VLLMServiceUpdate(v, workingV, state))

			editedMS, editedV := claiming(fourWorkers+" --seed=1", tt.edit, tt.templates...)
			check("an unrelated edit of the ModelServing", false, tt.isShort)(validating.ModelServingUpdate(editedMS, ms, state))
			check("an unrelated edit of the VLLMService", false, tt.isShort)(validating.VLLMServiceUpdate(editedV, v, state))
		})
	}
}

func TestADeviceThatIsListedTwiceCountsOnce(t *testing.T) {
	ms, _ := claiming("--tensor-parallel-size=2", func(r *corev1.ResourceRequirements) {
		r.Claims = append(r.Claims, corev1.ResourceClaim{Name: "custom-class", Request: "gpu"})
	}, "custom-class")
	_, warnings := validating.ModelServing(ms, withClaimTemplates())
	if got := fmt.Sprint(warnings); !strings.Contains(got, "claim 2 instead of 1") {
		t.Errorf("got %s, want a warning about too few devices", got)
	}
}

func TestOtherDevicesGetTheSameVerdictFromBothMechanisms(t *testing.T) {
	const oneWorker = "--tensor-parallel-size=1"
	for _, tt := range []struct {
		resource     corev1.ResourceName
		class, flags string
		count        int64
		want         []string
	}{
		{"nvidia.com/gpu", dra.ClassGPU, oneWorker, 2, []string{"engine-idle-gpus"}},
		{"amd.com/gpu", "gpu.amd.com", oneWorker, 2, []string{"engine-idle-gpus"}},
		{"nvidia.com/mig-1g.10gb", "mig.nvidia.com", oneWorker, 2, nil},
		{"nvidia.com/mig-1g.10gb", "mig.nvidia.com", fourWorkers, 2, []string{"device-count"}},
		{"google.com/tpu", "tpu.google.com", oneWorker, 4, nil},
		{"habana.ai/gaudi", "gaudi", fourWorkers, 2, []string{"device-count"}},
		{"habana.ai/gaudi", "gaudi", fourWorkers, 4, nil},
		{"cpu", "compute-domain-default-channel.nvidia.com", fourWorkers, 1, []string{"gpu-missing"}},
	} {
		state := withClaimTemplates()
		state.ResourceClaimTemplates["devices"] = new(nvidia.ClaimSpec(tt.class, tt.count))
		check := func(mechanism string) func(field.ErrorList, []validating.Warning) {
			return func(errs field.ErrorList, warnings []validating.Warning) {
				var got []string
				for _, w := range warnings {
					if slices.Contains(layoutRules, w.Rule) {
						got = append(got, w.Rule)
					}
				}
				if len(errs) > 0 || !slices.Equal(got, tt.want) {
					t.Errorf("%+v with %s: got %v and %v", tt, mechanism, errs, warnings)
				}
			}
		}
		ms, v := claiming(tt.flags, nil, "devices")
		check("a ModelServing's claim")(validating.ModelServing(ms, state))
		check("a VLLMService's claim")(validating.VLLMService(v, state))
		ms, v = claiming(tt.flags, func(r *corev1.ResourceRequirements) {
			r.Limits = corev1.ResourceList{tt.resource: *resource.NewQuantity(tt.count, resource.DecimalSI)}
		})
		check("a ModelServing's limit")(validating.ModelServing(ms, state))
		check("a VLLMService's limit")(validating.VLLMService(v, state))
	}
}
