package capacity_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
)

// draCluster is a cluster under construction. Its template "new" is what the Pods of claiming use.
type draCluster struct {
	// hasSelectorFailed records that the allocator has returned an error for a selector.
	hasSelectorFailed bool

	nvidia.Objects
	nodes  []corev1.Node
	pods   []corev1.Pod
	rules  capacity.Rules
	unread func(*capacity.DRAObjects)
}

func newDRACluster(all ...*resourcev1.ResourceSlice) *draCluster {
	c := &draCluster{Classes: nvidia.Classes(), unread: func(*capacity.DRAObjects) {}}
	for _, slice := range all {
		c.Slices, c.nodes = append(c.Slices, *slice), append(c.nodes, nodes(1, "")...)
		c.nodes[len(c.nodes)-1].Name = *slice.Spec.NodeName
	}
	return c
}

func (c *draCluster) template(name string, spec resourcev1.ResourceClaimSpec) *resourcev1.DeviceRequest {
	c.Templates = append(c.Templates, *nvidia.Template("team", name, spec))
	return &spec.Devices.Requests[0]
}

// hold adds a claim with a Pod for each model.
func (c *draCluster) hold(name, node, deviceNames string, models ...string) *resourcev1.ResourceClaim {
	var consumers []*corev1.Pod
	for _, model := range models {
		pod := podOf(model, "")
		pod.Name, pod.ResourceVersion, pod.Spec.NodeName = fmt.Sprint(model, "-", len(c.pods)), "1", node
		sharing(name)(&pod)
		c.pods, consumers = append(c.pods, pod), append(consumers, &pod)
	}
	c.Claims = append(c.Claims, *nvidia.Allocated("team", name, node, strings.Fields(deviceNames), consumers...))
	return &c.Claims[len(c.Claims)-1]
}

func (c *draCluster) quota(hard string) {
	c.rules.Quotas = []corev1.ResourceQuota{{Namespace: "team", Name: "gpus", Spec: corev1.ResourceQuotaSpec{Hard: resources(hard)}}}
}

func (c *draCluster) view() capacity.View {
	objects, rules := c.Read(), c.rules
	c.unread(&objects)
	rules.DRA = capacity.NewDRA(objects, c.pods)
	return capacity.NewView(&corev1.NodeList{Items: c.nodes}, c.pods, rules)
}

func claiming(template string) func(*corev1.Pod) {
	return func(pod *corev1.Pod) {
		pod.Spec.ResourceClaims = []corev1.PodResourceClaim{{Name: "gpu", ResourceClaimTemplateName: &template}}
	}
}

func sharing(claim string) func(*corev1.Pod) {
	return func(pod *corev1.Pod) {
		pod.Spec.ResourceClaims = []corev1.PodResourceClaim{{Name: "gpu", ResourceClaimName: &claim}}
	}
}

func ofProduct(p nvidia.Product) string { return nvidia.Has("productName", p.Name) }

func inWords(a capacity.Account) string {
	return strings.Join(slices.Concat([]string{a.Lack}, a.Why, []string{capacity.Advice(a.Ways)}), " | ")
}

func TestExplainDRA(t *testing.T) {
	const (
		class = "deviceclass/gpu.nvidia.com"
		fits  = " | the nodes have enough capacity, based on requests, selectors and taints | "
		key   = "gpu.nvidia.com.deviceclass.resource.k8s.io/devices"
	)
	const useTemplate = "replace the shared ResourceClaim with a ResourceClaimTemplate so that the Pods can use other nodes"
	wants := func(c *draCluster, count int64, selectors ...string) *resourcev1.DeviceRequest {
		return c.template("new", nvidia.ClaimSpec(dra.ClassGPU, count, selectors...))
	}
	// Each cluster has the node "small" with two L4s, and the node "large" with four H100s.
	const failure = `the selector "device.attributes['gpu.nvidia.com'].brand == 'Nvidia'" fails on device gpu-0 of pool small: no such key: brand`
	wantsOptionalAttribute := func(c *draCluster) {
		wants(c, 1, nvidia.Has("brand", "Nvidia"))
		delete(c.Slices[0].Spec.Devices[0].Attributes, "brand")
	}
	for name, tc := range map[string]struct {
		edit func(*draCluster)
		pods []*corev1.Pod
		want string
	}{
		"free devices": {edit: func(c *draCluster) { wants(c, 4) }, want: fits},
		"holders with and without Pods": {
			edit: func(c *draCluster) {
				wants(c, 4, ofProduct(nvidia.H100))
				c.hold("a", "large", "gpu-0 gpu-1", "chat")
				c.hold("notebook", "large", "gpu-2")
				c.hold("b", "small", "gpu-0", "other")
			},
			want: "GPUs | the only matching node has 1 of 4 " + class + " free, but 4 are needed | ms/chat is using 2 and resourceclaim/notebook is using 1 | " +
				"add 1 node like large, or remove ms/chat and resourceclaim/notebook",
		},
		"adminAccess holds nothing": {want: fits, edit: func(c *draCluster) {
			wants(c, 4)
			c.hold("monitor", "large", "gpu-0", "exporter").Status.Allocation.Devices.Results[0].AdminAccess = new(true)
		}},
		"an older generation does not count": {
			edit: func(c *draCluster) {
				wants(c, 4)
				newer := nvidia.Slice("large", nvidia.H100, 3)
				newer.Spec.Pool.Generation++
				c.Slices = append(c.Slices, *newer)
			},
			want: "GPUs | no node is large enough: a Pod needs 4 " + class + ", but the largest eligible node has 3 | add nodes with 4 " + class,
		},
		"a shared claim is free only without all of its Pods": {
			edit: func(c *draCluster) { wants(c, 4); c.hold("both", "large", "gpu-0", "a", "a", "b") },
			want: "GPUs | the only matching node has 3 of 4 " + class + " free, but 4 are needed | ms/a is using 1 and ms/b is using 1 | " +
				"add 1 node like large, or scale down ms/a and ms/b",
		},
		"a Pod joins an allocated claim": {
			edit: func(c *draCluster) { c.hold("all", "large", "gpu-0 gpu-1 gpu-2 gpu-3", "a") }, pods: gang(2, "", sharing("all")), want: fits,
		},
		"an allocated claim ties a Pod to its node": {
			edit: func(c *draCluster) { c.hold("one", "large", "gpu-0", "a") }, pods: gang(2, "cpu=20", sharing("one")),
			want: "nodes | the only matching node has 32 cpu in total, but 40 are needed | " +
				"a ResourceClaim that is already allocated on another node excludes 1 node that would be large enough | " +
				useTemplate + ", or lower the Pods' cpu requests to 16",
		},
		"other Pods fill the node of a shared claim": {
			edit: func(c *draCluster) {
				c.hold("one", "large", "gpu-0", "a")
				c.pods[0].Spec.Containers[0].Resources.Requests = resources("cpu=20")
			},
			pods: gang(1, "cpu=20", sharing("one")),
			want: "CPU | the only matching node has 12 of 32 cpu free, but 20 are needed | ms/a is using 20 | " +
				"a ResourceClaim that is already allocated on another node excludes 1 node that would be large enough | " +
				useTemplate + ", or scale down ms/a, or lower the Pods' cpu requests to 12",
		},
		"a claim whose Pod has gone": {
			edit: func(c *draCluster) { wants(c, 4); c.hold("old", "large", "gpu-0", "a"); c.pods = nil },
			want: "GPUs | the only matching node has 3 of 4 " + class + " free, and terminating Pods will free up enough | resourceclaim/old is using 1 | ",
		},
		"an extended resource comes from both mechanisms": {
			edit: func(c *draCluster) {
				c.nodes = append(c.nodes, nodes(1, "gpu=2", func(n *corev1.Node) { n.Name = "plugin" })...)
				c.hold("a", "large", "gpu-0", "chat")
			},
			pods: gang(4, "gpu=2"),
			want: "GPUs | the 3 matching nodes have 7 of 8 nvidia.com/gpu free, but 8 are needed | ms/chat is using 1 | add 1 node like large, or scale down ms/chat",
		},
		"a missing class": {
			edit: func(c *draCluster) { c.template("new", nvidia.ClaimSpec("gpu.nvidia.org", 1)) },
			want: "a DeviceClass | DeviceClass gpu.nvidia.org does not exist | " +
				"install the DRA driver that provides this class, or use a claim for an existing class (gpu.nvidia.com and mig.nvidia.com)",
		},
		"a missing template": {
			edit: func(*draCluster) {},
			want: "a ResourceClaimTemplate | ResourceClaimTemplate new does not exist in namespace team | create it, or correct its name in the Pod template's resourceClaims",
		},
		"no device matches": {
			edit: func(c *draCluster) { wants(c, 1, ofProduct(nvidia.A100)) },
			want: "matching devices | none of the 6 devices of DeviceClass gpu.nvidia.com matches the claim's selectors; the cluster has NVIDIA H100 80GB HBM3 and NVIDIA L4 | " +
				"add nodes with matching devices, or use a claim with other selectors",
		},
		"a selector fails": {
			edit: func(c *draCluster) { wants(c, 1, nvidia.Has("product", "L4")) },
			want: `matching devices | the selector "device.attributes['gpu.nvidia.com'].product == 'L4'" fails on device gpu-0 of pool small: no such key: product | correct the selector`,
		},
		"a selector fails on some devices": {
			edit: wantsOptionalAttribute,
			want: fits + "not counted: errors that can stop the scheduler (" + failure + ") | ",
		},
		"the scheduler has reached a device on which a selector fails": {
			edit: wantsOptionalAttribute,
			pods: gang(1, "", claiming("new"), func(pod *corev1.Pod) {
				pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonSchedulerError}}
			}),
			want: "a valid device selector | " + failure + " | use a claim whose selector first checks for the attribute with has()",
		},
		"tainted devices": {
			edit: func(c *draCluster) {
				wants(c, 1, ofProduct(nvidia.L4))
				for i := range c.Slices[0].Spec.Devices {
					c.Slices[0].Spec.Devices[i].Taints = []resourcev1.DeviceTaint{{Key: "xid", Value: "79", Effect: resourcev1.DeviceTaintEffectNoSchedule}}
				}
			},
			want: "matching devices | all matching devices of DeviceClass gpu.nvidia.com have taints, such as xid=79:NoSchedule | " +
				"repair the devices and remove the taint, or use a claim that tolerates it",
		},
		"a quota on the class": {
			edit: func(c *draCluster) { wants(c, 2); c.hold("notebook", "small", "gpu-0"); c.quota(key + "=2") },
			want: "its quota | quota gpus has 1 of " + key + " left, but 2 are needed; the limit is 2, of which resourceclaim/notebook is using 1" + fits + "raise the quota",
		},
		"a quota counts 32 for all devices": {
			edit: func(c *draCluster) {
				wants(c, 0).Exactly.AllocationMode = resourcev1.DeviceAllocationModeAll
				c.quota("requests.nvidia.com/gpu=8")
			},
			want: "its quota | quota gpus has 8 of requests.nvidia.com/gpu left, but 32 are needed; the limit is 8" + fits + "raise the quota",
		},
		"slices cannot be read": {
			edit: func(c *draCluster) {
				wants(c, 100)
				c.unread = func(o *capacity.DRAObjects) { o.Catalog = &dra.Catalog{IsDenied: true} }
			},
			want: fits + "not counted: DRA devices (you do not have permission to list ResourceSlices and DeviceClasses) | ",
		},
		"other namespaces' claims cannot be read": {
			edit: func(c *draCluster) {
				wants(c, 4)
				c.unread = func(o *capacity.DRAObjects) { o.UnreadClaims = capacity.Unread{Any: true, Except: "team"} }
			},
			want: " | you do not have permission to list ResourceClaims in all namespaces, so their devices are not counted | ",
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newDRACluster(nvidia.Slice("small", nvidia.L4, 2), nvidia.Slice("large", nvidia.H100, 4))
			tc.edit(c)
			if tc.pods == nil {
				tc.pods = gang(1, "", claiming("new"))
			}
			if got := inWords(c.view().Explain(tc.pods)); got != tc.want {
				t.Errorf("got\n%s\nwant\n%s", got, tc.want)
			}
		})
	}
}

func TestTheDefaultSchedulerDoesNotPreemptForDevices(t *testing.T) {
	for name, tc := range map[string]struct {
		scheduler string
		gpus      int64
		want      capacity.Verdict
	}{
		"the devices are held":    {corev1.DefaultSchedulerName, 2, capacity.DoesNotFit},
		"only the CPUs are held":  {corev1.DefaultSchedulerName, 1, capacity.Unknown},
		"another scheduler might": {"other", 2, capacity.Unknown},
	} {
		t.Run(name, func(t *testing.T) {
			c := newDRACluster(nvidia.Slice("node", nvidia.L4, 2))
			c.template("new", nvidia.ClaimSpec(dra.ClassGPU, tc.gpus))
			c.hold("low", "node", "gpu-0", "batch")
			c.pods[0].Spec.Containers[0].Resources.Requests = resources("cpu=20")
			pods := gang(1, "cpu=20", claiming("new"), func(pod *corev1.Pod) {
				pod.Spec.SchedulerName, pod.Spec.Priority = tc.scheduler, new(int32(1000))
			})
			if got := c.view().Cluster.Estimate(pods); got.Verdict != tc.want {
				t.Errorf("the verdict is %v, want %v; not counted: %q", got.Verdict, tc.want, got.NotCounted)
			}
		})
	}
}

func TestAPlannedTemplateCountsAgainstNodesAndQuotas(t *testing.T) {
	c := newDRACluster(nvidia.Slice("node", nvidia.L4, 4))
	c.quota("gpu.nvidia.com.deviceclass.resource.k8s.io/devices=3")
	before := c.view()
	after := before.WithTemplates(*nvidia.Template("team", "new", nvidia.ClaimSpec(dra.ClassGPU, 2)))
	one, two := gang(1, "", claiming("new")), gang(2, "", claiming("new"))
	if got := []string{after.Explain(one).Lack, after.Explain(two).Lack, before.Explain(one).Lack}; !slices.Equal(got, []string{"", "its quota", "a ResourceClaimTemplate"}) {
		t.Errorf("one Pod, two Pods, and the original view lack %q", got)
	}
}

// The same random cluster is described twice, and every question must get the same answer in the same words.
func TestDRAIsCountedLikeTheDevicePlugin(t *testing.T) {
	results := map[string]int{}
	for seed := range uint64(300) {
		answers := func(isDRA bool) (all []string) {
			r := rand.New(rand.NewPCG(seed, 0))
			var cluster draCluster
			for i := range 1 + r.IntN(4) {
				free := 2 + r.IntN(7)
				cluster.nodes = append(cluster.nodes, nodes(1, fmt.Sprint("gpu=", free), func(n *corev1.Node) { n.Name = fmt.Sprint("node-", i) })...)
				for gpus := 1 + r.IntN(4); gpus <= free && r.IntN(4) > 0; free, gpus = free-gpus, 1+r.IntN(4) {
					cluster.pods = append(cluster.pods, running(fmt.Sprint("m", r.IntN(4)), fmt.Sprintf("gpu=%d cpu=%d", gpus, r.IntN(8)), i)...)
				}
			}
			cluster.pods = append(cluster.pods, *gang(1, fmt.Sprint("gpu=", 1+r.IntN(3)))[0])
			for i := range cluster.pods {
				pod := &cluster.pods[i]
				pod.Name, pod.ResourceVersion, pod.Spec.Containers[0].Resources.Requests = fmt.Sprint("pod-", i), "1", pod.Spec.Containers[0].Resources.Limits
			}
			wanted := slices.Concat(gang(1+r.IntN(2), fmt.Sprintf("gpu=%d cpu=%d", 1+r.IntN(4), r.IntN(20))), gang(r.IntN(2), "gpu=2"))
			if r.IntN(3) == 0 {
				cluster.quota(fmt.Sprint("requests.nvidia.com/gpu=", 4+r.IntN(20)))
			}
			if isDRA {
				objects := nvidia.Migrate(cluster.nodes, cluster.pods)
				for _, pod := range wanted {
					objects.Request(pod.Namespace, &pod.Spec)
				}
				pending := &cluster.pods[len(cluster.pods)-1]
				template := slices.IndexFunc(objects.Templates, func(t resourcev1.ResourceClaimTemplate) bool {
					return t.Name == *pending.Spec.ResourceClaims[0].ResourceClaimTemplateName
				})
				owners := []metav1.OwnerReference{{Kind: "Pod", Name: pending.Name, Controller: new(true)}}
				objects.Claims = append(objects.Claims, resourcev1.ResourceClaim{
					Namespace: "team", Name: "pending", OwnerReferences: owners, Spec: objects.Templates[template].Spec.Spec,
				})
				cluster.rules.DRA = capacity.NewDRA(objects.Read(), cluster.pods)
			}
			view := capacity.NewView(&corev1.NodeList{Items: cluster.nodes}, cluster.pods, cluster.rules)
			account := view.Explain(wanted)
			results[account.Lack]++
			all = append(all, strings.ReplaceAll(view.Need(wanted)+inWords(account), "deviceclass/gpu.nvidia.com", gpu))
			fit := view.Cluster.NewFit(wanted)
			for i := range cluster.pods[:len(cluster.pods)-1] {
				pod := &cluster.pods[i]
				var footprint capacity.Footprint
				footprint.Add(pod, view.DRA)
				fit.Remove(&footprint)
				all = append(all, fmt.Sprint("without ", pod.Name, ": ", fit.Fits(), footprint.GPUs))
				if i%2 == 1 {
					fit.Restore(&footprint)
				}
				canMove := view.Cluster.HasRoomToMove(capacity.Move{Pods: []*corev1.Pod{pod}, From: pod.Spec.NodeName}, cluster.pods)
				results[fmt.Sprint("move ", canMove)]++
				all = append(all, fmt.Sprint("move ", pod.Name, ": ", canMove))
			}
			return all
		}
		if diff := cmp.Diff(answers(false), answers(true)); diff != "" {
			t.Fatalf("seed %d: -device plugin +DRA:\n%s", seed, diff)
		}
	}
	if min(results[""], results["GPUs"], results["its quota"], results["move true"], results["move false"]) < 10 {
		t.Errorf("one result is too rare to be tested: %v", results)
	}
}
