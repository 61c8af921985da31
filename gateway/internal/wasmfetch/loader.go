// Package wasmfetch fetches and validates the modules of WasmPlugins. It works in the background, so that a slow
// download does not block the translation.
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
	// Load waits up to loadWait for new plugins, because a route rejects requests while its plugin is pending. The
	// first Load can afford to wait longer, up to firstLoadWait, because the proxy Pods still have their previous
	// configuration while the control plane starts.
	loadWait, firstLoadWait = 500 * time.Millisecond, 15 * time.Second

	firstRetry, maxRetry = time.Second, time.Minute

	// The limit per namespace ensures that a namespace with slow servers leaves download slots for other namespaces.
	maxFetches, maxFetchesOfNamespace = 4, 2
)

// Request is a WasmPlugin together with everything that loading its module depends on.
type Request struct {
	*gangwayv1alpha1.WasmPlugin
	// ConfigMap is the ConfigMap that contains the module. It is nil if the plugin does not refer to a ConfigMap, or if
	// the ConfigMap does not exist.
	ConfigMap *corev1.ConfigMap
	// Private lists the private address ranges that the module's URL is allowed to resolve to.
	Private []netip.Prefix
	// Proxy is the HTTP proxy configuration for downloading the module.
	Proxy egress.Proxy
}

func (r Request) same(other Request) bool {
	return r.UID == other.UID && r.Generation == other.Generation && r.ConfigMap == other.ConfigMap &&
		slices.Equal(r.Private, other.Private) && r.Proxy.Equal(other.Proxy)
}

// wasAccepted reports whether the plugin's status shows that a control plane has already sent this generation of the
// spec to proxy Pods.
func (r Request) wasAccepted() bool {
	return slices.ContainsFunc(r.Status.Ancestors, func(a gatewayv1.PolicyAncestorStatus) bool {
		c := meta.FindStatusCondition(a.Conditions, string(gatewayv1.PolicyConditionAccepted))
		return c != nil && c.Status == metav1.ConditionTrue && c.ObservedGeneration == r.Generation
	})
}

func (r Request) name() types.NamespacedName {
	return types.NamespacedName{Namespace: r.Namespace, Name: r.Name}
}

// Loader loads the modules of the current plugins, and keeps as many of them as fit into its memory budget. For the
// other modules, it keeps only the size.
type Loader struct {
	changed   func()
	transport func(Request) http.RoundTripper
	cluster   atomic.Pointer[[]netip.Prefix]
	// The fetches and checks fields limit the concurrent downloads and validations, because both use a lot of memory.
	fetches, checks *jobLimiter
	// progress notifies a Load call that is waiting for results.
	progress signal

	// mu guards jobs and their results.
	mu sync.Mutex
	// jobs has one job per plugin, with the oldest plugin first. It is nil before the first Load.
	jobs []*job
}

// job loads one version of a plugin.
type job struct {
	Request
	// inherited is true if the proxy Pods already have the module from an earlier control plane. They keep it while the
	// module's server is down.
	inherited bool
	cancel    context.CancelFunc
	// reload signals that a dropped module fits into the memory budget again, and must be loaded again.
	reload signal

	result *policies.Plugin
	// size is the module's size in bytes. It is kept after the module has been dropped for lack of space.
	size          int
	exceedsBudget bool
}

// signal is a channel that buffers at most one notification, so that sending never blocks.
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

// NewLoader returns a Loader that calls changed whenever Load would return a different result.
func NewLoader(changed func()) *Loader {
	l := &Loader{changed: changed, fetches: newJobLimiter(maxFetches, maxFetchesOfNamespace), checks: newJobLimiter(1, 1), progress: make(signal, 1)}
	l.transport = l.guardedTransport
	l.SetClusterRanges(nil)
	return l
}

// SetClusterRanges sets the cluster's address ranges, which later downloads treat as private.
func (l *Loader) SetClusterRanges(ranges []netip.Prefix) { l.cluster.Store(&ranges) }

// Load starts to load the requested plugins, forgets all other plugins, and returns each plugin's current result after
// a short wait. Loading continues in the background until ctx is done.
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

// update makes sure that each request has a job, and cancels outdated jobs. It returns the new jobs, and how long to
// wait for them.
func (l *Loader) update(ctx context.Context, requests []Request) (started []*job, wait time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	wait = loadWait
	if l.jobs == nil {
		wait = firstLoadWait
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
	l.allocateMemory()
	return started, wait
}

func (l *Loader) anyIsPending(jobs []*job) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.ContainsFunc(jobs, func(j *job) bool { return j.result.Reason == policies.ReasonPending })
}

// start starts a job for a request. The plugin's previous version stays in effect until the new version has been
// validated. last is the plugin's previous job, or nil.
func (l *Loader) start(ctx context.Context, r Request, last *job) *job {
	j := &job{Request: r, inherited: l.jobs == nil && r.wasAccepted(), reload: make(signal, 1)}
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
		known = nil // Only the job may keep a reference to the module, so that dropping the module frees its memory.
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
		case <-j.reload:
		case <-ctx.Done():
			return
		}
	}
}

// record stores the result of an attempt, and reports whether the result has changed. It enforces the memory budget
// immediately, because many more modules may be loaded before the next Load.
func (l *Loader) record(j *job, result *policies.Plugin) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	j.reload.clear()
	if result.Reason == j.result.Reason && result.Message == j.result.Message {
		return false
	}
	j.result, j.size, j.exceedsBudget = result, len(result.Module), false
	l.allocateMemory()
	return true
}

// allocateMemory drops the modules that do not fit into the memory budget, and reloads the dropped modules that fit
// again. The caller must hold mu.
func (l *Loader) allocateMemory() {
	requests := make([]memoryRequest, len(l.jobs))
	for i, j := range l.jobs {
		requests[i] = memoryRequest{j.Namespace, j.size}
	}
	for i, granted := range grant(requests) {
		j := l.jobs[i]
		switch {
		case !granted && !j.exceedsBudget:
			j.result = &policies.Plugin{Reason: policies.ReasonInvalidModule, Message: requests[i].rejectionMessage()}
		case granted && j.exceedsBudget:
			j.result = j.pending()
			j.reload.send()
		}
		j.exceedsBudget = !granted
	}
}
