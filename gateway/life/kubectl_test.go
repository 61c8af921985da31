package life_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strings"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"github.com/spf13/cobra"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	batchv1 "k8s.io/api/batch/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/change"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/why"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

var scheme = kubetest.Scheme()

func kindOf(o runtime.Object) schema.GroupVersionKind { return must(apiutil.GVKForObject(o, scheme)) }

// kubectl runs the real kubectl gangway commands, and serves their API requests from a world. All lives share one
// instance, because API discovery takes longer than a whole life.
type kubectl struct {
	options *cli.Options
	output  bytes.Buffer
	world   *world
}

func newKubectl(cacheDir string) *kubectl {
	k := &kubectl{}
	k.options = cli.NewOptions(genericiooptions.IOStreams{Out: &k.output, ErrOut: &k.output})
	flags := k.options.Config
	*flags.KubeConfig, *flags.APIServer, *flags.Namespace, *flags.CacheDir = os.DevNull, "http://api.test", namespace, cacheDir
	flags.WithWrapConfigFn(func(c *rest.Config) *rest.Config {
		c.Transport, c.QPS = k, -1
		return c
	})
	return k
}

// run executes a kubectl gangway command against w, and returns its output and whether it succeeded.
func (k *kubectl) run(w *world, args ...string) (output string, succeeded bool) {
	k.world, k.options.Clock = w, w.store
	k.output.Reset()
	cmd := &cobra.Command{SilenceErrors: true, SilenceUsage: true}
	cmd.AddCommand(change.NewCommands(k.options)...)
	cmd.AddCommand(why.NewCommand(k.options))
	code := cli.Execute(context.Background(), cmd, args, &k.output)
	return strings.TrimSpace(k.output.String()), code == 0
}

// servedKinds lists the kinds that the mock API server offers, which are the kinds that the commands read.
var servedKinds = []schema.GroupVersionKind{
	kindOf(&corev1.Pod{}), kindOf(&corev1.Service{}), kindOf(&corev1.Namespace{}), kindOf(&corev1.Node{}), kindOf(&corev1.Event{}),
	kindOf(&corev1.PersistentVolumeClaim{}), kindOf(&corev1.ResourceQuota{}), kindOf(&corev1.LimitRange{}), kindOf(&batchv1.Job{}),
	kindOf(&appsv1.ControllerRevision{}), kindOf(&appsv1.Deployment{}), kindOf(&appsv1.ReplicaSet{}),
	kindOf(&gatewayv1.GatewayClass{}), kindOf(&gatewayv1.Gateway{}), kindOf(&gatewayv1.HTTPRoute{}),
	kindOf(&workloadv1alpha1.ModelServing{}), kindOf(&aiinfrav1alpha1.VLLMService{}), kindOf(&gangwayv1alpha1.RoleScalingAdapter{}),
	kindOf(&gangwayv1alpha1.ModelAutoscaler{}), kindOf(&autoscalingv2.HorizontalPodAutoscaler{}), kindOf(&coordinationv1.Lease{}),
	kindOf(&schedulingv1beta1.PodGroup{}), kindOf(&schedulingv1beta1.Queue{}),
}

func resourceOf(kind schema.GroupVersionKind) string {
	if kind.Kind == "Gateway" {
		return "gateways"
	}
	plural, _ := meta.UnsafeGuessKindToResource(kind)
	return plural.Resource
}

func (k *kubectl) RoundTrip(r *http.Request) (*http.Response, error) {
	body, err := k.respond(r)
	code := http.StatusOK
	if err != nil {
		status, isStatus := errors.AsType[*apierrors.StatusError](err)
		if !isStatus {
			status = apierrors.NewBadRequest(err.Error())
		}
		status.ErrStatus.APIVersion, status.ErrStatus.Kind = "v1", "Status"
		body, code = status.ErrStatus, int(status.ErrStatus.Code)
	}
	header := http.Header{"Content-Type": {"application/json"}}
	return &http.Response{StatusCode: code, Header: header, Body: io.NopCloser(bytes.NewReader(must(json.Marshal(body)))), Request: r}, nil
}

func (k *kubectl) respond(r *http.Request) (any, error) {
	path := strings.Replace(r.URL.Path, "/namespaces/"+namespace+"/", "/", 1)
	for _, kind := range servedKinds {
		rest, isOfKind := strings.CutPrefix(path+"/", pathOf(kind.GroupVersion())+"/"+resourceOf(kind)+"/")
		if name := strings.TrimSuffix(rest, "/"); isOfKind && name != "" {
			return k.object(r, kind, name)
		}
		if isOfKind {
			list := must(scheme.New(kind.GroupVersion().WithKind(kind.Kind + "List"))).(client.ObjectList)
			list.GetObjectKind().SetGroupVersionKind(kindOf(list))
			return list, k.world.List(r.Context(), list, &client.ListOptions{
				LabelSelector: must(labels.Parse(r.URL.Query().Get("labelSelector"))), FieldSelector: fields.ParseSelectorOrDie(r.URL.Query().Get("fieldSelector")),
			})
		}
	}
	return discover(path), nil
}

func (k *kubectl) object(r *http.Request, kind schema.GroupVersionKind, name string) (any, error) {
	o := must(scheme.New(kind)).(client.Object)
	if err := k.world.Get(r.Context(), client.ObjectKey{Name: name}, o); err != nil {
		return nil, err
	}
	o.GetObjectKind().SetGroupVersionKind(kind)
	switch r.Method {
	case http.MethodGet:
		return o, nil
	case http.MethodDelete:
		k.world.delete(o)
		return o, nil
	case http.MethodPatch:
		patched := must(scheme.New(kind)).(client.Object)
		check(json.Unmarshal(must(must(jsonpatch.DecodePatch(must(io.ReadAll(r.Body)))).Apply(must(json.Marshal(o)))), patched))
		return patched, k.world.admit(patched)
	}
	return nil, fmt.Errorf("%s is not simulated", r.Method)
}

func pathOf(api schema.GroupVersion) string {
	if api.Group == "" {
		return "/api/v1"
	}
	return "/apis/" + api.String()
}

// podGroupSchema is an OpenAPI schema with the PodGroup fields from which the commands detect the Volcano version.
const podGroupSchema = `{"components": {"schemas": {"PodGroup": {
	"x-kubernetes-group-version-kind": [{"group": "scheduling.volcano.sh", "version": "v1beta1", "kind": "PodGroup"}],
	"properties": {"spec": {"properties": {"subGroupPolicy": {}, "networkTopology": {}}}}}}}}`

func discover(path string) any {
	groups, resources := metav1.APIGroupList{}, metav1.APIResourceList{}
	for _, kind := range servedKinds {
		version := metav1.GroupVersionForDiscovery{GroupVersion: kind.GroupVersion().String(), Version: kind.Version}
		if kind.Group != "" && !slices.ContainsFunc(groups.Groups, func(g metav1.APIGroup) bool { return g.Name == kind.Group }) {
			groups.Groups = append(groups.Groups, metav1.APIGroup{Name: kind.Group, Versions: []metav1.GroupVersionForDiscovery{version}, PreferredVersion: version})
		}
		if path == pathOf(kind.GroupVersion()) {
			isNamespaced := !slices.Contains([]string{"Namespace", "Node", "GatewayClass", "Queue"}, kind.Kind)
			resources.GroupVersion = version.GroupVersion
			resources.APIResources = append(resources.APIResources, metav1.APIResource{Name: resourceOf(kind), Kind: kind.Kind, Namespaced: isNamespaced})
		}
	}
	switch path {
	case "/api":
		return metav1.APIVersions{Versions: []string{"v1"}}
	case "/apis":
		return groups
	case "/openapi/v3":
		return json.RawMessage(`{"paths": {"apis/scheduling.volcano.sh/v1beta1": {"serverRelativeURL": "/openapi/v3/volcano"}}}`)
	case "/openapi/v3/volcano":
		return json.RawMessage(podGroupSchema)
	}
	return resources
}
