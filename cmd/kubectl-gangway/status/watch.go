package status

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/modelstatus"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	"github.com/gangway-serving/gangway/plan/names"
)

// pause is how long --watch waits after a change before it reads the model again. That batches updates, because the
// Pods of a large model change at nearly the same time.
const pause = 500 * time.Millisecond

// clearScreen is the ANSI sequence that clears the terminal and moves the cursor to the top left.
const clearScreen = "\x1b[H\x1b[2J"

// follow implements --watch. On a terminal, it redraws the status after each change. With JSON, YAML or name output,
// it prints the output again whenever it differs. Otherwise, it prints the status once, and then a line for each part
// whose state changes.
func (r *runner) follow(ctx context.Context, args []string) error {
	changed, err := r.watchObjects(ctx, args)
	if err != nil {
		return err
	}
	terminal, encoded := cli.IsTerminal(r.Out), r.output == "json" || r.output == "yaml" || r.output == "name"
	var before map[string]string
	var last []byte
	for first := true; ; first = false {
		v, err := r.view(ctx, args)
		switch {
		case ctx.Err() != nil:
			return nil
		case !first && cli.IsNotFound(err):
			fmt.Fprintln(r.ErrOut, args[0], "was deleted")
			return nil
		case err != nil:
			return err
		}
		if terminal || encoded || first {
			var out bytes.Buffer
			if err := v.write(&out); err != nil {
				return err
			}
			if terminal && !encoded {
				_, _ = io.WriteString(r.Out, clearScreen)
			}
			if first || terminal && !encoded { // Clearing the screen also erases the notes.
				v.writeNotes()
			}
			if !encoded || !bytes.Equal(last, out.Bytes()) {
				if r.output == "yaml" && !first {
					fmt.Fprintln(r.Out, "---")
				}
				_, _ = r.Out.Write(out.Bytes())
			}
			last = out.Bytes()
		}
		now := v.states()
		if !terminal && !encoded && !first {
			writeChanges(r.Out, r.Clock.Now(), before, now)
		}
		before = now
		select {
		case <-ctx.Done():
			return nil
		case <-changed:
		}
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(pause):
		}
	}
}

// states returns the state of each model, its rollout, and its parts such as ServingGroups, roles and Workloads, keyed
// by display name.
func (v view) states() map[string]string {
	all := map[string]string{}
	for i := range v.models {
		m := &v.models[i]
		name := modelstatus.Argument(m)
		if v.allNamespaces {
			name = m.Namespace + " " + name
		}
		all[name] = fmt.Sprintf("%s: %s", m.State, m.Summary)
		if m.Rollout != "" {
			all[name+" rollout"] = m.Rollout
		}
		for _, part := range m.Parts {
			all[part.Kind+" "+part.Name] = string(part.State)
			for _, below := range part.Parts {
				switch below.Kind {
				case "PodGroup":
				case "Workload": // A Workload's name already contains the ServingGroup's name.
					all[below.Kind+" "+below.Name] = string(below.State)
				default:
					all[part.Name+" "+below.Name] = string(below.State)
				}
			}
		}
	}
	return all
}

// target is a set of objects to watch.
type target struct {
	list client.ObjectList
	opts []client.ListOption
}

// watchObjects starts watching the models that args selects and, for a single model, its Pods and other main objects.
// The returned channel receives a value after any of them changes.
func (r *runner) watchObjects(ctx context.Context, args []string) (<-chan struct{}, error) {
	targets, err := r.targets(args)
	if err != nil {
		return nil, err
	}
	changed := make(chan struct{}, 1)
	isWatching := false
	for i, t := range targets {
		w, err := r.client.Watch(ctx, t.list, t.opts...)
		// A single model needs its first target. A list needs either kind of model.
		isOptional := isWatching || len(args) == 0 && i == 0
		if isOptional && (meta.IsNoMatchError(err) || apierrors.IsForbidden(err)) {
			continue // Volcano and the Gateway API are optional, and missing permissions are reported separately.
		}
		if err != nil {
			return nil, fmt.Errorf("watch the model: %w", err)
		}
		isWatching = true
		go r.forward(ctx, t, w, changed)
	}
	return changed, nil
}

func (r *runner) targets(args []string) ([]target, error) {
	var opts []client.ListOption
	if !r.allNamespaces {
		namespace, err := r.Namespace()
		if err != nil {
			return nil, err
		}
		opts = append(opts, client.InNamespace(namespace))
	}
	with := func(more ...client.ListOption) []client.ListOption {
		return append(opts[:len(opts):len(opts)], more...)
	}
	if len(args) == 0 {
		return []target{{&workloadv1alpha1.ModelServingList{}, opts}, {&aiinfrav1alpha1.VLLMServiceList{}, opts}}, nil
	}
	kind, name, err := cli.Parse(args[0], cli.ModelServing, cli.VLLMService)
	if err != nil {
		return nil, err
	}
	named := with(client.MatchingFields{"metadata.name": name})
	if kind.Name == cli.VLLMService.Name {
		return []target{
			{&aiinfrav1alpha1.VLLMServiceList{}, named},
			{&corev1.PodList{}, with(client.MatchingLabels{names.LabelVLLMService: name})},
			{&gatewayv1.HTTPRouteList{}, named},
		}, nil
	}
	labeled := with(client.MatchingLabels{names.LabelModelServing: name})
	targets := []target{{&workloadv1alpha1.ModelServingList{}, named}, {&corev1.PodList{}, labeled}, {&gatewayv1.HTTPRouteList{}, named}}
	for _, api := range schedulers.APIs {
		targets = append(targets, target{api.NewGangList(), labeled})
	}
	return targets, nil
}

// forward signals changed for each event of a watch, and restarts the watch when it ends, which the API server causes
// periodically. It also signals after a restart, because a new watch has no event for an object that was deleted in
// between.
func (r *runner) forward(ctx context.Context, t target, w watch.Interface, changed chan<- struct{}) {
	report := func() {
		select {
		case changed <- struct{}{}:
		default: // A signal is already pending.
		}
	}
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		if w == nil {
			var err error
			if w, err = r.client.Watch(ctx, t.list, t.opts...); err != nil {
				w = nil // The API server may be restarting, so retry later.
				return
			}
			report()
		}
		for range w.ResultChan() {
			report()
		}
		w.Stop()
		w = nil
	}, time.Second)
}
