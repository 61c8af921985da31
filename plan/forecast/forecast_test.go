package forecast_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

const newImage = "registry.example/llm:2"

// settled returns a ModelServing whose Pods have been Ready for an hour.
func settled(t testing.TB, ms *workloadv1alpha1.ModelServing) forecast.Input {
	t.Helper()
	return settle(t, forecast.Input{
		Snapshot: state.Snapshot{ModelServing: ms, Schedulers: gangtest.Volcano(), Route: route.ForModelServing(ms)},
		Now:      time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC),
	})
}

// settle returns the state some hours later.
func settle(t testing.TB, in forecast.Input) forecast.Input {
	t.Helper()
	f, err := forecast.Run(in)
	if err != nil {
		t.Fatal(err)
	}
	return forecast.Input{Snapshot: f.End, Now: in.Now.Add(3 * time.Hour)}
}

// apply changes the spec, as kubectl apply does.
func apply(in forecast.Input, change func(*gangwaytesting.ModelServingWrapper)) forecast.Input {
	w := &gangwaytesting.ModelServingWrapper{ModelServing: *in.Snapshot.ModelServing.DeepCopy()}
	change(w)
	w.ObjectMeta.Generation++
	in.Snapshot.ModelServing = w.Obj()
	return in
}

func setImage(image string, roles ...string) func(*gangwaytesting.ModelServingWrapper) {
	return func(w *gangwaytesting.ModelServingWrapper) {
		for i := range w.Spec.Template.Roles {
			r := &gangwaytesting.RoleWrapper{Role: w.Spec.Template.Roles[i]}
			if len(roles) == 0 || slices.Contains(roles, r.Name) {
				w.Spec.Template.Roles[i] = r.Image(image).Obj()
			}
		}
	}
}

func role(name string, replicas, workers int32) workloadv1alpha1.Role {
	r := gangwaytesting.MakeRole(name).Replicas(replicas)
	if workers > 0 {
		r.Workers(workers)
	}
	return r.Obj()
}

// serving returns a ModelServing with a prefill Pod and a decode replica of two Pods in each ServingGroup.
func serving(replicas int32) *gangwaytesting.ModelServingWrapper {
	return gangwaytesting.MakeModelServing("llm").Replicas(replicas).Role(role("prefill", 1, 0)).Role(role("decode", 1, 1))
}

type wrapper = gangwaytesting.ModelServingWrapper

// byRole returns a ModelServing with RoleRollingUpdate and two replicas of each role.
func byRole(replicas int32) *wrapper {
	return gangwaytesting.MakeModelServing("llm").Replicas(replicas).Rollout(workloadv1alpha1.RoleRollingUpdate).
		Role(role("prefill", 2, 0)).Role(role("decode", 2, 1))
}

// expect compares a forecast with testdata/NAME.golden.
func expect(t *testing.T, in forecast.Input) {
	t.Helper()
	got, err := forecast.Run(in)
	if err != nil {
		t.Fatal(err)
	}
	name := strings.NewReplacer(",", "", "_", "-").Replace(filepath.Base(t.Name()))
	gangwaytesting.Golden(t, filepath.Join("testdata", name+".golden"), []byte(format(got)))
}

// TestForecasts has forecasts for changes of a ModelServing whose Pods are all Ready.
func TestForecasts(t *testing.T) {
	for name, tc := range map[string]struct {
		before *wrapper
		change func(*wrapper)
	}{
		"new image":                          {serving(3), setImage(newImage)},
		"new image with maxUnavailable 2":    {serving(4).MaxUnavailable("2"), setImage(newImage)},
		"new image with maxSurge 1":          {serving(3).MaxUnavailable("0").MaxSurge("1"), setImage(newImage)},
		"new image with partition 2":         {serving(3).Partition("2"), setImage(newImage)},
		"new image while paused":             {serving(3).Paused(true), setImage(newImage)},
		"new image of one role":              {byRole(2), setImage(newImage, "decode")},
		"new image and fewer replicas":       {serving(4), func(w *wrapper) { setImage(newImage)(w.Replicas(2)) }},
		"more role replicas":                 {serving(2), func(w *wrapper) { w.Role(role("prefill", 3, 0)) }},
		"fewer role replicas":                {byRole(2), func(w *wrapper) { w.Role(role("decode", 1, 1)) }},
		"new role":                           {serving(2), func(w *wrapper) { w.Role(role("cache", 1, 0)) }},
		"new role with RoleRollingUpdate":    {byRole(2), func(w *wrapper) { w.Role(role("cache", 1, 0)) }},
		"more replicas":                      {serving(1), func(w *wrapper) { w.Replicas(3) }},
		"fewer replicas":                     {serving(4), func(w *wrapper) { w.Replicas(2) }},
		"no replicas":                        {serving(2), func(w *wrapper) { w.Replicas(0) }},
		"gangPolicy, which restarts nothing": {serving(2), func(w *wrapper) { w.MinRoleReplicas("prefill", 1) }},
		"maxUnavailable without a rollout":   {serving(2), func(w *wrapper) { w.MaxUnavailable("100%") }},
	} {
		t.Run(name, func(t *testing.T) {
			expect(t, apply(settled(t, tc.before.Obj()), tc.change))
		})
	}
}

// TestForecastsWithFailingPods has forecasts for a ModelServing whose last ServingGroup has an image that does not exist.
func TestForecastsWithFailingPods(t *testing.T) {
	const wrong = "registry.example/lm:1"
	before := settle(t, apply(settled(t, serving(3).Partition("2").Obj()), setImage(wrong)))
	for i, p := range before.Snapshot.Pods {
		if p.Spec.Containers[0].Image == wrong {
			pulling := p.DeepCopy()
			pulling.Status = corev1.PodStatus{}
			before.Snapshot.Pods[i] = gangwaytesting.WrapPod(pulling, p.CreationTimestamp.Time).
				Scheduled(before.Now, "node").Waiting("ImagePullBackOff", "Back-off pulling image "+wrong).Obj()
		}
	}
	for name, change := range map[string]func(*wrapper){
		"wrong image corrected":                 func(w *wrapper) { setImage(newImage)(w.Partition("0")) },
		"wrong image, partition 0":              func(w *wrapper) { w.Partition("0") },
		"wrong image, fewer replicas":           func(w *wrapper) { w.Replicas(2) },
		"wrong image, change of other settings": func(w *wrapper) { w.MinRoleReplicas("prefill", 1) },
	} {
		t.Run(name, func(t *testing.T) { expect(t, apply(before, change)) })
	}
}

// format returns a forecast as text. It combines the writes of one verb, kind and reason.
func format(f forecast.Forecast) string {
	var b strings.Builder
	for i, s := range f.Steps {
		fmt.Fprintf(&b, "step %d: %d of %d ServingGroups are available afterwards\n", i+1, s.Available, f.Desired)
		var title string
		for _, w := range s.Writes {
			if now := fmt.Sprintf("  %s %s (%s):", w.Verb, w.Kind, w.Reason); now != title {
				if title != "" {
					b.WriteString("\n")
				}
				b.WriteString(now)
				title = now
			}
			name := w.Name
			if w.Kind == "ControllerRevision" {
				name = "llm-HASH"
			}
			b.WriteString(" " + name)
		}
		b.WriteString("\n")
	}
	fmt.Fprintf(&b, "end: at least %d of %d ServingGroups were available at any time\n", f.MinAvailable, f.Desired)
	for _, l := range []struct {
		title string
		names []string
	}{{"created", f.Created}, {"recreated", f.Recreated}, {"deleted", f.Deleted}, {"kept", f.Kept}, {"temporary", f.Temporary}} {
		if len(l.names) > 0 {
			fmt.Fprintf(&b, "  %s: %s\n", l.title, strings.Join(l.names, " "))
		}
	}
	for _, p := range f.NotReady {
		fmt.Fprintf(&b, "  not Ready: %s\n", p.Message)
	}
	for _, c := range f.Final.Conditions {
		fmt.Fprintf(&b, "  %s %s %s: %s\n", c.Type, c.Status, c.Reason, strings.ReplaceAll(c.Message, f.Final.UpdateRevision, "llm-HASH"))
	}
	return b.String()
}
