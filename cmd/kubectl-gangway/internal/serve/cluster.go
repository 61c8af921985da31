package serve

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/listener"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/manifest"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/pod/runasuser"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// readCluster reads the cluster state that the serve command needs to generate a model's manifest. It ignores a
// Forbidden error for most kinds of object, because many users may read only their own namespace.
func (r *runner) readCluster(ctx context.Context) (c manifest.Cluster, err error) {
	c.Namespace, err = r.Namespace()
	if err != nil {
		return c, err
	}
	r.client, err = r.Client()
	if err != nil {
		return c, err
	}
	for _, read := range []func(context.Context, *manifest.Cluster) error{
		r.readModels, r.readNamespace, r.readNodes, r.readDevices, r.readSchedulers, r.readGateways, r.readPolicies, r.readPVC,
	} {
		if err := read(ctx, &c); err != nil {
			return c, err
		}
	}
	return c, nil
}

// ifAllowed returns nil if err means that the objects or their kind do not exist, or that the user may not read them.
// It wraps any other error with what was being read.
func ifAllowed(what string, err error) error {
	if err == nil || apierrors.IsForbidden(err) || apierrors.IsNotFound(err) || meta.IsNoMatchError(err) {
		return nil
	}
	return fmt.Errorf("read %s: %w", what, err)
}

func (r *runner) readModels(ctx context.Context, c *manifest.Cluster) error {
	var modelServings workloadv1alpha1.ModelServingList
	if err := r.client.List(ctx, &modelServings, client.InNamespace(c.Namespace)); err != nil {
		return fmt.Errorf("list the ModelServings: %w", err)
	}
	c.ModelServings = modelServings.Items
	var vllmServices aiinfrav1alpha1.VLLMServiceList
	if err := ifAllowed("the VLLMServices", r.client.List(ctx, &vllmServices, client.InNamespace(c.Namespace))); err != nil {
		return err
	}
	for i := range modelServings.Items {
		c.Models = append(c.Models, route.ForModelServing(&modelServings.Items[i]))
	}
	for i := range vllmServices.Items {
		c.Models = append(c.Models, route.ForVLLMService(&vllmServices.Items[i]))
	}
	c.Models = slices.DeleteFunc(c.Models, func(m route.Input) bool { return m.Ref == nil })
	return nil
}

func (r *runner) readNamespace(ctx context.Context, c *manifest.Cluster) error {
	var namespace corev1.Namespace
	err := r.client.Get(ctx, client.ObjectKey{Name: c.Namespace}, &namespace)
	c.NamespaceLabels, c.User = namespace.Labels, runasuser.In(&namespace)
	if err != nil {
		c.NamespaceLabels = map[string]string{corev1.LabelMetadataName: c.Namespace}
	}
	return ifAllowed("the namespace", err)
}

func (r *runner) readNodes(ctx context.Context, c *manifest.Cluster) error {
	var nodes corev1.NodeList
	err := r.client.List(ctx, &nodes)
	if apierrors.IsForbidden(err) && !r.desired.CPU && r.desired.Hardware.GPUMemory == 0 {
		return errors.New("you do not have permission to list nodes, so their GPUs are unknown: specify the memory per GPU, as in --gpu-memory=80Gi, or add --cpu")
	}
	c.Nodes = nodes.Items
	return ifAllowed("the nodes", err)
}

func (r *runner) readSchedulers(ctx context.Context, c *manifest.Cluster) (err error) {
	apis := observe.Cluster(r.client, nil) // No discovery client is needed, because only schema lookups use one.
	c.HasVolcano, err = apis.HasKind(volcano.API.GangKind())
	if err == nil && c.HasVolcano && r.mayUseDRA(c) {
		err = r.readVolcano(ctx, c)
	}
	// Skip the check for Kubernetes' gang API if Volcano will schedule the Pods. Looking up a kind that the cluster
	// lacks repeats API discovery, and rewrites kubectl's discovery cache.
	if err != nil || c.HasVolcano && r.desired.Scheduler == "" && c.VolcanoIgnoresClaims == "" {
		return err
	}
	c.HasKubernetesGangs, err = apis.HasKind(kubernetes.API.GangKind())
	return err
}

func (r *runner) readGateways(ctx context.Context, c *manifest.Cluster) error {
	gateways, err := r.listGateways(ctx, c)
	if err != nil {
		return err
	}
	classes := map[gatewayv1.ObjectName]*gatewayv1.GatewayClass{}
	for i := range gateways {
		g := listener.Gateway{Gateway: &gateways[i]}
		class, isRead := classes[g.Spec.GatewayClassName]
		if !isRead {
			class = &gatewayv1.GatewayClass{}
			if err := ifAllowed("a GatewayClass", r.client.Get(ctx, client.ObjectKey{Name: string(g.Spec.GatewayClassName)}, class)); err != nil {
				return err
			}
			classes[g.Spec.GatewayClassName] = class
		}
		var services corev1.ServiceList
		if err := ifAllowed("the Services of a Gateway", r.client.List(ctx, &services, client.InNamespace(g.Namespace), client.HasLabels{names.LabelGateway})); err != nil {
			return err
		}
		g.Services = slices.DeleteFunc(services.Items, func(s corev1.Service) bool { return s.Labels[names.LabelGateway] != g.Name })
		g.Controller = class.Spec.ControllerName
		if g.Controller == "" && g.Spec.GatewayClassName == "gangway" { // Infer the controller from the class name, because many users are not allowed to read the GatewayClass that the chart installs.
			g.Controller = names.GatewayController
		}
		c.Gateways = append(c.Gateways, g)
	}
	return nil
}

// listGateways returns all Gateways in the cluster. If the user may not list them all, it tries the model's namespace,
// the namespace in --gateway, and the namespaces of the Gateways that other models use.
func (r *runner) listGateways(ctx context.Context, c *manifest.Cluster) (gateways []gatewayv1.Gateway, _ error) {
	var all gatewayv1.GatewayList
	err := r.client.List(ctx, &all)
	if meta.IsNoMatchError(err) {
		return nil, errors.New("the Gateway API is not installed in the cluster: install it and create a Gateway, as described in Gangway's quick start")
	}
	if !apierrors.IsForbidden(err) {
		return all.Items, ifAllowed("the Gateways", err)
	}
	namespaces := []string{c.Namespace}
	if namespace, _, isQualified := strings.Cut(r.desired.Route.Gateway, "/"); isQualified {
		namespaces = append(namespaces, cmp.Or(namespace, c.Namespace))
	}
	for _, m := range c.Models {
		namespaces = append(namespaces, m.Ref.Namespace)
	}
	for _, namespace := range distinct(namespaces) {
		var some gatewayv1.GatewayList
		if err := ifAllowed("the Gateways", r.client.List(ctx, &some, client.InNamespace(namespace))); err != nil {
			return nil, err
		}
		gateways = append(gateways, some.Items...)
	}
	return gateways, nil
}

func (r *runner) readPolicies(ctx context.Context, c *manifest.Cluster) error {
	namespaces := []string{c.Namespace}
	for _, g := range c.Gateways {
		namespaces = append(namespaces, g.Namespace)
	}
	for _, namespace := range distinct(namespaces) {
		var policies gangwayv1alpha1.TokenPolicyList
		if err := ifAllowed("the TokenPolicies", r.client.List(ctx, &policies, client.InNamespace(namespace))); err != nil {
			return err
		}
		c.Policies = append(c.Policies, policies.Items...)
	}
	return nil
}

func distinct(names []string) []string { return slices.Compact(slices.Sorted(slices.Values(names))) }
