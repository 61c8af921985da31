// Package plugins fetches and checks the modules of WasmPlugins, in the background of the translation.
package plugins

import (
	"cmp"
	"context"
	"net/http"
	"net/netip"
	"slices"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

const (
	// Load waits this long for new plugins, because routes are closed while theirs is pending. At the start, data planes
	// still have their configuration.
	patience, firstPatience = 500 * time.Millisecond, 15 * time.Second

	firstRetry, maxRetry = time.Second, time.Minute
	maxFetches           = 4
	// maxTotal is half of what a data plane accepts in one message.
	maxTotal = 128 << 20
)

var tooMany = &policies.Plugin{
	Reason:  policies.ReasonInvalidModule,
	Message: "spec.wasm: with this one, the modules of all WasmPlugins have more than 128 MiB; use smaller or fewer ones",
}

// Request is a WasmPlugin with what it depends on.
type Request struct {
	*gangwayv1alpha1.WasmPlugin
	// ConfigMap is nil if it has none, or if that does not exist.
	ConfigMap *corev1.ConfigMap
	// Private are the ranges of private addresses that its URL may have.
	Private []netip.Prefix
}

func (r Request) same(other Request) bool {
	return r.UID == other.UID && r.Generation == other.Generation && r.ConfigMap == other.ConfigMap && slices.Equal(r.Private, other.Private)
}

// wasAccepted reports whether a control plane has given this spec to data planes.
func (r Request) wasAccepted() bool {
	return slices.ContainsFunc(r.Status.Ancestors, func(a gatewayv1.PolicyAncestorStatus) bool {
		c := meta.FindStatusCondition(a.Conditions, string(gatewayv1.PolicyConditionAccepted))
		return c != nil && c.Status == metav1.ConditionTrue && c.ObservedGeneration == r.Generation
	})
}

// Loader keeps the modules of the current plugins.
type Loader struct {
	changed   func()
	transport func(private []netip.Prefix) http.RoundTripper
	cluster   atomic.Pointer[[]netip.Prefix]
	// fetches and checks have an element for each that runs. Both take much memory.
	fetches, checks chan struct{}
	// jobs is nil before the first Load.
	jobs map[types.NamespacedName]*job
}

// job loads one version of a plugin.
type job struct {
	Request
	// inherited says that data planes have the module from an earlier control plane. They keep it while its server is down.
	inherited bool
	cancel    context.CancelFunc
	// attempted is done when there is a first result.
	attempted context.Context
	result    atomic.Pointer[policies.Plugin]
}

// NewLoader returns a Loader that calls changed when Load has another result.
func NewLoader(changed func()) *Loader {
	l := &Loader{changed: changed, fetches: make(chan struct{}, maxFetches), checks: make(chan struct{}, 1)}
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
	l.update(ctx, requests)
	results, total := make(map[types.NamespacedName]*policies.Plugin, len(requests)), 0
	for _, r := range requests {
		result := l.jobs[r.name()].result.Load()
		if total+len(result.Module) > maxTotal {
			result = tooMany
		}
		results[r.name()], total = result, total+len(result.Module)
	}
	return results
}

func (r Request) name() types.NamespacedName {
	return types.NamespacedName{Namespace: r.Namespace, Name: r.Name}
}

func (l *Loader) update(ctx context.Context, requests []Request) {
	jobs, wait := make(map[types.NamespacedName]*job, len(requests)), patience
	var started []*job
	for _, r := range requests {
		j := l.jobs[r.name()]
		if j == nil || !j.same(r) {
			j = l.start(ctx, r, j)
			started = append(started, j)
		}
		jobs[r.name()] = j
	}
	for name, j := range l.jobs {
		if jobs[name] != j {
			j.cancel()
		}
	}
	if l.jobs == nil {
		wait = firstPatience
	}
	l.jobs = jobs
	waiting, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	for _, j := range started {
		select {
		case <-j.attempted.Done():
		case <-waiting.Done():
		}
	}
}

// start leaves the last version in force until the new one is checked. last can be nil.
func (l *Loader) start(ctx context.Context, r Request, last *job) *job {
	j := &job{Request: r, inherited: l.jobs == nil && r.wasAccepted()}
	pending := policies.Plugin{Settings: settingsOf(r.WasmPlugin), Kept: j.inherited}
	var known []byte
	if last != nil && last.UID == r.UID {
		if before := last.result.Load(); before.Module != nil {
			pending, pending.Kept = *before, true
			if r.Spec.Wasm.URL != "" && r.Spec.Wasm.SHA256 == before.Settings.SHA256 {
				known = before.Module
			}
		}
	}
	pending.Reason, pending.Message = policies.ReasonPending, "spec.wasm: the module is being fetched and checked"
	j.result.Store(&pending)
	ctx, j.cancel = context.WithCancel(ctx)
	var attempted context.CancelFunc
	j.attempted, attempted = context.WithCancel(ctx)
	go l.run(ctx, j, known, attempted)
	return j
}

func (l *Loader) run(ctx context.Context, j *job, known []byte, attempted func()) {
	for delay := firstRetry; ; delay = min(2*delay, maxRetry) {
		result := l.load(ctx, j.Request, known)
		if ctx.Err() != nil {
			return
		}
		retry := j.Spec.Wasm.URL != "" && (result.Reason == policies.ReasonModuleNotFound || result.Reason == policies.ReasonChecksumMismatch)
		result.Kept = retry && j.inherited
		if last := j.result.Load(); result.Reason != last.Reason || result.Message != last.Message {
			j.result.Store(result)
			l.changed()
		}
		if attempted(); !retry {
			return
		}
		select {
		case <-time.After(delay):
		case <-ctx.Done():
			return
		}
	}
}
