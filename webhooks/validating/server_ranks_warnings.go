package validating

import (
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/names"
)

var (
	warnRankFlags = newRule(Rule{
		ID: "engine-rank-flags", Effect: Warns, Field: serverArgsFields,
		Requirement: "the engine cannot start with these data parallelism flags",
		Example:     "--dp-size=2 with --attn-dp-size=8",
		Fix:         "follow the advice in the message",
	})
	warnUnreachedRanks = newRule(Rule{
		ID: "other-gateway-ranks", Effect: Warns, Field: "spec.gatewayRef",
		Requirement: "this Gateway calls only each entry Pod's first port, so ranks on worker Pods or other ports stay idle",
		Example:     "--data-parallel-hybrid-lb with workerReplicas: 1 behind an Istio Gateway",
		Fix:         "use Gangway's own Gateway, or remove the flag so that one port serves all ranks",
	})
)

// rankFailures reports data parallelism flags that conflict with each other or are incomplete.
func rankFailures(s server) []startupFailure {
	if s.hasPlugin && joinsServers(s.Server) {
		return nil // validateLayout rejects conflicting flags in this case.
	}
	found := s.RankFlagConflict()
	if found == nil && s.LacksLocalSize() {
		found = &engine.FlagConflict{Flags: s.Layout().PortsFlag, Fix: "add " + engine.VLLMLocalSizeFlag + " with the number of ranks in one Pod"}
	}
	if found == nil {
		return nil
	}
	return []startupFailure{{Warning: warnRankFlags.warn(s.argsPath, "%s: %s", found.Flags, found.Fix), value: found.Flags, isCertain: s.IsCertain()}}
}

// unreachedRanksWarnings warns about data-parallel ranks that a third-party Gateway cannot reach through the model's
// Service. It does not warn for a Gangway Gateway that runs Envoy, because Gangway's control plane still configures all
// of the ranks' ports.
func unreachedRanksWarnings(s ClusterState, servers ...server) []Warning {
	if s.ControllerName == "" || s.ControllerName == names.GatewayController {
		return nil
	}
	for _, server := range servers {
		if server.requestPort > 0 && server.ReplicaPorts() > 1 {
			return []Warning{warnUnreachedRanks.warn(field.NewPath("spec", "gatewayRef"),
				"use Gangway's own Gateway, or remove %s so that one port serves all ranks", server.Layout().PortsFlag)}
		}
	}
	return nil
}
