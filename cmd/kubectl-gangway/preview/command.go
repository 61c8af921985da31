// Package preview implements kubectl gangway plan. The command shows what kubectl apply would do with ModelServings and
// VLLMServices, and what would happen to their Pods, without changing anything.
package preview

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/client-go/rest"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/admission"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/memoryclient"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
)

const long = `Preview what kubectl apply would do to ModelServings and VLLMServices. The plan shows whether the objects are accepted,
which Pods are created, recreated, or deleted and in what order, and how much of each model stays available. The command
also validates ModelAutoscalers and applies their minReplicas and maxReplicas to the models.

The command does not change anything. It sends a dry-run request to the API server, reads the existing objects, and then
simulates the rollout with Gangway's planner. The simulation assumes that new Pods are scheduled and become Ready, and
reports whether the cluster currently has capacity for them. To print every step and value, use -o wide.

With --from-dir, the command reads the existing objects from a directory instead of a cluster. The directory can contain
the output of kubectl get -o yaml or the manifests that you applied earlier. An empty directory means that nothing exists yet.
Kustomizations under --from-dir and -f are built, unless they need remote files or plugins. Render Helm charts first.

With --from-kthena, the command shows what Gangway would do to each ModelServing after replacing Kthena. You do not need
manifests or a Gangway installation. The plan covers all namespaces unless you set --namespace. In this mode, exit code 2
means that Pods would change.

The exit code is 0 if kubectl apply would not change anything, 2 if it would, and 1 if an error occurs.`

const examples = `  # Preview an update
  kubectl gangway plan -f model.yaml

  # Check a pull request without a cluster by comparing it with the main branch
  git worktree add ../main origin/main
  kubectl gangway plan -f models/ --from-dir=../main/models`

type options struct {
	*cli.Options
	files          genericclioptions.FileNameFlags
	fromDir        string
	fromKthena     bool
	output         string
	serverSide     bool
	forceConflicts bool
	fieldManager   string
	// isKustomized is true if the input comes from a kustomization.
	isKustomized bool
	// inventory is the cluster's capacity if the caller has already read it, or else nil.
	inventory *nodeinventory.Inventory
}

// NewCommand returns the plan command. A caller that has already listed the cluster's nodes and Pods passes them as
// inventory, so that the command does not list them again. Other callers pass nil.
func NewCommand(o *cli.Options, inventory *nodeinventory.Inventory) *cobra.Command {
	p := &options{Options: o, inventory: inventory, files: genericclioptions.FileNameFlags{
		Usage:     "Files, directories, or URLs that contain the objects. Use - for standard input.",
		Filenames: &[]string{}, Kustomize: new(""), Recursive: new(false),
	}}
	cmd := &cobra.Command{
		Use:     "plan (-f FILENAME | -k DIRECTORY | --from-kthena)",
		Short:   "Preview what kubectl apply would do to running models",
		Long:    long,
		Example: examples,
		Args:    cli.Arguments(0),
		RunE:    func(cmd *cobra.Command, _ []string) error { return p.run(cmd.Context()) },
	}
	flags := cmd.Flags()
	p.files.AddFlags(flags)
	flags.StringVar(&p.fromDir, "from-dir", "", "Read the existing objects from the files under this directory instead of from a cluster.")
	flags.BoolVar(&p.fromKthena, "from-kthena", false, "Show what Gangway would do to the ModelServings that Kthena currently manages.")
	cli.AddOutputFlag(cmd, &p.output, "json", "yaml", "wide")
	flags.BoolVar(&p.serverSide, "server-side", false, "Show what kubectl apply --server-side would do.")
	flags.BoolVar(&p.forceConflicts, "force-conflicts", false, "With --server-side, change fields that other field managers own.")
	flags.StringVar(&p.fieldManager, "field-manager", "", "Field manager that you use with kubectl apply, if it is not the default.")
	cmd.ValidArgsFunction = cobra.NoFileCompletions
	_ = cmd.MarkFlagDirname("from-dir")
	return cmd
}

func (o *options) validate() error {
	files := o.files.ToOptions()
	switch {
	case o.fromKthena && (len(files.Filenames) > 0 || files.Kustomize != "" || o.serverSide):
		return errors.New("--from-kthena does not take manifests: remove -f, -k and --server-side")
	case !o.fromKthena && len(files.Filenames) == 0 && files.Kustomize == "":
		return errors.New("the input is missing: add -f FILENAME or -k DIRECTORY")
	case len(files.Filenames) > 0 && files.Kustomize != "":
		return errors.New("-f and -k cannot be used together")
	case o.forceConflicts && !o.serverSide:
		return errors.New("--force-conflicts requires --server-side")
	case o.serverSide && o.fromDir != "":
		return errors.New("--server-side cannot be used with --from-dir, because only the API server can detect conflicts between field managers")
	}
	return nil
}

func (o *options) run(ctx context.Context) error {
	if err := o.validate(); err != nil {
		return err
	}
	if o.fromKthena {
		return o.planKthenaMigration(ctx)
	}
	input, err := o.readInput()
	if err != nil {
		return err
	}
	planned, others, err := selectPlanned(input)
	if err != nil {
		return err
	}
	if len(others) > 0 {
		o.note("only models and ModelAutoscalers are planned, not " + cli.Shorten(others, 3))
	}
	namespace, enforced, err := o.Config.ToRawKubeConfigLoader().Namespace()
	if err != nil {
		return fmt.Errorf("read the kubeconfig: %w", err)
	}
	for _, obj := range planned {
		if err := setNamespace(obj, namespace, enforced); err != nil {
			return err
		}
	}
	for _, obj := range input {
		obj.SetNamespace(cmp.Or(obj.GetNamespace(), namespace))
	}
	planner, err := o.planner(ctx, namespace, input)
	if err != nil {
		return err
	}
	plan, err := o.plan(ctx, planner, planned)
	if err != nil {
		return err
	}
	if err := o.print(plan, namespace); err != nil {
		return err
	}
	return plan.exit()
}

func (o *options) plan(ctx context.Context, p *planner, input []*unstructured.Unstructured) (Plan, error) {
	rejectedClaims, err := p.planClaims(ctx)
	if err != nil {
		return Plan{}, err
	}
	plan, err := p.planAll(ctx, input)
	if err != nil {
		return plan, err
	}
	plan.Objects = append(plan.Objects, rejectedClaims...)
	if p.applier.cluster != nil {
		if err := o.addCapacityReports(ctx, p.after.store, p.claims, plan.Objects); err != nil {
			return plan, err
		}
	}
	for _, text := range p.skipped {
		o.note(text)
	}
	for _, reason := range p.applier.notAsked {
		o.note(reason + ", so the webhooks and policies of the cluster did not check it")
	}
	o.NoteMissing(p.after.observer.Missing(), "the forecast may differ from what happens")
	return plan, nil
}

// embeddedSchemas compiles the embedded CRD schemas only once, because that takes longer than most plans.
var embeddedSchemas = sync.OnceValues(admission.NewSchemas)

// planner returns a planner that starts from the cluster's objects or, with --from-dir, from files.
func (o *options) planner(ctx context.Context, namespace string, input []*unstructured.Unstructured) (*planner, error) {
	schemas, err := embeddedSchemas()
	if err != nil {
		return nil, err
	}
	a := &applier{
		input: input, schemas: schemas, now: o.Clock.Now(), warnings: &warnings{},
		serverSide: o.serverSide, forceConflicts: o.forceConflicts, fieldManager: o.manager(),
	}
	var stored *simulator
	if o.fromDir != "" {
		stored, err = o.directory(ctx, namespace, schemas, input)
	} else {
		stored, err = o.cluster(a)
	}
	if err != nil {
		return nil, err
	}
	a.reader = stored.store
	after, err := stored.fork()
	return &planner{applier: a, after: after, now: a.now}, err
}

func (o *options) cluster(a *applier) (*simulator, error) {
	wrap := o.Config.WrapConfigFn
	o.Config.WrapConfigFn = func(cfg *rest.Config) *rest.Config {
		cfg = wrap(cfg)
		cfg.WarningHandler = a.warnings
		return cfg
	}
	c, err := o.Client()
	if err != nil {
		return nil, err
	}
	discovery, err := o.Config.ToDiscoveryClient()
	if err != nil {
		return nil, fmt.Errorf("read the APIs of the cluster: %w", err)
	}
	a.cluster = c
	return newSimulator(memoryclient.New(memoryclient.Memoize(observe.Cluster(c, discovery))))
}

// manager returns the field manager name that kubectl apply would use.
func (o *options) manager() string {
	switch {
	case o.fieldManager != "":
		return o.fieldManager
	case o.serverSide:
		return "kubectl"
	}
	return "kubectl-client-side-apply"
}

func (o *options) note(text string) { fmt.Fprintln(o.ErrOut, "note:", text) }

func (o *options) print(plan Plan, namespace string) error {
	if o.output == "json" || o.output == "yaml" {
		return cli.Encode(o.Out, o.output, plan)
	}
	var text bytes.Buffer
	p := &printer{out: &text, style: o.Style(), wide: o.output == "wide", namespace: namespace}
	p.plan(plan)
	_, err := text.WriteTo(o.Out)
	return err
}

// exit returns the command's result: an error if any object would be rejected, exit code 2 if any would be created or
// changed, and nil otherwise.
func (p Plan) exit() error {
	var rejected []string
	code := error(nil)
	for _, object := range p.Objects {
		switch object.Result {
		case Rejected:
			rejected = append(rejected, fmt.Sprintf("%s %q", object.Kind, object.Name))
		case Created, Configured:
			code = cli.ExitCode(2)
		}
	}
	if len(rejected) > 0 {
		return fmt.Errorf("%s would be rejected", cli.Shorten(rejected, 3))
	}
	return code
}
