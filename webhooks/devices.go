package webhooks

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/kube/namecheck"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// +kubebuilder:rbac:groups=resource.k8s.io,resources=resourceclaims;resourceclaimtemplates,verbs=get
// +kubebuilder:rbac:groups=resource.k8s.io,resources=deviceclasses,verbs=list
// +kubebuilder:rbac:groups="",resources=nodes,verbs=list

const (
	// draResourcesTTL is how long admission remembers which extended resources only DRA provides. Most models request an extended
	// resource, and a cluster without DRA should not pay for a lookup per model.
	draResourcesTTL = 30 * time.Second
	// nodesPerPage limits the memory that reading the nodes takes.
	nodesPerPage = 100
)

// observedDevices holds what admission has read about the devices that a model requests through Dynamic Resource
// Allocation (DRA).
type observedDevices struct {
	// templates and claims hold the specs of ResourceClaimTemplates and ResourceClaims by name. The entry is nil for an
	// object that could not be read.
	templates, claims map[string]*resourcev1.ResourceClaimSpec
	unschedulable     []gang.Finding
}

// addTo copies the observed devices into s. Call it after s.SchedulerIgnores has been set, because it appends to that
// field.
func (d observedDevices) addTo(s *validating.ClusterState) {
	s.ResourceClaimTemplates, s.ResourceClaims = d.templates, d.claims
	if s.Volcano == validating.Present {
		s.SchedulerIgnores = append(s.SchedulerIgnores, d.unschedulable...)
	}
}

// observeDevices reads the ResourceClaims and ResourceClaimTemplates that the Pods refer to and, for Volcano, looks for
// extended resources that only DRA provides. It runs in parallel with the request's other lookups, so that it does not
// add to the webhook's latency.
func (c *clusterReader) observeDevices(ctx context.Context, namespace string, pods []podTemplate) <-chan observedDevices {
	observed := make(chan observedDevices, 1)
	go func() {
		ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
		defer cancel()
		d := observedDevices{templates: map[string]*resourcev1.ResourceClaimSpec{}, claims: map[string]*resourcev1.ResourceClaimSpec{}}
		for _, pod := range pods {
			spec := pod.spec().Spec
			for _, claim := range spec.ResourceClaims {
				template, shared := &resourcev1.ResourceClaimTemplate{}, &resourcev1.ResourceClaim{}
				c.readClaimSpec(ctx, d.templates, namespace, claim.ResourceClaimTemplateName, template, &template.Spec.Spec)
				c.readClaimSpec(ctx, d.claims, namespace, claim.ResourceClaimName, shared, &shared.Spec)
			}
			if spec.SchedulerName == names.SchedulerVolcano && len(d.unschedulable) == 0 {
				d.unschedulable = c.findDRAResource(ctx, pod.path, &spec)
			}
		}
		observed <- d
	}()
	return observed
}

// readClaimSpec reads the named ResourceClaim or ResourceClaimTemplate, unless specs already has an entry for it, and
// records spec in specs. spec must point to a field of into. The read bypasses the cache, because a single kubectl
// apply creates a template and its model within milliseconds.
func (c *clusterReader) readClaimSpec(ctx context.Context, specs map[string]*resourcev1.ResourceClaimSpec, namespace string, name *string, into client.Object, spec *resourcev1.ResourceClaimSpec) {
	if name == nil || ctx.Err() != nil {
		return
	}
	key := client.ObjectKey{Namespace: namespace, Name: *name}
	if _, isRead := specs[*name]; isRead || !namecheck.CanExist(key) {
		return
	}
	specs[*name] = nil
	switch err := c.live.Get(ctx, key, into); {
	case err == nil:
		specs[*name] = spec
	case !isUnavailable(err):
		ctrl.LoggerFrom(ctx).Error(err, "Claimed GPUs not counted", "name", *name)
	}
}

// isUnavailable reports whether err means that an object is missing, that the cluster does not serve its API, or that
// the manager may not read it.
func isUnavailable(err error) bool {
	return apierrors.IsNotFound(err) || apierrors.IsForbidden(err) || meta.IsNoMatchError(err)
}

// findDRAResource returns a finding for the first extended resource of a Pod that only DRA provides.
func (c *clusterReader) findDRAResource(ctx context.Context, templatePath string, pod *corev1.PodSpec) []gang.Finding {
	// A VLLMService has no Pod template of its own, so its findings have the paths of a Pod.
	specPath := "spec"
	if templatePath != specPath {
		specPath = templatePath + ".spec"
	}
	for i := range pod.Containers {
		for _, resource := range engine.Devices(&pod.Containers[i]) {
			if limit := pod.Containers[i].Resources.Limits[resource]; limit.Sign() <= 0 {
				continue
			}
			if class := c.draClassOf(ctx, resource); class != "" {
				field := fmt.Sprintf("%s.containers[%d].resources.limits[%s]", specPath, i, resource)
				return []gang.Finding{volcano.DRAResourceFinding(field, class)}
			}
		}
	}
	return nil
}

// draResources maps the extended resources that no node lists as allocatable to the DeviceClasses that provide them.
type draResources struct {
	classes map[corev1.ResourceName]string
	expires time.Time
}

// draClassOf returns the DeviceClass behind an extended resource that only DRA provides, or "" if there is none.
func (c *clusterReader) draClassOf(ctx context.Context, resource corev1.ResourceName) string {
	if class, isImplicit := strings.CutPrefix(string(resource), resourcev1.ResourceDeviceClassPrefix); isImplicit {
		return class
	}
	known := c.draResources.Load()
	if known == nil || time.Now().After(known.expires) {
		if ctx.Err() != nil {
			return ""
		}
		classes, err := readDRAResources(ctx, c.live)
		if err != nil && !isUnavailable(err) {
			ctrl.LoggerFrom(ctx).Error(err, "Extended resources not compared with DeviceClasses")
			// Remember only a timeout, because repeating a lookup that is too slow would delay every request.
			if !errors.Is(err, context.DeadlineExceeded) {
				return ""
			}
		}
		known = &draResources{classes, time.Now().Add(draResourcesTTL)}
		c.draResources.Store(known)
	}
	return known.classes[resource]
}

// readDRAResources lists nodes only if a class provides an extended resource, and stops once each such resource is
// found on a node. The manager's cache of nodes does not keep their resources.
func readDRAResources(ctx context.Context, live client.Reader) (map[corev1.ResourceName]string, error) {
	var list resourcev1.DeviceClassList
	if err := live.List(ctx, &list); err != nil {
		return nil, fmt.Errorf("list the DeviceClasses: %w", err)
	}
	classes := map[corev1.ResourceName]string{}
	for _, class := range list.Items {
		if name := class.Spec.ExtendedResourceName; name != nil {
			classes[corev1.ResourceName(*name)] = class.Name
		}
	}
	for next := ""; len(classes) > 0; {
		var nodes corev1.NodeList
		if err := live.List(ctx, &nodes, client.Limit(nodesPerPage), client.Continue(next)); err != nil {
			return nil, fmt.Errorf("list the nodes: %w", err)
		}
		for resource := range classes {
			hasDevicePlugin := func(node corev1.Node) bool {
				allocatable := node.Status.Allocatable[resource]
				return allocatable.Sign() > 0
			}
			if slices.ContainsFunc(nodes.Items, hasDevicePlugin) {
				delete(classes, resource)
			}
		}
		next = nodes.Continue
		if next == "" {
			break
		}
	}
	return classes, nil
}
