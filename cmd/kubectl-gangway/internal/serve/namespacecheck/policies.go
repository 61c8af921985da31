package namespacecheck

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/internal/wire/poddryrun"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// checkPolicies creates the model in a dry run, and returns a *Refusal if the cluster would reject its Pods or drop
// their image volume. It relies on Gangway's webhook, which dry-runs a Pod even if the user may not create Pods, and
// reports a rejection as a warning.
func checkPolicies(ctx context.Context, config *rest.Config, c client.Client, change Change) (unchecked string, _ error) {
	var received warnings
	c, err := newDryRunClient(config, c, &received)
	if err != nil {
		return "", err
	}
	for range change.Attempts {
		received = nil
		if err := dryRunModel(ctx, c, change); err != nil {
			return "", fmt.Errorf("check the model's Pods in a dry run: %w", err)
		}
		if why := received.detailOf("pod-rejected"); why != "" && !mayBeTemporary(why, change) {
			return "", &Refusal{change.Model.Namespace, why, remedyFor(why)}
		}
		if dropsImageVolume(ctx, c, change.Model, received) {
			return "", &Refusal{change.Model.Namespace, "the cluster does not support image volumes", "enable the ImageVolume feature gate, " +
				"or copy the weights to a bucket or a claim"}
		}
		unchecked = received.detailOf("pod-not-checked")
		if !poddryrun.IsTimeout(unchecked) {
			break
		}
	}
	return unchecked, nil
}

// dryRunModel submits the model to the dry-run client c as a new object, even if it already exists, because the webhook
// checks only templates that differ from the stored ones.
func dryRunModel(ctx context.Context, c client.Client, change Change) error {
	ms := initcontainer.WithExpectedBytes(change.Model, change.FileBytes)
	ms.ResourceVersion, ms.UID = "", ""
	// The API server detects a name conflict only after admission has run.
	return client.IgnoreAlreadyExists(c.Create(ctx, ms))
}

// mayBeTemporary reports whether a Pod's rejection may be due to quota that other Pods are about to release.
// Quotas.check decides these cases instead.
func mayBeTemporary(why string, change Change) bool {
	return (change.Exists || UsesSwapping(change.Model)) && (capacity.IsQuotaRefusal(why) || poddryrun.IsHidden(why))
}

// remedyFor returns advice for a rejected Pod, based on keywords in the API server's message or in a resource name.
func remedyFor(why string) string {
	has := func(words ...string) bool {
		return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(why, word) })
	}
	switch {
	case has("hostPath"):
		return "use --claim instead of --host-path, or use another namespace"
	case has("hostIPC"):
		return "MPS requires hostIPC, so use another namespace, or use --node-selector to select GPUs without MPS"
	case has("RuntimeClass"):
		return "create the RuntimeClass, or set --runtime-class to a name from kubectl get runtimeclasses"
	case has("runAsNonRoot", "allowPrivilegeEscalation"):
		return "add --restricted"
	case has("ephemeral-storage"):
		return "add --claim, because weights stored in a Pod count toward its ephemeral-storage"
	case has("cpu", "memory"):
		return "set --requests and --limits to values that the namespace allows, as in --limits=cpu=4,memory=32Gi"
	case has("gpu", "pods", "deviceclass"):
		return "request less with --replicas, --gpus or a smaller model"
	}
	return "fix that problem, or edit and apply the --dry-run manifest"
}

// warnings collects the warnings that the API server returns for a request.
type warnings []string

// HandleWarningHeader implements rest.WarningHandler.
func (w *warnings) HandleWarningHeader(_ int, _, text string) { *w = append(*w, text) }

// detailOf returns the details of the warning from the given webhook rule, which follow the rule's requirement in the
// text. It returns "" if the rule did not warn.
func (w *warnings) detailOf(ruleID string) string {
	rules := validating.Rules()
	rule := rules[slices.IndexFunc(rules, func(r validating.Rule) bool { return r.ID == ruleID })]
	for _, text := range *w {
		if _, detail, found := strings.Cut(text, rule.Requirement+": "); found {
			return detail
		}
	}
	return ""
}
