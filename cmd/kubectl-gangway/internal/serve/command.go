// Package serve implements kubectl gangway serve, which turns the name of a model into a running ModelServing.
//
// The command reads the Hugging Face Hub and the cluster once, and chooses the model's settings without further reads.
// It then generates a manifest, applies it, and follows the model's status. No controller knows about this command:
// every decision that it makes is recorded in the manifest.
package serve

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"
	resourcev1 "k8s.io/api/resource/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/admission"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/hub"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/manifest"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/namespacecheck"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/weightsurl"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/shell"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/route"
)

const long = `Deploy a model from the Hugging Face Hub or from your own weights, and serve it through an OpenAI-compatible API. When the
model is ready, the command prints an example request.

The command reads the model's metadata and inspects the cluster's GPUs, Gateways, and schedulers. It then creates a regular
ModelServing with a suitable GPU count, inference engine image, tool-calling and reasoning parsers, and route. You can
override each choice with a flag. Arguments after -- are passed to the inference engine. If the GPUs are allocated through
Dynamic Resource Allocation (DRA), the command also creates a ResourceClaimTemplate.

For a model on the Hub, MODEL is OWNER/NAME or the URL of the model's page. The HF_TOKEN and HF_ENDPOINT environment
variables work as they do in Hugging Face's own tools.

For your own weights, MODEL is s3://BUCKET/PATH, gs://BUCKET/PATH, az://CONTAINER/PATH, pvc://CLAIM/PATH, or
oci://IMAGE:TAG. Use --like to specify where to read the model's metadata.`

const examples = `  kubectl gangway serve Qwen/Qwen3-8B

  # Print the manifest, with comments that explain each choice
  kubectl gangway serve Qwen/Qwen3-8B --dry-run > qwen.yaml

  # Run a small model without a GPU
  kubectl gangway serve HuggingFaceTB/SmolLM2-135M-Instruct --cpu

  # Cache the weights on the nodes, and pass a flag to the engine
  kubectl gangway serve Qwen/Qwen3-32B --host-path=/var/lib/models -- --kv-cache-dtype=fp8

  # Keep more conversations cached by offloading the KV cache to host memory
  kubectl gangway serve Qwen/Qwen3-32B --kv-offload=auto

  # Serve your own fine-tuned model from a bucket
  kubectl gangway serve s3://models/support-8b --like=Qwen/Qwen3-8B --secret=s3

  # Share GPUs with other models through model swapping
  kubectl gangway serve Qwen/Qwen3-8B --share-gpus --host-path=/var/lib/models`

// runner holds the flags and the state of one run of the serve command.
type runner struct {
	*cli.Options
	desired                             manifest.Options
	task, revision, like, baseModel     string
	dryRun, overwrite, storeToken, wait bool
	timeout                             time.Duration

	hub     *hub.Hub
	client  client.Client
	network podNetwork
}

// NewCommand returns the serve command.
func NewCommand(o *cli.Options) *cobra.Command {
	r := &runner{Options: o}
	cmd := &cobra.Command{
		Use:     "serve MODEL [flags] [-- ENGINE_FLAGS]",
		Short:   "Serve a model from Hugging Face or your own weights through an OpenAI-compatible API",
		Long:    long,
		Example: examples,
		Args: func(cmd *cobra.Command, args []string) error {
			own, _ := splitAtDash(cmd, args)
			return cli.Arguments(1, "MODEL")(cmd, own)
		},
		ValidArgsFunction: cobra.NoFileCompletions,
	}
	readFlags := r.addFlags(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		_, r.desired.EngineArgs = splitAtDash(cmd, args)
		if err := readFlags(); err != nil {
			return err
		}
		return r.run(cmd.Context(), args[0])
	}
	return cmd
}

func splitAtDash(cmd *cobra.Command, args []string) (own, ofEngine []string) {
	if dash := cmd.ArgsLenAtDash(); dash >= 0 {
		return args[:dash], args[dash:]
	}
	return args, nil
}

func (r *runner) run(ctx context.Context, argument string) error {
	d, err := r.decide(ctx, argument)
	if err == nil && !r.dryRun {
		err = r.readCapacity(ctx, &d)
	}
	if ctx.Err() != nil {
		fmt.Fprintln(r.ErrOut, "Interrupted. Nothing was changed.")
		return interrupted
	}
	if err != nil {
		return err
	}
	if r.dryRun {
		r.printNotes(d.Notes)
		r.noteKueue(ctx, d)
		r.notePods(ctx, d)
		_, err := r.Out.Write(d.documents())
		return err
	}
	if err := r.apply(ctx, d); err != nil {
		return err
	}
	if !r.wait {
		fmt.Fprintln(r.Out, r.nextCommands(d.object))
		return nil
	}
	ready, err := r.follow(ctx, d.object)
	if err != nil {
		return err
	}
	r.printRequest(ctx, d.Choices, ready.Status.Address)
	return nil
}

// decision holds the objects that serve wants to apply, the choices behind them, and the cluster state that they are
// checked against.
type decision struct {
	*manifest.Choices
	manifest []byte
	// object is the ModelServing decoded from manifest.
	object *workloadv1alpha1.ModelServing
	// templateManifest is empty and template is nil unless the Pods claim their GPUs through DRA.
	templateManifest []byte
	template         *resourcev1.ResourceClaimTemplate
	// neighbours are the models in the same namespace that are attached to a Gateway.
	neighbours []route.Input
	inventory  nodeinventory.Inventory
	quotas     namespacecheck.Quotas
}

// documents returns all manifests, in the order in which they must be applied.
func (d decision) documents() []byte {
	if d.template == nil {
		return d.manifest
	}
	return slices.Concat(d.templateManifest, []byte("---\n"), d.manifest)
}

// decide reads the model's metadata and the cluster, and returns the objects to apply. It does not change the cluster.
func (r *runner) decide(ctx context.Context, argument string) (decision, error) {
	if err := r.readNetwork(ctx); err != nil {
		return decision{}, err
	}
	m, err := r.readModel(ctx, argument)
	if err != nil {
		return decision{}, err
	}
	if r.baseModel != "" && m.Adapter == nil {
		return decision{}, errors.New("--base-model is set, but MODEL is not a LoRA adapter on the Hugging Face Hub: remove the flag")
	}
	ofAdditional, err := r.readAdditional(ctx, m)
	if err != nil {
		return decision{}, err
	}
	cluster, err := r.readCluster(ctx)
	if err != nil {
		return decision{}, err
	}
	if err := r.readQueue(ctx, m, &cluster); err != nil {
		return decision{}, err
	}
	d, err := r.chooseOrRepeat(ctx, m, cluster)
	if err != nil {
		return decision{}, err
	}
	d.Notes = slices.Concat(d.Notes, ofAdditional, credentialNotes(r.desired.EngineArgs))
	return d, r.checkAccess(ctx, d.Choices)
}

// choose picks the model's settings and generates its manifests. It uses only data that has already been read.
func (r *runner) choose(m *model.Model, cluster manifest.Cluster) (decision, error) {
	desired, err := r.withAccess(m)
	if err != nil {
		return decision{}, err
	}
	choices, err := manifest.Choose(m, cluster, desired)
	if err != nil {
		return decision{}, err
	}
	return r.render(choices, cluster)
}

// render generates the manifests for the given choices.
func (r *runner) render(choices *manifest.Choices, cluster manifest.Cluster) (_ decision, err error) {
	d := decision{Choices: choices, object: &workloadv1alpha1.ModelServing{}, neighbours: cluster.Models}
	if r.dryRun && d.DownloadSecret() != "" {
		d.Notes = append(d.Notes, "the download needs a Secret: "+r.secretCommand(d.Choices))
	}
	if r.network.missing != "" {
		d.Notes = append(d.Notes, r.network.missing)
	}
	d.manifest, err = d.YAML()
	if err != nil {
		return decision{}, err
	}
	if err := yaml.UnmarshalStrict(d.manifest, d.object); err != nil {
		return decision{}, fmt.Errorf("read the manifest: %w", err)
	}
	d.templateManifest, err = d.ClaimTemplateYAML()
	if err != nil {
		return decision{}, err
	}
	if err := yaml.UnmarshalStrict(d.templateManifest, &d.template); err != nil {
		return decision{}, fmt.Errorf("read the manifest of the ResourceClaimTemplate: %w", err)
	}
	// Validate the names and paths from the flags with the webhook's own rules. Running them locally also covers a dry
	// run by a user with only read access.
	if errs, _ := admission.ModelServing(d.object, nil, route.Input{}, cluster.HasVolcano); len(errs) > 0 {
		return decision{}, fmt.Errorf("the flags give an invalid model: %s", words.Printable(errs.ToAggregate().Error()))
	}
	return d, nil
}

func (r *runner) readModel(ctx context.Context, argument string) (_ *model.Model, err error) {
	r.desired.Source, err = weightsurl.Parse(argument)
	if err != nil {
		return nil, err
	}
	if err := r.checkSource(argument); err != nil {
		return nil, err
	}
	if r.desired.Source.IsOwn() {
		return r.readLike(ctx)
	}
	repository, err := r.readHub(ctx, argument)
	if err != nil {
		return nil, err
	}
	if repository.IsAdapter() {
		return r.readAdapter(ctx, repository)
	}
	return model.Describe(repository, model.Task(r.task))
}

// openHub creates the Hugging Face Hub client if it does not exist yet. It is called on demand, because serving the
// user's own weights may not need the Hub.
func (r *runner) openHub() (err error) {
	if r.hub != nil {
		return nil
	}
	r.hub, err = hub.FromEnvironment()
	if err != nil {
		return err
	}
	r.hub.Transport = r.network.Transport()
	return nil
}

func (r *runner) readHub(ctx context.Context, argument string) (*hub.Repository, error) {
	if err := r.openHub(); err != nil {
		return nil, err
	}
	name, err := r.hub.ParseName(argument)
	if err != nil {
		return nil, err
	}
	name.Revision = cmp.Or(r.revision, name.Revision)
	return r.hub.Read(ctx, name)
}

func (r *runner) printNotes(notes []string) {
	for _, note := range notes {
		fmt.Fprintln(r.ErrOut, "note:", words.Printable(note))
	}
}

// kubectl returns a kubectl command line for the user to run against the same cluster, in the given namespace.
func (r *runner) kubectl(namespace string, args ...string) string {
	return shell.Kubectl(r.Options, namespace, args...)
}
