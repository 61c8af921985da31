// Package wasmfetch fetches and checks the modules of WasmPlugins, in the background of the translation.
package wasmfetch

import (
	"cmp"
	"context"
	"net/http"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/log"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

const (
	// Load waits this long for new plugins, because routes are closed while theirs is pending. At the start, data planes
	// still have their configuration.
	patience, firstPatience = 500 * time.Millisecond, 15 * time.Second

	firstRetry, maxRetry = time.Second, time.Minute

	// A namespace whose servers are slow leaves fetches to the others.
	maxFetches, maxFetchesOfNamespace = 4, 2
)

// Request is a WasmPlugin with what it depends on.
type Request struct {
	*gangwayv1alpha1.WasmPlugin
	// ConfigMap is nil if it has none, or if that does not exist.
	ConfigMap *corev1.ConfigMap
	// Private are the ranges of private addresses that its URL may have.
	Private []netip.Prefix
	// Proxy is the way to its URL.
	Proxy egress.Proxy
}

func (r Request) same(other Request) bool {
	return r.UID == other.UID && r.Generation == other.Generation && r.ConfigMap == other.ConfigMap &&
		slices.Equal(r.Private, other.Private) && r.Proxy.Equal(other.Proxy)
}

// wasAccepted reports whether a control plane has given this spec to data planes.
func (r Request) wasAccepted() bool {
	return slices.ContainsFunc(r.Status.Ancestors, func(a gatewayv1.PolicyAncestorStatus) bool {
		c := meta.FindStatusCondition(a.Conditions, string(gatewayv1.PolicyConditionAccepted))
		return c != nil && c.Status == metav1.ConditionTrue && c.ObservedGeneration == r.Generation
	})
}

func (r Request) name() types.NamespacedName {
	return types.NamespacedName{Namespace: r.Namespace, Name: r.Name}
}

// Loader keeps the modules of the current plugins, as far as they have room. Of the others it keeps only the size.
type Loader struct {
	changed   func()
	transport func(Request) http.RoundTripper
	cluster   atomic.Pointer[[]netip.Prefix]
	// Both take much memory.
	fetches, checks *jobLimiter
	// progress wakes a Load that waits for results.
	progress signal

	// mu guards jobs and their results.
	mu sync.Mutex
	// jobs are sorted by the age of their plugins. It is nil before the first Load.
	jobs []*job
}

// job loads one version of a plugin.
type job struct {
	Request
	// inherited says that data planes have the module from an earlier control plane. They keep it while its server is down.
	inherited bool
	cancel    context.CancelFunc
	// gotRoom asks for a module that was dropped to be loaded again.
	gotRoom signal

	result *policies.Plugin
	// size is that of the module, also after it was dropped for lack of room.
	size      int
	lacksRoom bool
}

// signal holds at most one notice, so its sender never waits.
type signal chan struct{}

func (s signal) send() {
	select {
	case s <- struct{}{}:
	default:
	}
}

func (s signal) clear() {
	select {
	case <-s:
	default:
	}
}

// NewLoader returns a Loader that calls changed when Load has another result.
func NewLoader(changed func()) *Loader {
	l := &Loader{changed: changed, fetches: newJobLimiter(maxFetches, maxFetchesOfNamespace), checks: newJobLimiter(1, 1), progress: make(signal, 1)}
	l.transport = l.guardedTransport
	l.SetClusterRanges(nil)
	return l
}

// SetClusterRanges names the addresses that later fetches treat as private.
func (l *Loader) SetClusterRanges(ranges []netip.Prefix) { l.cluster.Store(&ranges) }

// Load returns what is known of these plugins, and forgets all others. The work goes on until ctx is done.
func (l *Loader) Load(ctx context.Context, requests []Request) map[types.NamespacedName]*policies.Plugin {
	slices.SortFunc(requests, func(a, b Request) int {
		return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.UID, b.UID))
	})
	started, wait := l.update(ctx, requests)
	waiting, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	for waiting.Err() == nil && l.anyIsPending(started) {
		select {
		case <-l.progress:
		case <-waiting.Done():
		}
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	results := make(map[types.NamespacedName]*policies.Plugin, len(l.jobs))
	for _, j := range l.jobs {
		results[j.name()] = j.result
	}
	return results
}

// update gives each request a job. It returns the new jobs, and how long to wait for them.
func (l *Loader) update(ctx context.Context, requests []Request) (started []*job, wait time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	wait = patience
	if l.jobs == nil {
		wait = firstPatience
	}
	outdated := make(map[types.NamespacedName]*job, len(l.jobs))
	for _, j := range l.jobs {
		outdated[j.name()] = j
	}
	jobs := make([]*job, 0, len(requests))
	for _, r := range requests {
		j := outdated[r.name()]
		if j != nil && j.same(r) {
			delete(outdated, r.name())
		} else {
			j = l.start(ctx, r, j)
			started = append(started, j)
		}
		jobs = append(jobs, j)
	}
	for _, j := range outdated {
		j.cancel()
	}
	l.jobs = jobs
	l.divideRoom()
	return started, wait
}

func (l *Loader) anyIsPending(jobs []*job) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.ContainsFunc(jobs, func(j *job) bool { return j.result.Reason == policies.ReasonPending })
}

// start leaves the last version in force until the new one is checked. last can be nil.
func (l *Loader) start(ctx context.Context, r Request, last *job) *job {
	j := &job{Request: r, inherited: l.jobs == nil && r.wasAccepted(), gotRoom: make(signal, 1)}
	j.result = j.pending()
	var known []byte
	if last != nil && last.UID == r.UID && last.result.Module != nil {
		before := last.result
		j.result.Settings, j.result.Module, j.result.Kept = before.Settings, before.Module, true
		j.size = len(before.Module)
		if r.Spec.Wasm.URL != "" && r.Spec.Wasm.SHA256 == before.Settings.SHA256 {
			known = before.Module
		}
	}
	ctx, j.cancel = context.WithCancel(ctx)
	go l.run(ctx, j, known)
	return j
}

func (j *job) pending() *policies.Plugin {
	return &policies.Plugin{
		Settings: settingsOf(j.WasmPlugin), Kept: j.inherited,
		Reason: policies.ReasonPending, Message: "spec.wasm: the module is being fetched and checked",
	}
}

func (l *Loader) run(ctx context.Context, j *job, known []byte) {
	for delay := firstRetry; ; delay = min(2*delay, maxRetry) {
		result := l.load(ctx, j.Request, known)
		known = nil // Only the job may hold the module, so that dropping it frees its memory.
		if ctx.Err() != nil {
			return
		}
		var retry <-chan time.Time
		if j.Spec.Wasm.URL != "" && (result.Reason == policies.ReasonModuleNotFound || result.Reason == policies.ReasonChecksumMismatch) {
			retry, result.Kept = time.After(delay), j.inherited
		}
		if l.record(j, result) {
			if retry != nil {
				log.FromContext(ctx).Info("Cannot fetch the module of a WasmPlugin", "plugin", j.name(), "reason", result.Message)
			}
			l.progress.send()
			l.changed()
		}
		select {
		case <-retry:
		case <-j.gotRoom:
		case <-ctx.Done():
			return
		}
	}
}

// record stores the result of an attempt, and reports whether it is news. It divides the room at once: the next Load can be
// many modules later.
func (l *Loader) record(j *job, result *policies.Plugin) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	j.gotRoom.clear()
	if result.Reason == j.result.Reason && result.Message == j.result.Message {
		return false
	}
	j.result, j.size, j.lacksRoom = result, len(result.Module), false
	l.divideRoom()
	return true
}

// divideRoom drops the modules that have no room, and has those loaded again that have got some. The caller holds mu.
func (l *Loader) divideRoom() {
	claims := make([]memoryRequest, len(l.jobs))
	for i, j := range l.jobs {
		claims[i] = memoryRequest{j.Namespace, j.size}
	}
	for i, granted := range grant(claims) {
		j := l.jobs[i]
		switch {
		case !granted && !j.lacksRoom:
			j.result = &policies.Plugin{Reason: policies.ReasonInvalidModule, Message: claims[i].refusal()}
		case granted && j.lacksRoom:
			j.result = j.pending()
			j.gotRoom.send()
		}
		j.lacksRoom = !granted
	}
}
