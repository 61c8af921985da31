package validating

import (
	"cmp"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/internal/words"
)

var (
	ruleEngineGPUs = newRule(Rule{
		ID: "engine-gpu-count", Effect: Rejects, Field: "*Template.spec.containers[].resources.limits",
		Requirement: "a role replica must request at least as many GPUs as the product of its parallel sizes",
		Example:     "--tensor-parallel-size=16 with nvidia.com/gpu: 8 and no workers",
		Fix:         "request more, raise workerReplicas, or lower the sizes",
	})
	ruleEngineRanks = newRule(Rule{
		ID: "engine-ranks", Effect: Rejects, Field: engineArgsField,
		Requirement: "the product of the parallel sizes must be identical across a role replica's Pods and divisible by the Pod count",
		Example:     "--tensor-parallel-size=16 with workerReplicas: 2",
		Fix:         "change the sizes or workerReplicas",
	})
	ruleEngineNodes = newRule(Rule{
		ID: "engine-nodes", Effect: Rejects, Field: engineArgsField,
		Requirement: "the entry Pod and its worker Pods must form one server",
		Example:     "--node-rank=0 in a template shared with workers",
		Fix:         "leave the flag to the plugin, or write a workerTemplate",
	})
	ruleEngineServers = newRule(Rule{
		ID: "engine-data-parallel", Effect: Rejects, Field: engineArgsField,
		Requirement: "the flags must define one consistent layout of data-parallel ranks across a role replica's Pods",
		Example:     "--data-parallel-size=16 --data-parallel-hybrid-lb with workerReplicas: 2",
		Fix:         "write only the parallel sizes and one flag for the layout, and leave the rest to the plugin",
	})
)

// validateLayout checks that the engine's parallelism flags match the Pods and GPUs of a role replica. It returns at
// most one error per template, because each check assumes that the earlier checks passed.
func validateLayout(r engineRole, l roleLayout) (errs field.ErrorList) {
	for _, s := range r.writtenServers() {
		err := cmp.Or(nodeCountError(r, s, l), otherSizesError(r, s))
		if err == nil && len(errs) == 0 { // The advice for workers is to match the entry Pod, so the entry Pod must be correct first.
			err = separateServersError(r, s)
		}
		if err = cmp.Or(err, nodesError(r, s), ranksError(r, s, l), gpuCountError(r, s, l)); err != nil {
			errs = append(errs, err)
		}
	}
	return errs
}

func nodeCountError(r engineRole, s *engineplugin.Server, l roleLayout) *field.Error {
	nodes := s.Layout().Nodes
	if !s.IsDirect() || nodes == 0 || nodes == s.Pods {
		return nil
	}
	return ruleEngineNodes.invalid(r.containerPath(s).Child("args"), fmt.Sprint("--nnodes=", nodes),
		"a role replica has %s (1 + workerReplicas): remove the flag%s", words.Count(s.Pods, "Pod"), l.orSetWorkers(", or ", nodes))
}

func otherSizesError(r engineRole, s *engineplugin.Server) *field.Error {
	layout, ofEntry := s.Layout(), r.entry.Layout().WorldSize
	if layout.WorldSize == 0 || ofEntry == 0 || layout.WorldSize == ofEntry {
		return nil
	}
	return ruleEngineRanks.invalid(r.containerPath(s).Child("args"), layout.Sizes.String(),
		"it is %d here but %d in the entry Pod: use the same sizes", layout.WorldSize, ofEntry)
}

// joinsServers reports whether a Pod's flags make it one of several data-parallel servers in its role replica, which
// the engine plugin then connects. It returns false for a script, which may start each Pod differently.
func joinsServers(s *engine.Server) bool {
	return s.Pods > 1 && s.IsDirect() && !s.IsHeadless && s.Ranks().AreOnWorkers()
}

// separateServersError checks the flags of a role replica in which each Pod accepts requests for its own data-parallel
// ranks.
func separateServersError(r engineRole, s *engineplugin.Server) *field.Error {
	// Skip workers that use the entry Pod's command, because they would repeat its error.
	if !joinsServers(r.entry.Server) || !s.IsDirect() || s.HasCommandOfEntry {
		return nil
	}
	layout, ranks, args := s.Layout(), s.Ranks(), r.containerPath(s).Child("args")
	if ranks.Ports != r.entry.Ranks().Ports {
		return ruleEngineServers.required(args, "the entry Pod uses %s, so its workers also receive requests: "+
			"give them that flag without --headless, or remove it from the entry Pod",
			r.entry.Layout().PortsFlag)
	}
	if found := s.RankFlagConflict(); found != nil {
		return ruleEngineServers.invalid(args, found.Flags, "%s", found.Fix)
	}
	size, each := fmt.Sprint(engine.VLLMDataSizeFlag, "=", layout.DataSize), layout.DataSize/s.Pods
	isOutOfOrder := !s.IsWorker && ranks.First != 0 || s.IsWorker && ranks.Count > 0 && ranks.First != ranks.Count
	switch isKnown := layout.DataSize > 0 && s.ShowsAllFlags(); {
	case layout.FixedFirstRank != "" && (isOutOfOrder || isRepeated(r, s, ranks.First == 0)):
		fix := "remove the flag"
		if strings.HasPrefix(layout.FixedFirstRank, layout.PortsFlag) {
			fix = "replace the flag with " + engine.VLLMHybridFlag
		}
		return ruleEngineServers.invalid(args, layout.FixedFirstRank, "%s, so that each Pod gets its own ranks", fix)
	case isKnown && layout.DataSize%s.Pods != 0:
		return ruleEngineServers.invalid(args, size, "each of the %d Pods (1 + workerReplicas) needs the same number of ranks: use a multiple of %[1]d, or change workerReplicas", s.Pods)
	case !isKnown || ranks.Count == 0 || ranks.Count == each:
		return nil
	case s.Has(engine.VLLMLocalSizeFlag, "-dpl"):
		return ruleEngineServers.invalid(args, fmt.Sprint(engine.VLLMLocalSizeFlag, "=", ranks.Count),
			"%s leaves %d for each of the %d Pods (1 + workerReplicas): remove the flag, or change workerReplicas", size, each, s.Pods)
	default:
		return ruleEngineServers.invalid(args, layout.PortsFlag, "it allows one rank per Pod, "+
			"but %s needs %d: replace it with %s", size, each, engine.VLLMMultiPortFlag)
	}
}

// isRepeated reports whether a rank that is hard-coded in a server's command would be used by more than one Pod. isZero
// is true if that rank is 0, which belongs to the entry Pod.
func isRepeated(r engineRole, s *engineplugin.Server, isZero bool) bool {
	isSharedWithWorkers := !s.IsWorker && r.worker != nil && r.worker.HasCommandOfEntry
	isOwnOfWorkers := s.IsWorker && !s.HasCommandOfEntry
	return isSharedWithWorkers || isOwnOfWorkers && (r.WorkerReplicas > 1 || isZero)
}

func nodesError(r engineRole, s *engineplugin.Server) *field.Error {
	if !s.IsDirect() {
		return nil // A script may start each Pod differently.
	}
	layout, args := s.Layout(), r.containerPath(s).Child("args")
	switch {
	case layout.LocalCopies > 1 && s.Pods > 1:
		return ruleEngineNodes.invalid(args, fmt.Sprint("--dp-size=", layout.LocalCopies), "%s", engine.SGLangCopiesFix)
	case layout.FixedRank != "" && isRepeated(r, s, layout.FixedRank == "0"):
		return ruleEngineNodes.invalid(args, "--node-rank="+layout.FixedRank, "remove the flag, so that the plugin gives each Pod its own rank")
	case s.HasOwnCluster && r.derivesWorkers():
		return ruleEngineNodes.required(r.path.Child("workerTemplate"),
			"the plugin does not start workers for Ray, a launcher or --data-parallel-address: add the template, or remove that flag")
	case s.HasOwnCluster && s.HasCommandOfEntry:
		return ruleEngineNodes.required(r.containerPath(s).Child("command"),
			"the plugin does not start workers for Ray, a launcher or --data-parallel-address: write their command, or remove that flag")
	case s.CannotBeWorker() && (r.derivesWorkers() || s.IsWorker):
		return ruleEngineNodes.invalid(r.containerPath(s).Child("command"), strings.Join(s.Container().Command, " "), "this module "+
			"cannot run as a worker: use [vllm, serve]")
	default:
		return nil
	}
}

func ranksError(r engineRole, s *engineplugin.Server, l roleLayout) *field.Error {
	layout, args := s.Layout(), r.containerPath(s).Child("args")
	switch sizes := layout.Sizes.String(); {
	case layout.WorldSize%s.Pods == 0:
		return nil
	case sizes == "":
		flag, each := s.Engine.TensorFlag[0], max(wholeGPUs(s.Server, l.state), 1)
		return ruleEngineRanks.required(args, "it is 1 for %[3]d Pods"+adviceAddFlag+" %[1]s=%[2]d, "+
			"or remove workerReplicas and use %[1]s=%[4]d", flag, each*s.Pods, s.Pods, each)
	default:
		return ruleEngineRanks.invalid(args, sizes, "it is %d for %d Pods (1 + workerReplicas): %s", layout.WorldSize, s.Pods, ruleEngineRanks.Fix)
	}
}

func gpuCountError(r engineRole, s *engineplugin.Server, l roleLayout) *field.Error {
	resource, gpus := s.GPUs()
	layout := s.Layout()
	if gpus == 0 || gpus >= layout.WorldSize/s.Pods {
		return nil
	}
	return ruleEngineGPUs.invalid(r.containerPath(s).Child("resources", "limits").Key(string(resource)), gpus,
		"%s needs %d: request %d in each Pod%s%s", clip(layout.Sizes.String()), layout.WorldSize,
		layout.WorldSize/s.Pods, l.orSetWorkers(", ", layout.WorldSize/gpus), orLowerSizes(s.Server, gpus, "sizes"))
}
