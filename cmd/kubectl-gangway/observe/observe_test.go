package observe_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
	"github.com/gangway-serving/gangway/controllers"
	"github.com/gangway-serving/gangway/controllers/gather"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/kube/ownerindex"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/vllm"
)

var shared *kubetest.APIServer

func TestMain(m *testing.M) {
	root, err := gangwaytesting.Root()
	if err != nil {
		panic(err)
	}
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{
		CRDFiles: []string{filepath.Join(root, "controllers", "testdata", "servicemonitors.yaml")},
	}, &shared)
}

// run runs a manager until the returned function is called.
func run(t *testing.T, mgr ctrl.Manager) (stop func()) {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- mgr.Start(ctx) }()
	stop = func() {
		cancel()
		if err := <-done; err != nil {
			t.Errorf("the manager stopped with: %v", err)
		}
		done <- nil
	}
	t.Cleanup(stop)
	if !mgr.GetCache().WaitForCacheSync(ctx) {
		t.Fatal("the cache did not sync")
	}
	return stop
}

// newManager returns a manager with the cache of Gangway.
func newManager(t *testing.T) ctrl.Manager {
	t.Helper()
	config := rest.CopyConfig(shared.Config)
	config.QPS = -1
	mgr, err := ctrl.NewManager(config, ctrl.Options{
		Scheme: shared.Environment.Scheme, Cache: controllers.CacheOptions(),
		Metrics: server.Options{BindAddress: "0"}, HealthProbeBindAddress: "0",
	})
	if err != nil {
		t.Fatal(err)
	}
	return mgr
}

func create(t *testing.T, objects ...client.Object) {
	t.Helper()
	for _, obj := range objects {
		if err := shared.Client.Create(t.Context(), obj); err != nil {
			t.Fatalf("create %T %q: %v", obj, obj.GetName(), err)
		}
	}
}

// models are the objects of a namespace that the tests observe.
type models struct {
	modelServing *workloadv1alpha1.ModelServing
	vllmService  *aiinfrav1alpha1.VLLMService
}

// deploy creates a ModelServing and a VLLMService with all optional objects, and runs the controllers until these exist.
// One Pod is terminating.
func deploy(t *testing.T, namespace string) models {
	t.Helper()
	ms := gangwaytesting.MakeModelServing("ms").Namespace(namespace).UID("").Replicas(2).GatewayRef("llm", "http", "ms.example.com").
		Role(gangwaytesting.MakeRole("prefill").Port(8000).Obj()).
		Role(gangwaytesting.MakeRole("decode").Workers(1).Obj()).Obj()
	v := &aiinfrav1alpha1.VLLMService{
		Name: "vllm", Namespace: namespace,
		Spec: aiinfrav1alpha1.VLLMServiceSpec{
			Image: "vllm/vllm-openai:v0.11.0", ModelPath: "/data/models/a", ModelName: "a",
			Storage:    aiinfrav1alpha1.Storage{PVCName: "models", MountPath: "/data/models"},
			GatewayRef: &aiinfrav1alpha1.GatewayReference{Name: "llm", SectionName: "http", Host: "vllm.example.com"},
			Monitoring: &aiinfrav1alpha1.Monitoring{Enabled: true},
		},
	}
	create(t,
		&corev1.Node{Name: "node-of-" + namespace},
		&corev1.PersistentVolumeClaim{
			Name: "models", Namespace: namespace,
			Spec: corev1.PersistentVolumeClaimSpec{
				AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadOnlyMany},
				Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
			},
		},
		&gatewayv1.GatewayClass{Name: "class-of-" + namespace, Spec: gatewayv1.GatewayClassSpec{ControllerName: "example.com/gateway"}},
		&gatewayv1.Gateway{Name: "llm", Namespace: namespace, Spec: gatewayv1.GatewaySpec{
			GatewayClassName: gatewayv1.ObjectName("class-of-" + namespace),
			Listeners:        []gatewayv1.Listener{{Name: "http", Port: 80, Protocol: gatewayv1.HTTPProtocolType}},
		}},
		ms, v,
	)
	mgr := newManager(t)
	if err := controllers.SetupWithManager(mgr, controllers.Options{SkipNameValidation: true}); err != nil {
		t.Fatal(err)
	}
	stop := run(t, mgr)
	monitors := &unstructured.UnstructuredList{}
	monitors.SetGroupVersionKind(vllm.ServiceMonitorKind())
	gangwaytesting.Eventually(t, "the controllers have created all objects", func(ctx context.Context) error {
		for _, want := range []struct {
			list  client.ObjectList
			count int
		}{
			{&corev1.PodList{}, 6},
			{&schedulingv1beta1.PodGroupList{}, 2},
			{&corev1.ServiceList{}, 4},
			{&gatewayv1.HTTPRouteList{}, 2},
			{&appsv1.DeploymentList{}, 1},
			{&appsv1.ControllerRevisionList{}, 1},
			{monitors, 1},
		} {
			if err := shared.Client.List(ctx, want.list, client.InNamespace(namespace)); err != nil {
				return err
			}
			if n := meta.LenList(want.list); n != want.count {
				return fmt.Errorf("%d objects in %T", n, want.list)
			}
		}
		return nil
	})
	stop()

	pod := &corev1.Pod{Name: "ms-1-prefill-0-0", Namespace: namespace}
	if err := shared.Client.SubResource("binding").Create(t.Context(), pod, &corev1.Binding{Target: corev1.ObjectReference{Kind: "Node", Name: "node-of-" + namespace}}); err != nil {
		t.Fatal(err)
	}
	// The API server removes a Pod at once, without a grace period, if its own cache has that Pod without a node.
	gangwaytesting.Eventually(t, "the API server's cache has the binding", func(ctx context.Context) error {
		fromCache := &client.GetOptions{Raw: &metav1.GetOptions{ResourceVersion: "0"}}
		if err := shared.Client.Get(ctx, client.ObjectKeyFromObject(pod), pod, fromCache); err != nil {
			return err
		}
		if pod.Spec.NodeName == "" {
			return errors.New("the Pod has no node")
		}
		return nil
	})
	if err := shared.Client.Delete(t.Context(), pod); err != nil {
		t.Fatal(err)
	}
	for _, obj := range []client.Object{ms, v} {
		if err := shared.Client.Get(t.Context(), client.ObjectKeyFromObject(obj), obj); err != nil {
			t.Fatal(err)
		}
	}
	return models{ms, v}
}

// gatherers returns the gatherers of the controllers.
func gatherers(t *testing.T) (*gather.ModelServings, *gather.VLLMServices) {
	t.Helper()
	mgr := newManager(t)
	indexPodGroups := func(ctx context.Context, indexer client.FieldIndexer) error {
		return ownerindex.Add(ctx, indexer, volcano.API.NewGang())
	}
	for _, index := range []func(context.Context, client.FieldIndexer) error{gather.Index, indexPodGroups, gather.IndexRoutes} {
		if err := index(t.Context(), mgr.GetFieldIndexer()); err != nil {
			t.Fatal(err)
		}
	}
	served := controllers.NewCapabilities(mgr.GetAPIReader(), mgr.GetCache())
	routes := &gather.Routes{
		Cache: mgr.GetCache(), Live: mgr.GetAPIReader(), Watched: func(string) bool { return true },
		Installed: func(ctx context.Context) (bool, error) { return served.Served(ctx, controllers.HTTPRoutes) },
	}
	run(t, mgr)
	modelServings := &gather.ModelServings{
		Cache: mgr.GetCache(), Live: mgr.GetAPIReader(), Route: routes.ForModelServing,
		Schedulers: func(ctx context.Context) (schedulers.Set, error) {
			podGroups, err := served.Served(ctx, controllers.PodGroups)
			if err != nil {
				return schedulers.Set{}, err
			}
			subGroups, err := served.HasSpecField(ctx, controllers.PodGroups, "subGroupPolicy")
			return gangtest.WithVolcano(volcano.Support{PodGroups: podGroups, SubGroups: subGroups}), err
		},
	}
	vllmServices := &gather.VLLMServices{
		Cache: mgr.GetCache(), Live: mgr.GetAPIReader(), Pods: mgr.GetAPIReader(), Routes: routes,
		Monitors: func(ctx context.Context) (bool, error) { return served.Served(ctx, controllers.ServiceMonitors) },
	}
	return modelServings, vllmServices
}

// equivalent ignores what the cache drops or adds, and the order of the lists.
var equivalent = gocmp.Options{
	cmpopts.IgnoreTypes(metav1.TypeMeta{}, []metav1.ManagedFieldsEntry{}),
	cmpopts.EquateEmpty(),
	// The planner also reads the fields that are not exported, some of whose types this package cannot import.
	gocmp.Exporter(func(reflect.Type) bool { return true }),
	cmpopts.SortSlices(func(a, b metav1.Object) int { return cmp.Compare(a.GetName(), b.GetName()) }),
	gocmp.Comparer(func(a, b *corev1.Node) bool { return a.Name == b.Name }),
	gocmp.Comparer(func(a, b *corev1.PersistentVolumeClaim) bool {
		if a == nil || b == nil {
			return a == b
		}
		return a.Name == b.Name && a.Status.Phase == b.Status.Phase
	}),
	gocmp.Comparer(func(a, b *unstructured.Unstructured) bool {
		a, b = a.DeepCopy(), b.DeepCopy()
		a.SetManagedFields(nil)
		b.SetManagedFields(nil)
		return gocmp.Equal(a.Object, b.Object)
	}),
}

// The planner must have the same input as in the controllers, also for users who may only read one namespace.
func TestSnapshotsAreThoseOfTheControllers(t *testing.T) {
	namespace := shared.Namespace(t, nil)
	observed := deploy(t, namespace)
	modelServings, vllmServices := gatherers(t)
	wantMS, err := modelServings.Snapshot(t.Context(), observed.modelServing)
	if err != nil {
		t.Fatal(err)
	}
	if len(wantMS.Pods) != 6 || len(wantMS.Gangs) != 2 || len(wantMS.Nodes) != 1 || wantMS.Route.HTTPRoute == nil || !wantMS.Schedulers.Volcano.Support.SubGroups {
		t.Fatalf("the snapshot of the controllers is incomplete: %+v", wantMS)
	}
	wantVLLM, err := vllmServices.Snapshot(t.Context(), observed.vllmService)
	if err != nil {
		t.Fatal(err)
	}
	if wantVLLM.Deployment == nil || wantVLLM.PVC == nil || wantVLLM.ServiceMonitor == nil {
		t.Fatalf("the snapshot of the controllers is incomplete: %+v", wantVLLM)
	}
	for name, config := range map[string]*rest.Config{"administrator": shared.Config, "viewer": viewer(t, namespace)} {
		t.Run(name, func(t *testing.T) {
			o := observer(t, config)
			gotMS, err := o.ModelServing(t.Context(), observed.modelServing)
			if err != nil {
				t.Fatal(err)
			}
			gotVLLM, err := o.VLLMService(t.Context(), observed.vllmService)
			if err != nil {
				t.Fatal(err)
			}
			var missing []string
			wantMS, wantVLLM := wantMS, wantVLLM
			if name == "viewer" {
				// Without the GatewayClass, the status of each Gateway controller counts.
				wantMS.Route.ControllerName, wantVLLM.Route.ControllerName = "", ""
				missing = []string{"gatewayclasses", "modelservings", "nodes", "vllmservices"}
			}
			if diff := gocmp.Diff(wantMS, gotMS, equivalent); diff != "" {
				t.Errorf("ModelServing (-controllers +observed):\n%s", diff)
			}
			if diff := gocmp.Diff(wantVLLM, gotVLLM, equivalent); diff != "" {
				t.Errorf("VLLMService (-controllers +observed):\n%s", diff)
			}
			if diff := gocmp.Diff(missing, resources(o.Missing())); diff != "" {
				t.Errorf("missing (-want +got):\n%s", diff)
			}
		})
	}
}

func observer(t *testing.T, config *rest.Config) *observe.Observer {
	t.Helper()
	c, err := client.New(config, client.Options{Scheme: shared.Environment.Scheme})
	if err != nil {
		t.Fatal(err)
	}
	d, err := discovery.NewDiscoveryClientForConfig(config)
	if err != nil {
		t.Fatal(err)
	}
	o, err := observe.New(observe.Cluster(c, d))
	if err != nil {
		t.Fatal(err)
	}
	return o
}

// viewer returns the configuration of a user with the ClusterRole view in a namespace. There is no controller here that
// aggregates this role, so the user gets its parts.
func viewer(t *testing.T, namespace string) *rest.Config {
	t.Helper()
	data, err := os.ReadFile("../../../config/rbac/user_roles.yaml")
	if err != nil {
		t.Fatal(err)
	}
	role := &rbacv1.ClusterRole{}
	document, _, _ := strings.Cut(string(data), "\n---\n")
	if err := yaml.UnmarshalStrict([]byte(document), role); err != nil {
		t.Fatal(err)
	}
	create(t, role)
	for _, name := range []string{role.Name, "system:aggregate-to-view"} {
		create(t, &rbacv1.RoleBinding{
			GenerateName: "viewer-", Namespace: namespace,
			Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: "viewer"}},
			RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: name},
		})
	}
	shared.AwaitPermission(t, "viewer", namespace, "pods")
	shared.AwaitPermission(t, "viewer", namespace, "modelservings.workload.serving.volcano.sh")
	config := rest.CopyConfig(shared.Config)
	config.Impersonate = rest.ImpersonationConfig{UserName: "viewer", Groups: []string{"system:authenticated"}}
	return config
}

// resources returns the resources in messages of the API server.
func resources(messages []string) []string {
	var all []string
	for _, message := range messages {
		all = append(all, strings.FieldsFunc(message, func(r rune) bool { return r == '.' || r == ' ' })[0])
	}
	slices.Sort(all)
	return all
}
