package plan_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/weights/download"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/names"
)

// simulatedBytes is the size of every simulated model's weights.
const simulatedBytes = 3 << 30

// disks is the simulated state of the weights that are downloaded to nodes or Pods instead of to a
// PersistentVolumeClaim.
type disks struct {
	// folders are the complete downloads under hostPath, each as NODE/FOLDER.
	folders []string
	// areSlow is true if a Pod's download lasts until the step "fetch" or "fetch-fails", instead of finishing
	// immediately.
	areSlow bool
}

func folderOn(p *corev1.Pod) string {
	return p.Spec.NodeName + strings.TrimPrefix(modelPath(p), weightsmount.ClaimPath)
}

func hasHostPath(p *corev1.Pod) bool {
	return slices.ContainsFunc(p.Spec.Volumes, func(v corev1.Volume) bool { return v.HostPath != nil })
}

// startFetch starts the init container that downloads the weights of a newly scheduled Pod. It reports whether the
// download is still running, so that the other containers have to wait.
func (sim *simulation) startFetch(p *gangwaytesting.PodWrapper) (waits bool) {
	if initcontainer.Of(&p.Spec) == nil {
		return false
	}
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: sim.timestamp()}}
	p.Status.InitContainerStatuses = []corev1.ContainerStatus{{Name: initcontainer.Container, State: running}}
	nodeHasFiles := hasHostPath(&p.Pod) && slices.Contains(sim.disks.folders, folderOn(&p.Pod))
	if sim.disks.areSlow && !nodeHasFiles {
		return true
	}
	sim.endFetch(p, true)
	return false
}

func (sim *simulation) endFetch(p *gangwaytesting.PodWrapper, succeed bool) {
	end := &corev1.ContainerStateTerminated{FinishedAt: sim.timestamp()}
	if !succeed {
		report, err := json.Marshal(download.Report{Reason: "VolumeFull", Message: "the disk is full"})
		if err != nil {
			panic(err)
		}
		end.ExitCode, end.Message = download.ExitNeedsUser, string(report)
	} else if hasHostPath(&p.Pod) {
		sim.disks.folders = append(sim.disks.folders, folderOn(&p.Pod))
	}
	p.Status.InitContainerStatuses = []corev1.ContainerStatus{{Name: initcontainer.Container, State: corev1.ContainerState{Terminated: end}, Ready: succeed}}
}

// endFetches ends the unfinished downloads in the Pods' init containers with success or failure. Downloads that failed
// earlier are retried with the same result.
func (sim *simulation) endFetches(succeed bool) {
	for _, pod := range sim.ownedPods() {
		if initcontainer.Status(pod) == nil || initcontainer.HasFiles(pod) {
			continue
		}
		sim.changeStatus(pod, func(p *gangwaytesting.PodWrapper) {
			sim.endFetch(p, succeed)
			if succeed {
				p.Starting(sim.timestamp().Time)
			}
		})
	}
}

// checkWeightsLocation checks that a new Pod has a download init container exactly if it does not use a claim, requests
// disk space for weights that it stores itself, and prefers only nodes that have its files.
func (sim *simulation) checkWeightsLocation(pod *corev1.Pod, w *workloadv1alpha1.WeightsSpec) {
	fetch := initcontainer.Of(&pod.Spec)
	if (fetch == nil) != (w.ClaimName != "") {
		sim.violate("wrong place: Pod %s has the init containers %v for %+v", pod.Name, pod.Spec.InitContainers, w)
		return
	}
	if locationOf(w) == download.ToPod && fetch.Resources.Requests.StorageEphemeral().Value() != simulatedBytes {
		sim.violate("no room: Pod %s requests %v", pod.Name, fetch.Resources.Requests)
	}
	for _, node := range preferredNodes(pod) {
		there := pod.DeepCopy()
		there.Spec.NodeName = node
		if !slices.Contains(sim.disks.folders, folderOn(there)) {
			sim.violate("wrong preference: Pod %s prefers %s, which lacks %s", pod.Name, node, modelPath(pod))
		}
	}
}

func preferredNodes(pod *corev1.Pod) (nodes []string) {
	if a := pod.Spec.Affinity; a != nil && a.NodeAffinity != nil {
		for _, term := range a.NodeAffinity.PreferredDuringSchedulingIgnoredDuringExecution {
			nodes = append(nodes, term.Preference.MatchFields[0].Values[0])
		}
	}
	return nodes
}

func locationOf(w *workloadv1alpha1.WeightsSpec) download.Task {
	return weightsmount.Files{Spec: w}.Request().Task
}

// checkCommitRelease records the commit that a plan releases for new Pods, if the weights do not use a
// PersistentVolumeClaim. With hostPath, it checks that the nodes of the Ready Pods already have the files.
func (sim *simulation) checkCommitRelease(p *pass) {
	w, records := p.snapshot.ModelServing.Spec.Weights, p.plan.Status.Weights
	if w == nil || w.ClaimName != "" || p.plan.Status.ObservedGeneration != p.snapshot.ModelServing.Generation || records[0].Commit == "" {
		return
	}
	folder := download.Path(w.Model, records[0].Commit, nil)
	if released := string(locationOf(w)) + ":" + folder; !slices.Contains(sim.volume.folders, released) {
		sim.volume.folders = append(sim.volume.folders, released)
		for _, pod := range p.snapshot.Pods {
			if w.HostPath != "" && isReady(pod) && !slices.Contains(sim.disks.folders, pod.Spec.NodeName+"/"+folder) {
				sim.violate("released early: the node of Pod %s lacks %s", pod.Name, folder)
			}
		}
	}
}

// TestSimulationWithPlaces extends TestSimulationWithWeights with a user who also moves the weights between their three
// locations: a PersistentVolumeClaim, the Pod and the node.
func TestSimulationWithPlaces(t *testing.T) { runGenerator(t) }

func runWithWeightsLocations(g *generator) ([]string, error) {
	header, next, length := g.cluster()
	steps, random := withWeights(g.seed, next), rand.New(rand.NewPCG(g.seed, 64))
	withLocations := func(sim *simulation) string {
		step := steps(sim)
		if strings.HasPrefix(step, "set weights") && !strings.HasSuffix(step, "none") {
			return step + []string{"", "@pod", "@node", "@node"}[random.IntN(4)]
		}
		return step
	}
	return runSteps(header, withLocations, length)
}

// TestWeightsWithoutAClaim runs each script with the weights in the Pods and on the nodes, under both rollout types.
// Each script begins with three groups that serve the weights x. The macro "downloads" lets the Job that resolves the
// commit succeed, and then the nodes' download Jobs.
func TestWeightsWithoutAClaim(t *testing.T) {
	const firstCommit = "0000000000000000000000000000000000000001"
	for name, script := range map[string]string{
		"scaling, recovery and a new image need no Job, and keep the commit": `set replicas 4; fail m-0-a-0-0; run; set replicas 0; run
			set replicas 3; set image a 2; run; expect ready 6 ` + firstCommit + `; expect jobs 1`,
		"a wrong name costs nothing": `set weights y@PLACE; run-now; download-fails; run-now; expect condition 1 Ready WeightsFailed
			set replicas 4; fail m-0-a-0-0; rounds 6; expect ready 8 org--x`,
		"a rollout and its rollback": `set weights y@PLACE; downloads; run; expect ready 6 org--y
			set weights x@PLACE; run; expect ready 6 ` + firstCommit,
		"a lost status":             `lose-status; set replicas 4; run; expect ready 8 ` + firstCommit + `; expect jobs 1`,
		"a move keeps the commit":   `set weights x; downloads; run; expect ready 6 ` + firstCommit + `; expect condition 1 WeightsReady Downloaded`,
		"an image changes in place": `set method InPlace; set image a 2; set image b 2; run; expect restarted 6 llm:2; expect jobs 1`,
	} {
		for _, variant := range [][2]string{{"group", "pod"}, {"role", "pod"}, {"group", "node"}, {"role", "node"}} {
			t.Run(fmt.Sprint(name, variant), func(t *testing.T) {
				text := "cluster type=" + variant[0] + ` replicas=3 roles=a:1:0,b:1:0 weights=x@PLACE; run-now
					expect pods 0; expect condition 1 Ready WeightsPending; download; run; expect condition 1 WeightsReady Resolved;` + script
				checkScript(t, strings.NewReplacer("PLACE", variant[1], "downloads", "run-now; download; run-now; tick 5s; run-now; download").Replace(text))
			})
		}
	}
}

func TestPodsThatDownload(t *testing.T) {
	for name, script := range map[string]string{
		"a long download is no stall": `set replicas 4; run-now; expect condition 1 Ready WeightsPending; set replicas 3; run
			set image a 2; run-now; tick 5h; run-now
			expect condition 1 UpdateInProgress RollingUpdate; expect serving 2; fetch; run-now; fetch; run-now; fetch; run
			expect ready 3 llm:2; expect events 0 RolloutStalled`,
		"a long download of a recovery is not begun again": `fail m-0-a-0-0; run-now; tick 5h; run-now; fetch; round; tick 20m; round; run
			expect ready 6; expect events 0 Escalated`,
		"a full disk stops a rollout at its first step": `set image a 2; run-now; fetch-fails; run-now; expect condition 1 Ready WeightsFailed
			expect condition 1 WeightsReady Resolved; tick 1h; run-now; expect condition 1 UpdateInProgress RolloutStalled; expect serving 2`,
	} {
		t.Run(name, func(t *testing.T) {
			checkScript(t, "cluster replicas=3 roles=a:1:0,b:1:0 recovery=RoleRecreate weights=x@pod; run-now; download; run; slow-fetch;"+script)
		})
	}
}

func TestNodesGetTheWeightsBeforeARollout(t *testing.T) {
	checkScript(t, `cluster replicas=6 roles=a:1:0 weights=x@node; run-now; download; run; slow-fetch
		set weights y@node; run-now; download; run-now; tick 5s; run-now; expect jobs 5; expect ready 6 org--x
		download-fails; run-now; expect condition 1 Ready WeightsFailed; expect ready 6 org--x
		tick 10s; run-now; tick 5s; run-now; expect jobs 8; download; run; expect ready 6 org--y`)
}

func TestLostPodPrefersANodeWithItsWeights(t *testing.T) {
	sim := newSimulation(makeModelServing("cluster replicas=1 roles=a:1:0 weights=x@node"))
	for _, step := range []string{"run-now", "download", "run"} {
		sim.step(step)
	}
	node := sim.pod("m-0-a-0-0").Spec.NodeName
	sim.step("fail m-0-a-0-0")
	sim.step("run")
	if got := preferredNodes(sim.pod("m-0-a-0-0")); sim.violation != nil || !slices.Equal(got, []string{node}) {
		t.Errorf("the Pod prefers %v, want %s; violation: %v", got, node, sim.violation)
	}
}

func TestRevisionThatIsRebuiltFromPodsPrefersNoNode(t *testing.T) {
	sim := newSimulation(makeModelServing("cluster replicas=1 roles=a:1:0 weights=x@node"))
	for _, step := range []string{"run-now", "download", "run", "set replicas 2", "run"} {
		sim.step(step)
	}
	lost := sim.updateHash()
	for _, step := range []string{"set paused true", "set image a 2", "run", "revision remove " + lost, "run"} {
		sim.step(step)
	}
	restored, exists := sim.stores[revisions].objects[names.Revision(modelServingName, lost)].(*appsv1.ControllerRevision)
	if !exists || strings.Contains(string(restored.Data.Raw), "node-") {
		t.Errorf("the revision is missing, or names a node: %v", restored)
	}
}
