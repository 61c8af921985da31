package plan_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/download"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// volume is the simulated state of the download Jobs and of the weights that are available to Pods. The simulated
// Hugging Face Hub is the worst case: every branch moves to a new commit before each download.
type volume struct {
	// folders lists the weights that Pods may use, each as LOCATION:FOLDER.
	folders []string
	// commits is the number of Jobs that have succeeded. It also numbers the simulated commits.
	commits int
	// jobs is the number of Jobs that have been created.
	jobs int
	// reports contains the termination message of each Job that has ended, keyed by the Job's UID.
	reports map[types.UID]*corev1.ContainerStateTerminated
}

func (v *volume) has(w *workloadv1alpha1.WeightsSpec) bool {
	return w == nil || slices.ContainsFunc(v.folders, func(f string) bool {
		return strings.HasPrefix(f, string(locationOf(w))+":") && strings.Contains(f, strings.ReplaceAll(w.Model, "/", "--"))
	})
}

// endDownloads ends the running download Jobs with success or failure. A simulated download never ends by itself.
func (sim *simulation) endDownloads(succeed bool) {
	for _, o := range sim.stores[jobs].list() {
		job := o.(*batchv1.Job)
		if sim.volume.reports[job.UID] != nil {
			continue
		}
		request := requestOf(job)
		report := download.Report{Reason: "ModelNotFound", Message: "the hub has no such model"}
		if succeed {
			report = download.Report{Complete: true, Commit: request.Revision, Bytes: simulatedBytes, Total: simulatedBytes}
			sim.volume.commits++
			if !download.IsCommit(report.Commit) {
				report.Commit = fmt.Sprintf("%040x", sim.volume.commits)
			}
			switch folder := download.Path(request.Model, report.Commit, request.Include); request.Task {
			case download.ToPVC:
				sim.volume.folders = append(sim.volume.folders, ":"+folder)
			case download.ToNode:
				sim.disks.folders = append(sim.disks.folders, job.Spec.Template.Spec.NodeName+"/"+folder)
			}
		}
		sim.endJob(job, report)
		sim.manager.trigger()
	}
}

func requestOf(job *batchv1.Job) (request download.Request) {
	command := job.Spec.Template.Spec.Containers[0].Command
	if err := json.Unmarshal([]byte(command[len(command)-1]), &request); err != nil {
		panic(err)
	}
	return request
}

func (sim *simulation) endJob(job *batchv1.Job, report download.Report) {
	message, err := json.Marshal(report)
	if err != nil {
		panic(err)
	}
	if sim.volume.reports == nil {
		sim.volume.reports = map[types.UID]*corev1.ContainerStateTerminated{}
	}
	sim.volume.reports[job.UID] = &corev1.ContainerStateTerminated{Message: string(message), FinishedAt: sim.timestamp()}
}

// observeWeights adds the claim and the download Jobs to a snapshot, as controllers/gather does.
func (sim *simulation) observeWeights(s *state.Snapshot) {
	if s.ModelServing.Spec.Weights == nil && len(s.ModelServing.Status.Weights) == 0 {
		return
	}
	if w := s.ModelServing.Spec.Weights; w != nil && w.ClaimName != "" {
		s.Weights.Claim = &corev1.PersistentVolumeClaim{}
	}
	for _, o := range sim.stores[jobs].list() {
		job := o.(*batchv1.Job)
		pod := &corev1.Pod{Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{
			{Name: weightsjob.Container, State: corev1.ContainerState{Terminated: sim.volume.reports[job.UID]}},
		}}}
		switch {
		case job.Name == weightsjob.Name(s.ModelServing):
			s.Weights.Job, s.Weights.JobPod = job, pod
		case controlledBy(job, s.ModelServing.UID):
			s.Weights.NodeJobs = append(s.Weights.NodeJobs, weightsjob.Observed{Job: job, JobPod: pod})
		}
	}
}

func modelPath(p *corev1.Pod) string {
	for _, v := range p.Spec.Containers[0].Env {
		if v.Name == "MODEL_PATH" {
			return v.Value
		}
	}
	return ""
}

// checkWeights checks that a Pod or PodGroup is created only after its weights are available, and that a new Pod gets
// the same weights path as the other Pods of its role template.
func (sim *simulation) checkWeights(o action.Object) {
	t, _ := sim.template(o.GetLabels()[names.LabelRevision])
	if !sim.volume.has(t.Weights) {
		sim.violate("weights missing: %s %s is created before %s is downloaded", kindOf(o), o.GetName(), t.Weights.Model)
	}
	pod, isPod := o.(*corev1.Pod)
	if !isPod || t.Weights == nil {
		return
	}
	sim.checkWeightsLocation(pod, t.Weights)
	path := modelPath(pod)
	if !slices.Contains(sim.volume.folders, string(locationOf(t.Weights))+":"+strings.TrimPrefix(path, weightsmount.ClaimPath+"/")) {
		sim.violate("wrong path: Pod %s gets %q, and the volume has %v", pod.Name, path, sim.volume.folders)
	}
	for _, other := range sim.ownedPods() {
		if originalLabel(other, names.LabelRoleTemplateHash) == pod.Labels[names.LabelRoleTemplateHash] && modelPath(other) != path {
			sim.violate("two commits: Pod %s gets %s, and Pod %s has %s", pod.Name, path, other.Name, modelPath(other))
		}
	}
}

// checkWeightsGate checks that a plan does not advance a rollout whose weights are not available yet.
func (sim *simulation) checkWeightsGate(p *pass) {
	sim.checkCommitRelease(p)
	ms, planned := p.snapshot.ModelServing, &p.plan.Status
	if sim.volume.has(ms.Spec.Weights) || planned.ObservedGeneration != ms.Generation {
		return
	}
	for _, g := range planned.Groups {
		if g.Replacement != nil && g.Replacement.Revision == planned.UpdateRevision {
			sim.violate("gate passed: %s is replaced or updated in place before the weights are there", g.Name)
		}
	}
	if planned.SurgeReplicas > ms.Status.SurgeReplicas {
		sim.violate("gate passed: the surge grows before the weights are there")
	}
}

// TestSimulationWithWeights extends TestSimulation with a user who adds, changes and removes weights, and with
// downloads that are slow or fail.
func TestSimulationWithWeights(t *testing.T) { runGenerator(t) }

func runWithWeights(g *generator) ([]string, error) {
	header, next, length := g.cluster()
	return runSteps(header, withWeights(g.seed, next), length)
}

func withWeights(seed uint64, next func(*simulation) string) func(*simulation) string {
	steps := []string{"set weights x", "set weights y", "set weights z", "set weights none", "download", "download", "download-fails"}
	random := rand.New(rand.NewPCG(seed, 52))
	return func(sim *simulation) string {
		if random.IntN(10) > 0 {
			return next(sim)
		}
		return steps[random.IntN(len(steps))]
	}
}

// TestWeights runs each script under both rollout types. Each script begins with three groups that serve the weights x.
func TestWeights(t *testing.T) {
	const firstCommit = "0000000000000000000000000000000000000001"
	for name, script := range map[string]string{
		"one download for scaling, recovery and a new image": `set replicas 4; fail m-0-a-0-0; run; set replicas 0; run; set replicas 3
			set image a 2; run; expect ready 6 ` + firstCommit + `; expect jobs 1`,
		"a long download is no stall": `set weights y; run-now; tick 5h; round; expect condition 1 Ready WeightsPending
			expect condition 1 UpdateInProgress WeightsPending; expect ready 6 org--x
			download; round; round; expect condition 1 UpdateInProgress RollingUpdate; run; expect ready 6 org--y; expect events 0 RolloutStalled`,
		"a failed download costs nothing": `set weights y; run-now; download-fails; run-now; expect ready 6 org--x; expect jobs 2
			expect condition 1 Ready WeightsFailed; expect condition 1 Available AllGroupsAvailable
			set replicas 4; round; expect condition 1 Ready WeightsFailed`,
		"scaling and recovery go on": `set history 0; set weights y; run-now; set replicas 4; fail m-0-a-0-0; rounds 6; expect ready 8 org--x
			set roleReplicas b 2; rounds 6; expect ready 12 org--x`,
		"up from zero":      `set history 0; set replicas 0; run; set weights y; run-now; set replicas 2; run-now; expect ready 4 org--x`,
		"no surge":          `set maxSurge 1; set roleMaxSurge a 1; set weights y; run-now; expect pods 6`,
		"nothing in place":  `set method InPlace; set image a 2; set weights y; run-now; expect pods 0 llm:2; download; run; expect restarted 0`,
		"coordinated roles": `set coordination 10% a b; set weights y; set replicas 4; run-now; expect ready 8 org--x`,
		"a role is replaced in the same edit": `set role c 1 0; set norole b; set weights y; run-now; set replicas 4; fail m-0-b-0-0; rounds 6
			expect ready 4 -b-; expect pods 0 -c-; expect serving 4; download; run; expect ready 4 -c-; expect pods 0 -b-`,
		"a third revision during a stuck rollout": `set image a broken; run-now; set weights y; set image a 3; set replicas 5; run-now
			expect pods 1 broken; expect serving 4`,
		"a rollback after the branch has moved": `set weights y; run-now; download; run; set weights x; run; expect ready 6 ` + firstCommit,
		"a lost status": `set weights y; run-now; lose-status; set replicas 4; run-now; expect ready 8 ` + firstCommit + `
			set weights x; lose-status; set replicas 5; run-now; expect ready 10 ` + firstCommit,
		"weights are removed and added": `set weights none; run; expect pods 0 org--; set weights y; set replicas 4; run-now
			expect ready 8; expect pods 0 org--; download; run; expect ready 8 org--y`,
		"a pause outlasts the download": `set paused true; set weights y; run-now; download; set replicas 4; run; expect ready 8 org--x`,
		"a stand-in gets the old weights": `set maxSurge 1; set roleMaxSurge a 1; set weights y; run-now; stick m-0-a-0-0; delete m-0-a-0-0; rounds 2
			tick 10m; rounds 8; expect ready 6 org--x`,
		"an engine that hangs is replaced": `set route 30; gateway; run-now; set weights y; run-now; freeze m-0-a-0-0; run
			expect events 1 tokens; expect ready 6 org--x`,
	} {
		for _, rollout := range []string{"group", "role"} {
			t.Run(name+"/"+rollout, func(t *testing.T) {
				checkScript(t, "cluster type="+rollout+` replicas=3 roles=a:1:0,b:1:0 weights=x; run-now
					expect pods 0; expect condition 1 Ready WeightsPending; download; run;`+script)
			})
		}
	}
}

func TestPartitionDoesNotKeepWeightsThatNeverCame(t *testing.T) {
	for _, hold := range []string{"partition=2", "partition=100%", "paused=true"} {
		checkScript(t, "cluster replicas=2 roles=a:1:0 weights=typo "+hold+`; run-now; download-fails; run-now
			set weights x; run-now; download; run; expect ready 2 org--x`)
	}
}

func TestGroupsKeepTheirSizeDuringADownload(t *testing.T) {
	checkScript(t, "cluster replicas=2 roles=a:3:0; run; set weights x; set roleReplicas a 1; set replicas 3; run-now; expect ready 9")
}

func TestDrainSurgesWithTheOldWeights(t *testing.T) {
	checkScript(t, `cluster replicas=3 maxSurge=1 roles=a:1:0 weights=x; run-now; download; run; set weights y; run-now
		drain node-0 groups; run-now; expect ready 4 org--x; drain node-0 groups; run-now; expect ready 3 org--x`)
}

// checkScript replays a script whose steps are separated by semicolons or newlines, and fails the test on a violation.
func checkScript(t *testing.T, text string) {
	t.Helper()
	script := parseScript(strings.ReplaceAll(text, ";", "\n"))
	if err := replay(script); err != nil {
		t.Errorf("%v\nthe run:\n%s", err, replayLog(script))
	}
}
