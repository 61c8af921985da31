package plan_test

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/pod/nodestate"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan/action"
)

// step carries out one line of a script. A script is a header line followed by one step per line. Steps are
// deterministic, so a script always gives the same run. A step that does not apply, for example because its Pod does
// not exist, generally does nothing, so that steps can be removed from a script.
//
// The header describes the cluster and the ModelServing. Each role is NAME:REPLICAS:WORKERS.
//
//	cluster volcano=new type=group replicas=3 recovery=RoleRecreate grace=0 maxUnavailable=1 roles=prefill:2:1,decode:1:0
//
// # The manager and the clock
//
//	pass                        the manager starts a pass, unless one is running
//	do N [transient|quota|lost] apply the N-th of the writes that may run next; "lost" succeeds without a response
//	crash                       the manager restarts
//	sync KIND [N]               a cache receives N events, or all pending events
//	tick DURATION               advance the clock
//	round                       the caches receive all events, and the manager finishes a pass
//	kubelets                    each Pod advances by one stage of its lifecycle
//	rounds N                    "round" and "kubelets", N times; use this under a quota, where "run" does not end
//	run                         run until nothing changes, without repairing failures
//	run-now                     like "run", but without waiting for timers
//	repair                      like "run", but repair failures; quotas stay as they are
//	converge                    repair all failures, run until nothing changes, and check the result
//
// # Pods
//
//	start|ready|unready|restart|fail|crashloop|hang|unhang|terminated|delete POD  see changePod
//	sicken POD                  the Pod is not Ready until it is healed
//	overload                    "sicken" all Pods that are Ready
//	heal                        the sick Pods can become Ready again
//	evict POD                   ask the webhook to admit an eviction; a later "delete" carries it out
//	cost POD N                  set the Pod's deletion cost
//
// # The cluster
//
//	quota N                     limit the number of Pods; 0 means no limit
//	gpus N                      limit the number of scheduled Pods; 0 means no limit
//	delete-node|disconnect|connect NODE  the node is deleted, becomes unreachable, or is restored
//	volcano old|new             install Volcano without or with support for subgroups
//	collect                     the garbage collector deletes the objects of a deleted ModelServing
//	drain, uncordon, stick, end: see replacementStep
//	notice, shut-down, cordon, place, evicted, tolerate: see nodeDisruptionStep
//	kueue ...                   see kueueStep
//
// # Changes by another client
//
//	label POD KEY VALUE         change one of Gangway's labels; the value "-" deletes it
//	annotate POD KEY VALUE      change an annotation
//	queue GROUP NAME            change a PodGroup's queue
//	revision remove|replace|disown|terminate|unlabel [HASH]  damage a ControllerRevision, by default the update revision
//	remove podgroup|service NAME  delete an object
//	occupy POD, free POD        create or delete a foreign Pod with a name that Gangway uses
//	lose-status                 empty the ModelServing's status
//	recreate                    delete the ModelServing and create it again
//
// # Edits of the spec
//
//	set image ROLE TAG, set replicas N, set roleReplicas ROLE N, set workers ROLE N, set minimum ROLE N,
//	set partition|maxUnavailable|maxSurge V, set rolePartition|roleMaxUnavailable ROLE V,
//	set paused BOOL, set recovery POLICY, set grace S, set role NAME REPLICAS WORKERS, set norole NAME,
//	set route DRAINSECONDS, set prefill ROLE, set method InPlace|Recreate, set updateDeadline S, set roleMaxSurge ROLE V,
//	set coordination MAXSKEW [ROLE DEPENDENCY], set plugin NAME, set minReady S,
//	set weights NAME|NAME@pod|NAME@node|none
//	set model|name|port VALUE   change the engine's command line in all roles; "name" also changes gatewayRef.models
//	set hold VALUE              set gatewayRef.holdRolloutOn
//
// # Downloads of weights
//
//	download, download-fails    the running download Jobs succeed or fail
//	slow-fetch                  downloads in init containers last until "fetch" or "fetch-fails"
//	fetch, fetch-fails          the downloads in init containers succeed or fail
//
// # The Gateway
//
//	listen CONTROLLER           add a Gateway with this controller name
//	turn awake|withhold|release|sleep  the model has yieldSeconds, and the control plane reports this model swapping state
//	gateway                     Gangway's own Gateway starts to report; the steps below need it
//	streams DURATION            the Pods that receive requests get a request that lasts this long
//	report, silence             the control plane sends a report, or stops reporting until the next "report"
//	freeze POD                  the Pod's engine hangs, and the proxy Pods report that
//	contradict                  the control plane reports that the revision under analysis fails requests
//	suspect POD                 the control plane reports that only this Pod of that revision fails requests
//
// # Checks
//
//	expect ...                  check a count of groups, Pods, Jobs or Events, or the status; see simulation.expect
//	check-proofs                the model has served, and from now on has capacity, replicas and no partition; see checkProof
//	check-withheld              "run", and then compare the withheld replicas with what the control plane relies on
func (sim *simulation) step(line string) {
	f := strings.Fields(line)
	switch f[0] {
	case "pass":
		sim.manager.startPass()
	case "do":
		fault := ""
		if len(f) > 2 {
			fault = f[2]
		}
		if sim.manager.pass != nil {
			sim.manager.doWrite(number(f[1]), fault)
		}
	case "converge":
		sim.converge()
	case "repair":
		sim.run(sim.repair, func() {})
	case "run":
		sim.run(func() {}, func() {})
	case "run-now":
		sim.clockStopped = true
		sim.run(func() {}, func() {})
		sim.clockStopped = false
	case "round":
		sim.syncCaches()
		sim.finishPass()
	case "rounds":
		for range number(f[1]) {
			sim.step("round")
			sim.step("kubelets")
		}
	case "kubelets":
		sim.runKubelets()
	case "overload":
		for _, p := range sim.ownedPods() {
			if isReady(p) {
				sim.step("sicken " + p.Name)
			}
		}
	case "download", "download-fails":
		sim.endDownloads(f[0] == "download")
	case "slow-fetch":
		sim.disks.areSlow = true
	case "fetch", "fetch-fails":
		sim.endFetches(f[0] == "fetch")
	case "lose-status":
		updateObject(sim, sim.modelServing(), func(ms *workloadv1alpha1.ModelServing) { ms.Status = workloadv1alpha1.ModelServingStatus{} })
	case "kueue":
		sim.kueueStep(f[1:])
	case "listen":
		sim.listen(f[1])
	case "turn":
		sim.swapState = f[1]
		sim.manager.trigger()
	case "check-withheld":
		sim.run(sim.collectGarbage, sim.checkWithheld)
	case "heal":
		clear(sim.sickPods)
	case "check-proofs":
		sim.checksProofs = len(sim.versionHistory.proven) > 0
	case "gpus":
		sim.gpus = number(f[1])
	case "expect":
		sim.expect(f[1:])
	case "crash":
		sim.manager = newManager(sim)
	case "sync":
		s := sim.stores[kind(f[1])]
		n := s.pending()
		if len(f) > 2 {
			n = number(f[2])
		}
		if s.sync(n) {
			sim.manager.trigger()
		}
	case "tick":
		d, err := time.ParseDuration(f[1])
		if err != nil {
			panic(err)
		}
		sim.now = sim.now.Add(d)
		sim.reportRequests()
	case "quota":
		sim.quota = number(f[1])
		sim.manager.trigger() // The real manager retries with a backoff.
	case "remove":
		sim.removeObject(f[1], f[2])
	case "queue":
		if pg, ok := sim.stores[podGroups].objects[f[1]].(*schedulingv1beta1.PodGroup); ok {
			updateObject(sim, pg, func(pg *schedulingv1beta1.PodGroup) { pg.Spec.Queue = f[2] })
		}
	case "revision":
		sim.damageRevision(f[1], strings.Join(f[2:], ""))
	case "delete-node", "disconnect", "connect":
		sim.changeNode(f[0], f[1])
	case "volcano":
		sim.gang = support(f[1])
		sim.manager.trigger()
	case "recreate":
		sim.recreateModelServing()
	case "collect":
		sim.collectGarbage()
	case "set":
		sim.repairRevisions("")
		if f[1] == "recovery" {
			clear(sim.failures.toReplace)
		}
		if f[1] == "replicas" {
			for _, a := range sim.groups {
				a.mayBeRemoved = a.mayBeRemoved || number(f[2]) < int(*sim.modelServing().Spec.Replicas)
			}
		}
		updateObject(sim, sim.modelServing(), func(ms *workloadv1alpha1.ModelServing) {
			gangwaytesting.ChangeSpec(ms, f[1:]...)
			ms.Generation++
			sim.recordLimitChanges(sim.modelServing(), ms)
		})
	default:
		if !sim.replacementStep(f) && !sim.nodeDisruptionStep(f) && !sim.gatewayStep(f) {
			sim.podStep(f)
		}
	}
	if f[0] != "do" && f[0] != "pass" {
		sim.updateRecords(cause(f[0]))
	}
}

// cause returns who is responsible if a step with this verb makes a group unavailable: "user" or "fault".
func cause(verb string) string {
	switch verb {
	case "set", "recreate":
		return "user"
	}
	return "fault"
}

func (sim *simulation) changeNode(verb, name string) {
	n := sim.nodes[name]
	switch {
	case verb == "delete-node":
		delete(sim.nodes, name)
	case verb == "connect" && (n == nil || len(n.Spec.Taints) > 0):
		sim.nodes[name] = &corev1.Node{Name: name}
	case verb == "disconnect" && n != nil && !nodestate.IsUnreachable(n):
		c := n.DeepCopy()
		c.Spec.Taints = append(c.Spec.Taints, corev1.Taint{Key: corev1.TaintNodeUnreachable, Effect: corev1.TaintEffectNoExecute, TimeAdded: new(sim.timestamp())})
		c.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionUnknown, LastTransitionTime: sim.timestamp()}}
		sim.nodes[name] = c
		for _, p := range sim.ownedPods() {
			if p.Spec.NodeName == name && isReady(p) {
				sim.changePod("unready", p)
			}
		}
	}
	sim.manager.trigger()
}

func (sim *simulation) removeObject(what, name string) {
	k := map[string]kind{"podgroup": podGroups, "service": services}[what]
	if o := sim.stores[k].objects[name]; o != nil {
		sim.stores[k].remove(name)
	}
}

// recreateModelServing replaces the ModelServing with a new object that has the same name and spec. The old
// ModelServing's objects remain until collectGarbage runs.
func (sim *simulation) recreateModelServing() {
	old := sim.modelServing()
	fresh := old.DeepCopy()
	fresh.Status = workloadv1alpha1.ModelServingStatus{}
	fresh.Generation = 1
	sim.stores[modelServings].remove(modelServingName)
	sim.createObject(fresh)
	sim.groups = map[int]*groupRecord{}
	sim.failures = newFailures()
	clear(sim.versionHistory.broken)
	clear(sim.limitsChangedIn)
	sim.templates = map[string]decodedRevision{}
}

// collectGarbage deletes the objects whose ModelServing no longer exists.
func (sim *simulation) collectGarbage() {
	uid := sim.modelServing().UID
	for _, k := range []kind{pods, services, podGroups, revisions, jobs} {
		var orphans []action.Object
		for _, name := range slices.Sorted(maps.Keys(sim.stores[k].objects)) {
			o := sim.stores[k].objects[name]
			if metav1.GetControllerOfNoCopy(o) != nil && !controlledBy(o, uid) {
				orphans = append(orphans, o)
			}
		}
		for _, o := range orphans {
			sim.delete(k, o, true)
		}
	}
}

func support(version string) schedulers.Set {
	return gangtest.WithVolcano(volcano.Support{PodGroups: version != "none", SubGroups: version == "new"})
}

func number(s string) int {
	n, err := strconv.Atoi(s)
	if err != nil {
		panic(err)
	}
	return n
}
