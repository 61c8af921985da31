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

// checkPolicies asks Gangway's webhook, which tries a Pod also for a user who may not create one, and warns of a refusal.
func checkPolicies(ctx context.Context, config *rest.Config, c client.Client, change Change) (unchecked string, _ error) {
	var heard warnings
	c, err := newDryRunClient(config, c, &heard)
	if err != nil {
		return "", err
	}
	for range change.Attempts {
		heard = nil
		if err := tryModel(ctx, c, change); err != nil {
			return "", fmt.Errorf("check the model's Pods in a dry run: %w", err)
		}
		if why := heard.of("pod-rejected"); why != "" && !mayPass(why, change) {
			return "", &Refusal{change.Model.Namespace, why, wayPast(why)}
		}
		if dropsImageVolume(ctx, c, change.Model, heard) {
			return "", &Refusal{change.Model.Namespace, "the cluster does not support image volumes", "enable the ImageVolume feature gate, " +
				"or copy the weights to a bucket or a claim"}
		}
		unchecked = heard.of("pod-not-checked")
		if !poddryrun.IsTimeout(unchecked) {
			break
		}
	}
	return unchecked, nil
}

// tryModel tries a change as a new model too, since admission checks only the templates that differ from the stored ones.
func tryModel(ctx context.Context, c client.Client, change Change) error {
	ms := initcontainer.WithExpectedBytes(change.Model, change.FileBytes)
	ms.ResourceVersion, ms.UID = "", ""
	// The API server looks for the name only after admission.
	return client.IgnoreAlreadyExists(c.Create(ctx, ms))
}

// mayPass reports whether the cause can be a quota that other Pods are about to release. Quotas.check judges those.
func mayPass(why string, change Change) bool {
	return (change.Exists || UsesSwapping(change.Model)) && (capacity.IsQuotaRefusal(why) || poddryrun.IsHidden(why))
}

// wayPast returns advice for the words of the API server.
func wayPast(why string) string {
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

// warnings are those of the API server for one request.
type warnings []string

// HandleWarningHeader implements rest.WarningHandler.
func (w *warnings) HandleWarningHeader(_ int, _, text string) { *w = append(*w, text) }

// of returns what follows the requirement of one of admission's rules, or "" if that has not warned.
func (w *warnings) of(ruleID string) string {
	rules := validating.Rules()
	rule := rules[slices.IndexFunc(rules, func(r validating.Rule) bool { return r.ID == ruleID })]
	for _, text := range *w {
		if _, detail, found := strings.Cut(text, rule.Requirement+": "); found {
			return detail
		}
	}
	return ""
}
