package webhooks_test

import (
	"context"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"
	admissionv1 "k8s.io/api/admission/v1"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const entryTemplate = "spec.template.roles[0].entryTemplate"

// oneRole returns a valid ModelServing with one role and one Pod template.
func oneRole(ns string) *workloadv1alpha1.ModelServing {
	ms := in(ns, valid("sample"))
	ms.Spec.Template.Roles = ms.Spec.Template.Roles[:1]
	return ms
}

func withPort(ms *workloadv1alpha1.ModelServing, port int32) *workloadv1alpha1.ModelServing {
	ms = ms.DeepCopy()
	ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Ports = []corev1.ContainerPort{{ContainerPort: port}}
	return ms
}

// expectWarnings creates ms and compares the warnings. Each must start with the wanted text.
func expectWarnings(t *testing.T, cluster *testCluster, ms *workloadv1alpha1.ModelServing, want ...string) {
	t.Helper()
	c, warnings := cluster.recordingClient(t, "")
	var got []string
	gangwaytesting.Eventually(t, "a dry run that ends in time", func(context.Context) error {
		if err := c.Create(t.Context(), ms.DeepCopy(), client.DryRunAll); err != nil {
			t.Fatal(err)
		}
		if got = warnings.take(); timedOut(got) && !timedOut(want) {
			return fmt.Errorf("got %q", got)
		}
		return nil
	})
	expectPrefixes(t, want, got)
}

// dryRunInTime repeats the dry run of an object while it times out, and keeps the warnings of the last one.
func (r *warningRecorder) dryRunInTime(t *testing.T, c client.Client, object client.Object) (err error) {
	t.Helper()
	gangwaytesting.Eventually(t, "a dry run that ends in time", func(ctx context.Context) error {
		r.take()
		err = c.Create(ctx, object, client.DryRunAll)
		r.mu.Lock()
		defer r.mu.Unlock()
		return gangwaytesting.Equal(false, timedOut(r.warnings))
	})
	return err
}

// timedOut reports whether warnings say that the dry run of a Pod or the first read of a Gateway took too long, as they can
// on a busy machine.
func timedOut(warnings []string) bool {
	text := strings.Join(warnings, "\n")
	return strings.Contains(text, "did not respond within") || strings.Contains(text, "could not read the Gateway in time")
}

func expectPrefixes(t *testing.T, want, got []string) {
	t.Helper()
	same := len(want) == len(got)
	for i := 0; same && i < len(want); i++ {
		same = strings.HasPrefix(got[i], want[i])
	}
	if !same {
		t.Errorf("warnings (-want +got):\n%s", cmp.Diff(want, got))
	}
}

// podWebhook registers another webhook for the Pods of a namespace until the test ends. respond receives each
// request for a dry run.
func podWebhook(t *testing.T, cluster *testCluster, ns string, effects admissionregistrationv1.SideEffectClass, respond func(*http.Request) (patch string)) {
	t.Helper()
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var review admissionv1.AdmissionReview
		if err := json.NewDecoder(r.Body).Decode(&review); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		review.Response = &admissionv1.AdmissionResponse{UID: review.Request.UID, Allowed: true}
		if patch := respond(r); patch != "" {
			review.Response.Patch, review.Response.PatchType = []byte(patch), ptr.To(admissionv1.PatchTypeJSONPatch)
		}
		_ = json.NewEncoder(w).Encode(review)
	}))
	t.Cleanup(server.Close)
	hook := &admissionregistrationv1.MutatingWebhookConfiguration{
		Name: ns,
		Webhooks: []admissionregistrationv1.MutatingWebhook{{
			Name:                    "pods.example.com",
			AdmissionReviewVersions: []string{"v1"},
			ClientConfig: admissionregistrationv1.WebhookClientConfig{
				URL:      new(server.URL),
				CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}),
			},
			SideEffects:       &effects,
			NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: ns}},
			Rules: []admissionregistrationv1.RuleWithOperations{{
				Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Create},
				APIGroups:  []string{""}, APIVersions: []string{"v1"}, Resources: []string{"pods"},
			}},
		}},
	}
	if err := cluster.Client.Create(t.Context(), hook); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := cluster.Client.Delete(context.Background(), hook); err != nil {
			t.Error(err)
		}
	})
}

func TestPolicyThatMakesPodInvalidIsWarning(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	podWebhook(t, cluster, ns, admissionregistrationv1.SideEffectClassNone, func(*http.Request) string {
		return `[{"op": "add", "path": "/spec/containers/-", "value": {"name": "Invalid", "image": "a"}}]`
	})
	gangwaytesting.Eventually(t, "the policy applies", func(ctx context.Context) error { return expectAffected(ctx, cluster, ns) })
	expectWarnings(t, cluster, oneRole(ns), entryTemplate+": the API server would currently reject Pods from this template: the Pod is invalid after the "+
		`namespace's policies or defaults are applied: spec.containers[1].name: Invalid value: "Invalid"`)
	expectInvalid(t, cluster.Client.Create(t.Context(), withPort(oneRole(ns), 0)), entryTemplate+".spec.containers[0].ports[0].containerPort")
}

// expectAffected returns an error until the webhook of podWebhook changes or rejects Pods.
func expectAffected(ctx context.Context, cluster *testCluster, ns string) error {
	if err := cluster.Client.Create(ctx, plainPod(ns, "probe"), client.DryRunAll); err == nil {
		return errNotYet
	}
	return nil
}

func TestWebhookWithSideEffectsIsWarning(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	podWebhook(t, cluster, ns, admissionregistrationv1.SideEffectClassNone, func(*http.Request) string { return "" })
	setSideEffects(t, cluster, ns, admissionregistrationv1.SideEffectClassUnknown)
	gangwaytesting.Eventually(t, "the webhook applies", func(ctx context.Context) error { return expectAffected(ctx, cluster, ns) })
	expectWarnings(t, cluster, oneRole(ns), entryTemplate+": Gangway could not check whether the API server would accept Pods from this "+
		`template: admission webhook "pods.example.com" does not support dry run`)
	expectInvalid(t, cluster.Client.Create(t.Context(), withPort(oneRole(ns), 0)), entryTemplate+".spec.containers[0].ports[0].containerPort")
}

// setSideEffects changes a webhook configuration in etcd. The API server does not accept these values any more, but
// keeps configurations that were created before Kubernetes 1.22.
func setSideEffects(t *testing.T, cluster *testCluster, name string, effects admissionregistrationv1.SideEffectClass) {
	t.Helper()
	hook := &admissionregistrationv1.MutatingWebhookConfiguration{}
	if err := cluster.Client.Get(t.Context(), client.ObjectKey{Name: name}, hook); err != nil {
		t.Fatal(err)
	}
	hook.Webhooks[0].SideEffects = &effects
	cluster.Store(t, hook)
}

func TestWebhookThatDoesNotRespondIsWarning(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	var blocked atomic.Bool
	podWebhook(t, cluster, ns, admissionregistrationv1.SideEffectClassNone, func(r *http.Request) string {
		if !blocked.Load() {
			return `[{"op": "remove", "path": "/spec/containers"}]`
		}
		<-r.Context().Done()
		return ""
	})
	gangwaytesting.Eventually(t, "the webhook applies", func(ctx context.Context) error { return expectAffected(ctx, cluster, ns) })
	blocked.Store(true)
	// The API server rejects the request if Gangway waits for the blocked webhook.
	expectWarnings(t, cluster, oneRole(ns), entryTemplate+": Gangway could not check whether the API server would accept Pods from this "+
		"template: the API server or a webhook for Pods did not respond within 1 s")
	expectInvalid(t, cluster.Client.Create(t.Context(), withPort(oneRole(ns), 0)), entryTemplate+".spec.containers[0].ports[0].containerPort")
}

func TestLimitRangeThatMakesPodInvalidIsWarning(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	limits := &corev1.LimitRange{
		Name: "limits", Namespace: ns,
		Spec: corev1.LimitRangeSpec{Limits: []corev1.LimitRangeItem{{
			Type: corev1.LimitTypeContainer, Default: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1")},
		}}},
	}
	if err := cluster.Client.Create(t.Context(), limits); err != nil {
		t.Fatal(err)
	}
	ms := oneRole(ns)
	ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Resources.Requests = corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("2")}
	gangwaytesting.Eventually(t, "the LimitRange applies", func(ctx context.Context) error {
		pod := plainPod(ns, "probe")
		pod.Spec.Containers[0].Resources = ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Resources
		if err := cluster.Client.Create(ctx, pod, client.DryRunAll); err == nil {
			return errNotYet
		}
		return nil
	})
	expectWarnings(t, cluster, ms, entryTemplate+": the API server would currently reject Pods from this template: the Pod is invalid after the namespace's policies or defaults are "+
		`applied: spec.containers[0].resources.requests: Invalid value: "2": must be less than or equal to cpu limit of 1`)
}

func TestPodSecurityIsWarning(t *testing.T) {
	cluster := sharedCluster(t)
	// One warning for all templates.
	violation := `"restricted:latest": allowPrivilegeEscalation != false (container "server" must set securityContext.allowPrivilegeEscalation=false)`
	t.Run("enforce", func(t *testing.T) {
		ns := cluster.Namespace(t, map[string]string{"pod-security.kubernetes.io/enforce": "restricted"})
		expectWarnings(t, cluster, in(ns, valid("sample")),
			entryTemplate+": the API server would currently reject Pods from this template: violates PodSecurity "+violation)
	})
	t.Run("warn", func(t *testing.T) {
		ns := cluster.Namespace(t, map[string]string{"pod-security.kubernetes.io/warn": "restricted"})
		expectWarnings(t, cluster, in(ns, valid("sample")), entryTemplate+": would violate PodSecurity "+violation)
	})
}

func TestMissingPriorityClassIsWarning(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	ms := oneRole(ns)
	ms.Spec.Template.Roles[0].EntryTemplate.Spec.PriorityClassName = "missing"
	ms.Spec.SchedulerName = "default-scheduler" // Volcano has warnings of its own.
	expectWarnings(t, cluster, ms, entryTemplate+": the API server would currently reject Pods from this template: no PriorityClass with name missing was found")
	// The error is found although the Pod is rejected for another reason.
	expectInvalid(t, cluster.Client.Create(t.Context(), withPort(ms, 0)), entryTemplate+".spec.containers[0].ports[0].containerPort")
}

func TestExceededQuotaIsWarning(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	quota := &corev1.ResourceQuota{Name: "pods", Namespace: ns}
	quota.Spec.Hard = corev1.ResourceList{corev1.ResourcePods: resource.MustParse("0")}
	if err := cluster.Client.Create(t.Context(), quota); err != nil {
		t.Fatal(err)
	}
	quota.Status = corev1.ResourceQuotaStatus{Hard: quota.Spec.Hard, Used: corev1.ResourceList{corev1.ResourcePods: resource.MustParse("0")}}
	if err := cluster.Client.Status().Update(t.Context(), quota); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "the quota applies", func(ctx context.Context) error {
		if err := cluster.Client.Create(ctx, plainPod(ns, "probe"), client.DryRunAll); err == nil || !strings.Contains(err.Error(), "exceeded quota") {
			return fmt.Errorf("want an exceeded quota, got: %w", err)
		}
		return nil
	})
	const exceeded = "exceeded quota: pods, requested: pods=1, used: pods=0, limited: pods=0"
	expectWarnings(t, cluster, in(ns, valid("sample")), entryTemplate+": the API server would currently reject Pods from this template: "+exceeded)

	t.Run("without permission to create Pods", func(t *testing.T) {
		allow(t, cluster, ns, "modeller", rbacv1.PolicyRule{
			APIGroups: []string{workloadv1alpha1.GroupName}, Resources: []string{"modelservings"}, Verbs: []string{"create"},
		})
		c, warnings := cluster.recordingClient(t, "modeller")
		gangwaytesting.Eventually(t, "the model is admitted", func(ctx context.Context) error { return c.Create(ctx, oneRole(ns), client.DryRunAll) })
		expectPrefixes(t, []string{entryTemplate + ": the API server would currently reject Pods from this template: you are not allowed to create Pods in this namespace"}, warnings.take())
	})

	t.Run("update", func(t *testing.T) {
		ms := oneRole(ns)
		if err := cluster.Client.Create(t.Context(), ms); err != nil {
			t.Fatal(err)
		}
		c, warnings := cluster.recordingClient(t, "")
		if err := c.Update(t.Context(), withPort(ms, 9000)); err != nil {
			t.Fatal(err)
		}
		expectPrefixes(t, []string{entryTemplate + ": the API server would currently reject Pods from this template: " + exceeded +
			"; replaced Pods release their quota during the update, unless maxSurge is set"}, warnings.take())
	})
}

// allow grants permissions in a namespace to a user.
func allow(t *testing.T, cluster *testCluster, ns, user string, rules ...rbacv1.PolicyRule) {
	t.Helper()
	for _, obj := range []client.Object{
		&rbacv1.Role{Name: user, Namespace: ns, Rules: rules},
		&rbacv1.RoleBinding{
			Name: user, Namespace: ns,
			RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: user},
			Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: user}},
		},
	} {
		if err := cluster.Client.Create(t.Context(), obj); err != nil {
			t.Fatal(err)
		}
	}
}

// TestTerminatingNamespace changes a template while the namespace is being deleted. Without the namespace
// controller, the namespace remains in this state.
func TestTerminatingNamespace(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	ms := oneRole(ns)
	if err := cluster.Client.Create(t.Context(), ms); err != nil {
		t.Fatal(err)
	}
	if err := cluster.Client.Delete(t.Context(), &corev1.Namespace{Name: ns}); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "the namespace terminates", func(ctx context.Context) error {
		if err := cluster.Client.Create(ctx, plainPod(ns, "probe"), client.DryRunAll); !apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
			return fmt.Errorf("want a terminating namespace, got: %w", err)
		}
		return nil
	})
	c, warnings := cluster.recordingClient(t, "")
	if err := c.Update(t.Context(), withPort(ms, 9000)); err != nil {
		t.Error(err)
	}
	expectPrefixes(t, []string{entryTemplate + ": the API server would currently reject Pods from this template: unable to create new content in namespace " + ns}, warnings.take())
}

// TestOnlyChangedTemplatesAreValidated counts the dry runs that reach another webhook.
func TestOnlyChangedTemplatesAreValidated(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	var pods atomic.Int32
	podWebhook(t, cluster, ns, admissionregistrationv1.SideEffectClassNone, func(*http.Request) string {
		pods.Add(1)
		return ""
	})
	gangwaytesting.Eventually(t, "the configuration applies", func(ctx context.Context) error {
		if err := cluster.Client.Create(ctx, plainPod(ns, "probe"), client.DryRunAll); err != nil || pods.Load() == 0 {
			return errNotYet
		}
		return nil
	})
	ms := in(ns, valid("sample"))
	for _, tc := range []struct {
		name   string
		change func()
		want   int32
	}{
		{"create with equal templates", func() {}, 2},
		{"label", func() { ms.Labels = map[string]string{"team": "a"} }, 0},
		{"replicas", func() { ms.Spec.Replicas = ptr.To[int32](3) }, 0},
		{"workers", func() { ms.Spec.Template.Roles[1].WorkerReplicas = 2 }, 0},
		{"image of one template", func() { ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Image = "llm:2" }, 1},
		{"image of two templates", func() {
			for i := range ms.Spec.Template.Roles {
				ms.Spec.Template.Roles[i].EntryTemplate.Spec.Containers[0].Image = "llm:3"
			}
		}, 1},
		{"scheduler", func() { ms.Spec.SchedulerName = "default-scheduler" }, 2},
	} {
		tc.change()
		pods.Store(0)
		var err error
		if ms.ResourceVersion == "" {
			err = cluster.Client.Create(t.Context(), ms)
		} else {
			err = cluster.Client.Update(t.Context(), ms)
		}
		if err != nil {
			t.Fatalf("%s: %v", tc.name, err)
		}
		if got := pods.Load(); got != tc.want {
			t.Errorf("%s: %d dry runs, want %d", tc.name, got, tc.want)
		}
	}
}

// TestExistingPodIsNoConflict changes the template of a ModelServing whose Pods exist.
func TestExistingPodIsNoConflict(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	ms := oneRole(ns)
	if err := cluster.Client.Create(t.Context(), ms); err != nil {
		t.Fatal(err)
	}
	if err := cluster.Client.Create(t.Context(), plainPod(ns, "sample-0-prefill-0-0")); err != nil {
		t.Fatal(err)
	}
	c, warnings := cluster.recordingClient(t, "")
	if err := c.Update(t.Context(), withPort(ms, 9000)); err != nil {
		t.Error(err)
	}
	expectPrefixes(t, nil, warnings.take())
}

// TestOldTemplateErrorIsWarning updates a template that was invalid before.
func TestOldTemplateErrorIsWarning(t *testing.T) {
	cluster := sharedCluster(t)
	ns := cluster.Namespace(t, nil)
	ms := withPort(oneRole(ns), 0)
	withoutWebhook(t, cluster, ns, func() {
		if err := cluster.Client.Create(t.Context(), ms); err != nil {
			t.Fatal(err)
		}
	})
	c, warnings := cluster.recordingClient(t, "")
	ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Image = "llm:2"
	if err := c.Update(t.Context(), ms); err != nil {
		t.Fatal(err)
	}
	const port = entryTemplate + ".spec.containers[0].ports[0].containerPort"
	expectPrefixes(t, []string{port + ": Required value: must not be empty or 0; add it (accepted, since the update does not change it)"}, warnings.take())
	expectInvalid(t, c.Update(t.Context(), withPort(ms, 70000)), port)
}
