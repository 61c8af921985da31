package serve

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/manifest"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/capacity/dra/celselector"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
)

func (r *runner) readDevices(ctx context.Context, c *manifest.Cluster) (err error) {
	if r.desired.CPU {
		return nil
	}
	c.Devices, err = nodeinventory.Catalog(ctx, r.client)
	if err != nil || len(c.Devices.Devices) > 0 {
		return err
	}
	isDenied, mayAssumeNodes := c.Devices.IsDenied, r.desired.Hardware.GPUMemory > 0 || len(r.desired.Hardware.NodeSelector) > 0
	if !isDenied && !mayAssumeNodes {
		return nil
	}
	// If the user may not read ResourceSlices, or a node pool is scaled to zero, only the DeviceClass shows that the
	// cluster uses DRA.
	var class resourcev1.DeviceClass
	if err := r.client.Get(ctx, client.ObjectKey{Name: dra.ClassGPU}, &class); err != nil {
		c.Devices.IsDenied = isDenied || apierrors.IsForbidden(err)
		return ifAllowed("the DeviceClass", err)
	}
	c.Devices = dra.NewCatalog(nil, []resourcev1.DeviceClass{class}, celselector.Compile)
	c.Devices.IsDenied = isDenied
	return nil
}

// mayUseDRA reports whether the model's Pods could get a ResourceClaim. It lets serve skip some API requests in
// clusters without DRA.
func (r *runner) mayUseDRA(c *manifest.Cluster) bool {
	if r.desired.CPU {
		return false
	}
	return len(c.Devices.Devices)+len(c.Devices.ClassNames()) > 0 || c.Devices.IsDenied && (r.desired.Hardware.Mechanism == sizing.DRA || len(c.ModelServings) > 0)
}

// readVolcano records in c whether Volcano's configuration makes it ignore ResourceClaims.
func (r *runner) readVolcano(ctx context.Context, c *manifest.Cluster) error {
	get := func(ctx context.Context, key client.ObjectKey, into gang.Object) error {
		return r.client.Get(ctx, key, into)
	}
	scheduler, err := volcano.Observe(ctx, get, volcano.Support{PodGroups: true, SubGroups: true}, nil)
	if err != nil {
		return err
	}
	for _, finding := range scheduler.IgnoredInPod(&corev1.PodSpec{ResourceClaims: []corev1.PodResourceClaim{{Name: "gpu"}}}) {
		if finding.Field == "spec.resourceClaims" {
			c.VolcanoIgnoresClaims, c.IsVolcanoCertain = finding.Message, finding.Certain
		}
	}
	return nil
}

// needsTemplate reports whether the model's ResourceClaimTemplate is missing, and returns an error if it cannot be created.
func (r *runner) needsTemplate(ctx context.Context, template *resourcev1.ResourceClaimTemplate) (bool, error) {
	if template == nil {
		return false, nil
	}
	var existing resourcev1.ResourceClaimTemplate
	if r.client.Get(ctx, client.ObjectKeyFromObject(template), &existing) == nil {
		return false, r.checkExisting(&existing, template)
	}
	// If the user may not read templates, or the request has failed, a dry run shows whether the template exists.
	switch err := r.client.Create(ctx, template.DeepCopy(), client.DryRunAll, strict); {
	case err == nil:
		return true, nil
	case apierrors.IsAlreadyExists(err):
		return false, nil
	case meta.IsNoMatchError(err):
		return false, errors.New("the cluster does not serve resource.k8s.io/v1, which serve needs for DRA: upgrade to Kubernetes 1.34, or remove --dra")
	case apierrors.IsForbidden(err):
		return false, fmt.Errorf("%w; nothing was changed, because the Pods need a ResourceClaimTemplate for their GPUs: "+
			"ask an administrator for permission to create it, or to apply the output of --dry-run", err)
	default:
		return false, fmt.Errorf("create the ResourceClaimTemplate %q in a dry run: %w", template.Name, err)
	}
}

// checkExisting returns an error if a template has the generated name but claims other GPUs. That happens if someone edits the output
// of --dry-run and keeps the name. Other differences, such as tolerations that a policy has added, do not affect the sizing.
func (r *runner) checkExisting(existing, wanted *resourcev1.ResourceClaimTemplate) error {
	claimsSameGPUs := func(a, b resourcev1.DeviceRequest) bool {
		return slices.EqualFunc(dra.Alternatives(&a), dra.Alternatives(&b), func(a, b resourcev1.DeviceSubRequest) bool {
			return a.DeviceClassName == b.DeviceClassName && a.Count == b.Count && equality.Semantic.DeepEqual(a.Selectors, b.Selectors)
		})
	}
	if slices.EqualFunc(existing.Spec.Spec.Devices.Requests, wanted.Spec.Spec.Devices.Requests, claimsSameGPUs) {
		return nil
	}
	return fmt.Errorf("the ResourceClaimTemplate %q already exists, but it claims different GPUs than the model was sized for: "+
		"delete it with %s, run this command again, and then restart any model that used it",
		existing.Name, r.kubectl(existing.Namespace, "delete", "resourceclaimtemplate", existing.Name))
}

// withTemplate creates the model's ResourceClaimTemplate if it is missing, and deletes it again if write fails.
func (r *runner) withTemplate(ctx context.Context, d decision, isMissing bool, write func() error) error {
	if d.template == nil {
		return write()
	}
	create := func() error {
		if err := client.IgnoreAlreadyExists(r.client.Create(ctx, d.template.DeepCopy(), strict)); err != nil {
			return fmt.Errorf("create the ResourceClaimTemplate %q: %w", d.template.Name, err)
		}
		return nil
	}
	if isMissing {
		err := create()
		if err == nil {
			err = write()
		}
		if err != nil {
			return r.removeTemplate(ctx, d, err)
		}
		fmt.Fprintf(r.Out, "resourceclaimtemplate/%s created\n", d.template.Name)
	} else if err := write(); err != nil {
		return err
	}
	// The manager or the garbage collector may have deleted an existing template just before the model began to use it again.
	if isMissing, err := r.needsTemplate(ctx, d.template); err != nil || !isMissing {
		return err
	}
	return create()
}

// removeTemplate deletes the ResourceClaimTemplate after a failed write, unless the model uses it. It runs even if the
// user has pressed Ctrl-C. It returns cause, with cleanup instructions added if the cleanup fails.
func (r *runner) removeTemplate(ctx context.Context, d decision, cause error) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 10*time.Second)
	defer cancel()
	// Check the model first, because a write whose response was lost may have succeeded.
	ms := &workloadv1alpha1.ModelServing{}
	err := client.IgnoreNotFound(r.client.Get(ctx, client.ObjectKeyFromObject(d.object), ms))
	if err == nil && !usesTemplate(ms, d.template.Name) {
		err = client.IgnoreNotFound(r.client.Delete(ctx, d.template))
	}
	if err != nil {
		return fmt.Errorf("%w; if the model was not written, delete its template with %s",
			cause, r.kubectl(d.Namespace, "delete", "resourceclaimtemplate", d.template.Name))
	}
	return cause
}

func usesTemplate(ms *workloadv1alpha1.ModelServing, name string) bool {
	for i := range ms.Spec.Template.Roles {
		for _, claim := range ms.Spec.Template.Roles[i].EntryTemplate.Spec.ResourceClaims {
			if claim.ResourceClaimTemplateName != nil && *claim.ResourceClaimTemplateName == name {
				return true
			}
		}
	}
	return false
}

// dryRunClient returns a client whose writes are dry runs. It hides admission warnings about the ResourceClaimTemplate,
// which serve may not have created yet.
func (r *runner) dryRunClient(d decision) (client.Client, error) {
	if d.template == nil {
		return client.NewDryRunClient(r.client), nil
	}
	config, err := r.Config.ToRESTConfig()
	if err != nil {
		return nil, fmt.Errorf("read the kubeconfig: %w", err)
	}
	config = rest.CopyConfig(config)
	config.WarningHandler = warningFilter{config.WarningHandler, d.template.Name}
	return client.New(config, client.Options{Scheme: r.client.Scheme(), Mapper: r.client.RESTMapper(), DryRun: new(true)})
}

// warningFilter is a rest.WarningHandler that drops API server warnings that mention name.
type warningFilter struct {
	next rest.WarningHandler
	name string
}

// HandleWarningHeader passes a warning on to the next handler, unless the warning mentions the filter's name.
func (f warningFilter) HandleWarningHeader(code int, agent, text string) {
	if !strings.Contains(text, f.name) {
		f.next.HandleWarningHeader(code, agent, text)
	}
}
