package controllers_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// entry is a write, before it is sent or after the API server has done it.
type entry struct {
	method string
	path   string
	object runtime.Object
	done   bool
}

// writeLog records the writes of a manager in order, with their objects.
type writeLog struct {
	codecs  serializer.CodecFactory
	mu      sync.Mutex
	entries []entry
}

// recordWrites returns a log of the writes of the manager. Call it before the manager starts.
func (env *testEnv) recordWrites() *writeLog {
	d := &writeLog{codecs: serializer.NewCodecFactory(env.server.Environment.Scheme)}
	env.config = rest.CopyConfig(env.server.Config)
	env.config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(req *http.Request) (*http.Response, error) {
			if req.Method == http.MethodGet {
				return next.RoundTrip(req)
			}
			e, err := d.read(req)
			if err != nil {
				return nil, err
			}
			d.add(e)
			resp, err := next.RoundTrip(req)
			if err == nil && resp.StatusCode < http.StatusMultipleChoices {
				e.done = true
				d.add(e)
			}
			return resp, err
		})
	})
	return d
}

func (l *writeLog) read(req *http.Request) (entry, error) {
	e := entry{method: req.Method, path: req.URL.Path}
	if req.Method == http.MethodDelete || req.Body == nil {
		return e, nil
	}
	body, err := io.ReadAll(req.Body)
	if err != nil {
		return e, err
	}
	req.Body = io.NopCloser(bytes.NewReader(body))
	if e.object, _, err = l.codecs.UniversalDeserializer().Decode(body, nil, nil); err != nil {
		return e, fmt.Errorf("decode the object of %s %s: %w", req.Method, req.URL.Path, err)
	}
	return e, nil
}

func (l *writeLog) add(e entry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.entries = append(l.entries, e)
}

func (l *writeLog) all() []entry {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.entries)
}

// recordsRemoval reports whether a status records the removal of a Pod.
func recordsRemoval(status *workloadv1alpha1.ModelServingStatus, pod *corev1.Pod) bool {
	return slices.ContainsFunc(status.Removals, func(r workloadv1alpha1.RemovalStatus) bool {
		return r.Group == pod.Labels[names.LabelGroup] && !pod.CreationTimestamp.After(r.CreatedUntil.Time) &&
			(r.RoleID == "" || r.RoleID == pod.Labels[names.LabelRoleID]) && (r.Pod == "" || r.Pod == pod.Name)
	})
}

// If the manager stops after its first deletion, the next manager must find the reason in the status.
// Otherwise it would treat the deletion as a failure.
func TestStatusRecordsRemovalBeforeFirstDeletion(t *testing.T) {
	t.Parallel()
	byRole := func() *gangwaytesting.ModelServingWrapper {
		return twoRoles(2).Rollout(workloadv1alpha1.RoleRollingUpdate)
	}
	for name, tc := range map[string]struct {
		ms *gangwaytesting.ModelServingWrapper
		// act causes removals; deleted are the name prefixes of the Pods to delete.
		act     func(*testEnv, *workloadv1alpha1.ModelServing)
		deleted []string
		// recovery is the recovery that the status must record too.
		recovery *workloadv1alpha1.RecoveryStatus
	}{
		"rollout of groups": {
			ms:      twoRoles(2),
			act:     func(env *testEnv, ms *workloadv1alpha1.ModelServing) { env.change(ms, setImage(imageNew)) },
			deleted: []string{"ms-0-", "ms-1-"},
		},
		"rollout of a role": {
			ms:      byRole(),
			act:     func(env *testEnv, ms *workloadv1alpha1.ModelServing) { env.change(ms, setImage(imageNew, "prefill")) },
			deleted: []string{"ms-0-prefill-", "ms-1-prefill-"},
		},
		"recovery of a role replica": {
			ms:       twoRoles(2),
			act:      func(env *testEnv, _ *workloadv1alpha1.ModelServing) { env.kubelet.Crash("ms-0-prefill-0-1") },
			deleted:  []string{"ms-0-prefill-"},
			recovery: &workloadv1alpha1.RecoveryStatus{Group: "ms-0", RoleID: "prefill-0", Count: 1},
		},
		"recovery of a group": {
			ms:       twoRoles(2).RecoveryPolicy(workloadv1alpha1.RecoverServingGroup),
			act:      func(env *testEnv, _ *workloadv1alpha1.ModelServing) { env.kubelet.Crash("ms-0-prefill-0-1") },
			deleted:  []string{"ms-0-"},
			recovery: &workloadv1alpha1.RecoveryStatus{Group: "ms-0", Count: 1},
		},
		"replacement of a Pod": {
			ms:       twoRoles(2).RecoveryPolicy(workloadv1alpha1.RecoverNone),
			act:      func(env *testEnv, _ *workloadv1alpha1.ModelServing) { env.kubelet.Fail("ms-0-prefill-0-1") },
			deleted:  []string{"ms-0-prefill-0-1"},
			recovery: &workloadv1alpha1.RecoveryStatus{Group: "ms-0", RoleID: "prefill-0", Count: 1},
		},
		"scale down": {
			ms: twoRoles(2),
			act: func(env *testEnv, ms *workloadv1alpha1.ModelServing) {
				env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](1) })
			},
			deleted: []string{"ms-1-"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := newTestEnvOn(t, shared)
			d := env.recordWrites()
			env.start()
			ms := tc.ms.Obj()
			env.create(ms)
			env.waitForAvailable(ms, 2)
			before, start := env.pods(ms), len(d.all())
			tc.act(env, ms)
			want := map[string]bool{}
			for pod := range before {
				if slices.ContainsFunc(tc.deleted, func(prefix string) bool { return strings.HasPrefix(pod, prefix) }) {
					want[pod] = true
				}
			}
			gangwaytesting.Eventually(env, "deletion of the Pods", func(context.Context) error {
				for name, pod := range env.allPods(ms) {
					if want[name] && pod.UID == before[name].UID {
						return fmt.Errorf("%s still exists", name)
					}
				}
				return nil
			})

			written, deleted := &workloadv1alpha1.ModelServingStatus{}, map[string]bool{}
			recovered := false
			for _, e := range d.all()[start:] {
				if observed, ok := e.object.(*workloadv1alpha1.ModelServing); ok && e.done {
					written = &observed.Status
					recovered = recovered || tc.recovery != nil && slices.ContainsFunc(written.Recoveries, func(r workloadv1alpha1.RecoveryStatus) bool {
						return r.Group == tc.recovery.Group && r.RoleID == tc.recovery.RoleID && r.Count == tc.recovery.Count
					})
				}
				pod := before[path.Base(e.path)]
				if e.method != http.MethodDelete || !strings.Contains(e.path, "/pods/") || pod == nil || e.done {
					continue
				}
				deleted[pod.Name] = true
				if !recordsRemoval(written, pod) {
					t.Errorf("Pod %s was deleted while the status recorded the removals %+v", pod.Name, written.Removals)
				}
				if recovered == (tc.recovery == nil) {
					t.Errorf("Pod %s was deleted while the status recorded the recoveries %+v", pod.Name, written.Recoveries)
				}
			}
			if diff := cmp.Diff(want, deleted); diff != "" {
				t.Errorf("deleted Pods (-want +got):\n%s", diff)
			}
		})
	}
}

// While the API server rejects status updates, the manager must not delete Pods, because it could not
// record the reason, and must not emit Events about changes that did not happen.
func TestNoDeletionAndNoEventWithoutStatusUpdate(t *testing.T) {
	t.Parallel()
	env := newTestEnvOn(t, shared)
	d := env.recordWrites()
	env.start()
	ms := twoRoles(2).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 2)
	before := env.pods(ms)
	allowStatus := env.rejectStatus(ms)
	start := len(d.all())

	env.change(ms, setImage(imageNew))
	env.kubelet.Crash("ms-0-prefill-0-1")
	tries := func() (n int) {
		for _, e := range d.all()[start:] {
			if _, ok := e.object.(*workloadv1alpha1.ModelServing); ok {
				n++
			}
		}
		return n
	}
	gangwaytesting.Eventually(env, "three attempts to update the status", func(context.Context) error {
		if n := tries(); n < 3 {
			return fmt.Errorf("%d attempts", n)
		}
		return nil
	})
	env.expectSamePods(ms, before)
	for _, e := range d.all()[start:] {
		if e.method == http.MethodDelete {
			t.Errorf("%s %s", e.method, e.path)
		}
		// Events of the creation may arrive late.
		if event, ok := e.object.(*eventsv1.Event); ok && event.Reason != workloadv1alpha1.EventRoleCreating && event.Reason != workloadv1alpha1.EventRoleRunning {
			t.Errorf("Event %s: %s", event.Reason, event.Note)
		}
	}

	allowStatus()
	env.waitForAvailable(ms, 2)
	env.waitForEvent(ms, workloadv1alpha1.EventRolloutCompleted)
}

// rejectStatus makes the API server reject status updates of ModelServings until allow is called.
func (env *testEnv) rejectStatus(ms *workloadv1alpha1.ModelServing) (allow func()) {
	env.Helper()
	allow = env.server.RejectUpdates(env, env.ns, "modelservings/status", "false", "rejected by the test")
	gangwaytesting.Eventually(env, "rejection of status updates", func(context.Context) error {
		env.get(ms)
		if err := env.client.Status().Update(context.Background(), ms.DeepCopy(), client.DryRunAll); err == nil {
			return fmt.Errorf("the update succeeded")
		}
		return nil
	})
	return allow
}

// When a Pod starts, its PodGroup and the DNS name of its entry Pod exist.
func TestPodGroupAndServicesAreCreatedBeforePodsOfEachGroup(t *testing.T) {
	t.Parallel()
	env := newTestEnvOn(t, shared)
	d := env.recordWrites()
	env.start()
	ms := gangwaytesting.MakeModelServing("ms").Replicas(4).
		Role(gangwaytesting.MakeRole("prefill").Replicas(2).Workers(1).Obj()).
		Role(gangwaytesting.MakeRole("decode").Obj()).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 4)

	exists, pods := map[string]bool{}, 0
	for _, e := range d.all() {
		obj, ok := e.object.(client.Object)
		if !ok || e.method != http.MethodPost {
			continue
		}
		kind := path.Base(e.path)
		if e.done {
			exists[kind+"/"+obj.GetName()] = true
			continue
		}
		pod, ok := obj.(*corev1.Pod)
		if !ok {
			continue
		}
		pods++
		group, id := pod.Labels[names.LabelGroup], pod.Labels[names.LabelRoleID]
		needs := []string{"podgroups/" + group}
		if pod.Labels[names.LabelRole] == "prefill" {
			needs = append(needs, "services/"+names.EntryService(group, id))
		}
		for _, need := range needs {
			if !exists[need] {
				t.Errorf("Pod %s was created before %s", pod.Name, need)
			}
		}
	}
	if pods != 20 {
		t.Errorf("%d Pods were created, want 20", pods)
	}
}
