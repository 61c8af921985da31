package validating

import (
	"bytes"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

var ruleEditCannotStart = newRule(Rule{
	ID: "edit-cannot-start", Effect: Rejects, Field: serverArgsFields,
	Requirement: "this edit would replace the Pods with Pods that cannot start",
	Example:     "an edit that adds --node-rank=$(LWS_WORKER_INDEX)",
	Fix:         "follow the advice in the message",
})

// addedFailures returns the startup failures that an edit introduces and that are certain to occur. A model that
// already has such a failure can still be changed in other ways.
func addedFailures(servers, old []server) (added []startupFailure) {
	type identity struct{ rule, value string }
	isOld := map[identity]bool{}
	for _, s := range old {
		for _, failure := range append(startupFailures(s), joinedArgumentFailures(s)...) {
			isOld[identity{failure.Rule, failure.value}] = true
		}
	}
	for _, s := range servers {
		for _, failure := range append(startupFailures(s), joinedArgumentFailures(s)...) {
			isCertain := failure.isCertain || failure.isConfirmedBy != nil && slices.ContainsFunc(old, failure.isConfirmedBy)
			if isCertain && !isOld[identity{failure.Rule, failure.value}] && len(added) < maxErrors {
				added = append(added, failure)
			}
		}
	}
	return added
}

// joinedArgumentFailures returns the findings of argumentWarnings that keep an engine from starting. A flag that
// contains a space or starts with a typographic dash is unknown to the engine.
func joinedArgumentFailures(s server) (failures []startupFailure) {
	if !s.IsCertain() {
		return nil
	}
	words, path := s.Container().Args, s.argsPath
	if s.service != nil {
		words = s.service.ExtraArgs
	}
	offset := len(s.Arguments().Words) - len(words)
	for i, word := range words {
		isMisspelled := flagWithSpace.MatchString(word) || flagWithDash.MatchString(word)
		// Python treats everything after a one-letter flag as its value, so "-O 3" works.
		isShortFlag := len(word) > 2 && word[0] == '-' && word[2] == ' '
		if isMisspelled && !isShortFlag && len(failures) < maxErrors && offset+i >= 0 && s.IsNoValue(offset+i) {
			warning := argumentWarnings([]string{word}, path)[0]
			warning.Field = path.Index(i).String()
			failures = append(failures, startupFailure{Warning: warning, value: word, isCertain: true})
		}
	}
	return failures
}

// rejectFailures replaces the warnings for the given startup failures with errors.
func rejectFailures(failures []startupFailure, errs field.ErrorList, warnings []Warning) (field.ErrorList, []Warning) {
	for _, failure := range failures {
		warnings = slices.DeleteFunc(warnings, func(w Warning) bool { return w == failure.Warning })
		errs = append(errs, &field.Error{
			Type: field.ErrorTypeForbidden, Field: failure.Field, BadValue: "", Origin: ruleEditCannotStart.ID,
			Detail: ruleEditCannotStart.Requirement + ": " + strings.TrimSuffix(failure.Message, acceptedAsUnchanged),
		})
	}
	return errs, warnings
}

// modelServingEdit rejects an edit that would create Pods that cannot start. errs and warnings are the results of all
// other rules, and are returned with the changes.
//
// Releases before 0.4.0 accepted the vllm and sglang plugins as unknown plugins, and ignored them. Such a model runs as
// written until an edit gives it a new revision, so the edit is compared with the model as written.
func modelServingEdit(ms, old *workloadv1alpha1.ModelServing, state ClusterState, errs field.ErrorList, warnings []Warning) (field.ErrorList, []Warning) {
	edited, running := modelServingServers(ms), modelServingServers(old)
	if engineplugin.SourceOf(old) != nil && changesRevision(ms, old) && ignoresPlugins(old) {
		// An unknown image's entrypoint may have handled arguments that the plugin now passes directly to the engine,
		// so its old failures do not count.
		running = slices.DeleteFunc(modelServingServers(engineplugin.WithoutPlugins(old)), func(s server) bool { return !s.IsCertain() })
	}
	return rejectFailures(append(addedFailures(edited, running), addedClaimedGPUFailures(state, edited, running)...), errs, warnings)
}

// changesRevision reports whether an edit creates a new revision, which makes the engine plugins expand the templates
// again. Changing the replica count, for example, does not.
func changesRevision(ms, old *workloadv1alpha1.ModelServing) bool {
	now, _, _, errNow := revision.Resolve(ms, nil)
	before, _, _, errBefore := revision.Resolve(old, nil)
	return errNow == nil && errBefore == nil && !bytes.Equal(now.Data.Raw, before.Data.Raw)
}

// ignoresPlugins reports whether a model runs without its engine plugins, that is, whether the update revision in its
// status equals the revision that its spec would have without them.
func ignoresPlugins(ms *workloadv1alpha1.ModelServing) bool {
	plain, _, _, err := revision.Resolve(engineplugin.WithoutPlugins(ms), nil)
	return err == nil && plain.Labels[names.LabelRevision] == ms.Status.UpdateRevision
}
