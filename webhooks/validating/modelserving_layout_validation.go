package validating

import (
	"cmp"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/internal/spec/engineplugin"
)

var (
	ruleEngineGPUs = newRule(Rule{
		ID: "engine-gpu-count", Effect: Rejects, Field: "*Template.spec.containers[].resources.limits",
		Requirement: "the Pods of a role replica need as many GPUs as the product of the parallel sizes",
		Example:     "--tensor-parallel-size=16 with nvidia.com/gpu: 8 and no workers",
		Fix:         "request more, raise workerReplicas, or lower the sizes",
	})
	ruleEngineRanks = newRule(Rule{
		ID: "engine-ranks", Effect: Rejects, Field: engineArgsField,
		Requirement: "the product of the parallel sizes must be the same in all Pods of a role replica, and a multiple of their number",
		Example:     "--tensor-parallel-size=16 with workerReplicas: 2",
		Fix:         "change the sizes or workerReplicas",
	})
	ruleEngineNodes = newRule(Rule{
		ID: "engine-nodes", Effect: Rejects, Field: engineArgsField,
		Requirement: "the entry and its workers must form one server",
		Example:     "--node-rank=0 in a template that the workers share",
		Fix:         "leave the flag to the plugin, or write a workerTemplate",
	})
	ruleEngineServers = newRule(Rule{
		ID: "engine-data-parallel", Effect: Rejects, Field: engineArgsField,
		Requirement: "requests go only to entry Pods, so workers cannot have servers of their own",
		Example:     "--data-parallel-hybrid-lb with workerReplicas: 1",
		Fix:         "remove the flag, so that the entry balances the ranks",
	})
)

// validateLayout compares the flags that divide a model with the Pods of a role replica. It returns at most one error for a
// template, because each check takes the earlier ones for granted.
func validateLayout(r engineRole) (errs field.ErrorList) {
	for _, s := range r.writtenServers() {
		if err := cmp.Or(separateServersError(r, s), nodesError(r, s), ranksError(r, s), gpuCountError(r, s)); err != nil {
			errs = append(errs, err)
		}
	}
	return errs
}

func separateServersError(r engineRole, s *engineplugin.Server) *field.Error {
	flag := s.Layout().SeparateServers
	// A headless worker, also in a branch of a script, can have --data-parallel-start-rank without being a server.
	if flag == "" || s.Pods == 1 || s.IsWorker || !s.IsDirect() {
		return nil
	}
	return ruleEngineServers.invalid(r.containerPath(s).Child("args"), flag, "%s", ruleEngineServers.Fix)
}

func nodesError(r engineRole, s *engineplugin.Server) *field.Error {
	if !s.IsDirect() {
		return nil // A script can start each Pod in another way.
	}
	layout, args := s.Layout(), r.containerPath(s).Child("args")
	isSharedWithWorkers := !s.IsWorker && r.worker != nil && r.worker.HasCommandOfEntry
	isOwnOfWorkers := s.IsWorker && !s.HasCommandOfEntry
	// Rank 0 is that of the entry.
	repeatsRank := isSharedWithWorkers || isOwnOfWorkers && (r.WorkerReplicas > 1 || layout.FixedRank == "0")
	switch {
	case layout.LocalCopies > 1 && s.Pods > 1:
		return ruleEngineNodes.invalid(args, fmt.Sprint("--dp-size=", layout.LocalCopies),
			"SGLang refuses this flag on several nodes: raise the role's replicas instead, or use --attn-dp-size")
	case layout.Nodes > 0 && layout.Nodes != s.Pods:
		return ruleEngineNodes.invalid(args, fmt.Sprint("--nnodes=", layout.Nodes), "remove the flag, or set workerReplicas from %d to %d", r.WorkerReplicas, layout.Nodes-1)
	case layout.FixedRank != "" && repeatsRank:
		return ruleEngineNodes.invalid(args, "--node-rank="+layout.FixedRank, "remove the flag, so that the plugin gives each Pod its own rank")
	case s.HasOwnCluster && r.derivesWorkers():
		return ruleEngineNodes.required(r.path.Child("workerTemplate"),
			"the plugin starts no workers for Ray, a launcher or --data-parallel-address: add the template, or remove that flag")
	case s.HasOwnCluster && s.HasCommandOfEntry:
		return ruleEngineNodes.required(r.containerPath(s).Child("command"),
			"the plugin starts no workers for Ray, a launcher or --data-parallel-address: write their command, or remove that flag")
	case s.CannotBeWorker() && (r.derivesWorkers() || s.IsWorker):
		return ruleEngineNodes.invalid(r.containerPath(s).Child("command"), strings.Join(s.Container().Command, " "), "this module cannot be a worker: use [vllm, serve]")
	default:
		return nil
	}
}

func ranksError(r engineRole, s *engineplugin.Server) *field.Error {
	layout, ofEntry, args := s.Layout(), r.entry.Layout(), r.containerPath(s).Child("args")
	_, gpus := s.GPUs()
	switch sizes := layout.Sizes.String(); {
	case layout.Ranks == 0:
		return nil
	case ofEntry.Ranks > 0 && layout.Ranks != ofEntry.Ranks:
		return ruleEngineRanks.invalid(args, sizes, "it is %d here and %d in the entry: use the same sizes", layout.Ranks, ofEntry.Ranks)
	case layout.Ranks%s.Pods == 0:
		return nil
	case sizes == "":
		flag, each := s.Engine.TensorFlag[0], max(gpus, 1)
		return ruleEngineRanks.required(args, "add for example %s=%d for %d Pods, or remove workerReplicas and use %s=%d", flag, each*s.Pods, s.Pods, flag, each)
	default:
		return ruleEngineRanks.invalid(args, sizes, "it is %d for %d Pods (1 + workerReplicas): %s", layout.Ranks, s.Pods, ruleEngineRanks.Fix)
	}
}

func gpuCountError(r engineRole, s *engineplugin.Server) *field.Error {
	resource, gpus := s.GPUs()
	layout := s.Layout()
	if gpus == 0 || gpus >= layout.Ranks/s.Pods {
		return nil
	}
	fix := fmt.Sprintf("request %d in each Pod", layout.Ranks/s.Pods)
	if layout.Ranks%gpus == 0 && layout.LocalCopies <= 1 {
		fix += fmt.Sprintf(", set workerReplicas from %d to %d", r.WorkerReplicas, layout.Ranks/gpus-1)
	}
	return ruleEngineGPUs.invalid(r.containerPath(s).Child("resources", "limits").Key(string(resource)), gpus,
		"%s needs %d: %s, or lower the sizes", clip(layout.Sizes.String()), layout.Ranks, fix)
}
