package life_test

import "github.com/gangway-serving/gangway/internal/testing/invariantexceptions"

// These are the accepted exceptions to the invariants. Each description begins with the number of its invariant in the
// package comment. TestLives prints how often each exception applies.
var (
	adapterOfOldPods   = invariantexceptions.New("01 Ready: old Pods that load adapters may lack an adapter that the flags add")
	serverShutsDown    = invariantexceptions.New("01 Ready: the server of a name shuts down during a rollout")
	alarmWithAutoscale = invariantexceptions.New("01 Ready: an autoscaler ends NameNotServed")

	nameOfFailedPods    = invariantexceptions.New("02 names: all Pods that served the name have failed")
	nameScaledAway      = invariantexceptions.New("02 names: the user has scaled the name's last Pod away")
	nameOfEndingSurge   = invariantexceptions.New("02 names: only a surge Pod has the name, and the partition covers all replicas")
	nameAwaitsColdStart = invariantexceptions.New("02 names: the model has scaled to zero, and has not served the name since")
	nameInDowntime      = invariantexceptions.New("02 names: maxUnavailable lets a rollout stop the name's last Pod")
	nameOfHeldPods      = invariantexceptions.New("02 names: only Pods of a held version serve the name")
	aliasOfUnstarted    = invariantexceptions.New("02 names: a second rename drops an alias's name before any Pod has it")
	nameTakenByPeer     = invariantexceptions.New("02 names: another model takes the name")
	adapterTakenByPeer  = invariantexceptions.New("02 names: another model takes the adapter behind an alias")
	oldNameEnds         = invariantexceptions.New("02 names: a rollout ends a name that the user has dropped")
	rolloutAwaitsNode   = invariantexceptions.New("02 names: a rollout that waits for a lost node ends a dropped name later")
	nameGivenUp         = invariantexceptions.New("02 names: at rest, a scale-down, pause or partition leaves no replica for the name")
	sharedAliasLost     = invariantexceptions.New("02 names: another model takes the adapter behind a shared alias")

	podMayRecover      = invariantexceptions.New("03 deletions: the ServingGroup has had a failure")
	podMayBeScaledAway = invariantexceptions.New("03 deletions: the model or the role has too many replicas")
	podMayBeDisplaced  = invariantexceptions.New("03 deletions: a Pod of the ServingGroup has to leave its node")
	podMayYield        = invariantexceptions.New("03 deletions: the Pod has never served, and its ServingGroup waits for nodes or quota")
	podIsExtra         = invariantexceptions.New("03 deletions: the Pod is an unused replacement, or a held version that yields")
	removalHadBegun    = invariantexceptions.New("03 deletions: the removal had begun before the spec changed again")
	notUpdatedInPlace  = invariantexceptions.New("03 deletions: a replica that is down is recreated instead of updated in place")
	cachesForbidUpdate = invariantexceptions.New("03 deletions: a Pod is recreated, because its cached kernels might not suit the new image")
	returnsToFlags     = invariantexceptions.New("03 deletions: a percentage partition returns a replica to other flags")
	noForecast         = invariantexceptions.New("03 forecast: the model has requests, an autoscaler, no Pods or unhealthy Pods")

	tripCannotBegin    = invariantexceptions.New("04 round trips: the model is unhealthy, has no replicas or is being drained")
	tripIsWarned       = invariantexceptions.New("04 round trips: admission warns that zero replicas lose a revision")
	tripNameOfPeer     = invariantexceptions.New("04 round trips: a rename would give the name to another model")
	tripEndsOldName    = invariantexceptions.New("04 round trips: undo does not restore an old name that has ended")
	tripChangesPods    = invariantexceptions.New("04 round trips: an autoscaler or a held version changes the Pods")
	tripShrinksACanary = invariantexceptions.New("04 round trips: an autoscaler shrinks a percentage partition")

	swapIsDisrupted       = invariantexceptions.New("05 swaps: an unforeseeable event takes the freed GPUs")
	swapHasCompetitor     = invariantexceptions.New("05 swaps: Pods that are never withheld wait for the same GPUs")
	swapLosesPartner      = invariantexceptions.New("05 swaps: a failed Pod of an outdated ServingGroup loses its GPUs")
	swapOutlastsWindow    = invariantexceptions.New("05 swaps: a model that only a schedule has woken scales to zero")
	idleVictimRestarts    = invariantexceptions.New("05 swaps: an idle model yields although a disruption has just restarted its Pod")
	scheduleBeginsLater   = invariantexceptions.New("05 swaps: a schedule that begins after the advice was followed asks for more replicas")
	pausedForEarlier      = invariantexceptions.New("05 swaps: a victim is paused for an earlier model, and has buffered requests of its own")
	halfAReplicaDrains    = invariantexceptions.New("05 swaps: a model that has lost a part of its only replica drains the rest")
	swapsOverlap          = invariantexceptions.New("05 swaps: several models have a turn, so the beneficiary is unknown")
	capacityIsUncertain   = invariantexceptions.New("05 swaps: a model yields although GPUs are free, because other Pods may take them")
	withheldOrChanged     = invariantexceptions.New("05 swaps: a model that withholds replicas was just changed, or cannot start")
	retryBacksOff         = invariantexceptions.New("05 swaps: a model stays on a broken GPU, because it has also failed on other nodes")
	rolloutDelaysSwap     = invariantexceptions.New("05 swaps: an outdated Pod on a broken GPU fails the swap only at the rollout's progress deadline")
	reservedDuringLoad    = invariantexceptions.New("05 swaps: idle GPUs are reserved for an earlier model, whose other victim is loading")
	replacementStillWaits = invariantexceptions.New("05 advice: only the replacement for a drained node still waits")
	teamNeverRests        = invariantexceptions.New("05 rest: pausing clients or failing images keep the models busy")

	starvesBesideCompetitor = invariantexceptions.New("05 fairness: Pods that are never withheld would take the victims' GPUs")
	victimsCannotPause      = invariantexceptions.New("05 fairness: two needed victims have a holdSeconds too short for a reservation")
	reservationBacksOff     = invariantexceptions.New("05 fairness: a victim was busy earlier in the wait, so a backoff may still apply")
	holdEndsDuringSwapOut   = invariantexceptions.New("05 fairness: holdSeconds is shorter than the confirmation of an ordinary swap")

	aliasAwaitsDownload = invariantexceptions.New("06 shares: names keep their meaning until a download ends")

	serverMayLeave      = invariantexceptions.New("07 servers: the server has failed, is extra, or was leaving before a scale-up")
	modelMayScaleToZero = invariantexceptions.New("07 servers: the model is idle or has no route")
	lastResortEnds      = invariantexceptions.New("07 servers: the server's group is not serving, because another role has failed")
	partnerLeaves       = invariantexceptions.New("07 servers: the role's partner is scaled down or replaced")
	requestMayBeCut     = invariantexceptions.New("07 requests: the ServingGroup has failed, the model has no route, or draining is off")
	crashesNeverRest    = invariantexceptions.New("08 rest: engines keep crashing")
	unhealthyAtRest     = invariantexceptions.New("08 rest: the model is unhealthy, so drains and lost names are checked later")

	holdAwaitsWeights  = invariantexceptions.New("09 holds: the held version is older than a spec that waits for weights")
	holdWithoutRoute   = invariantexceptions.New("09 holds: another model has taken all names")
	oldPodsFailToo     = invariantexceptions.New("09 holds: old Pods that are not held fail requests too, so the new version is not worse")
	replacedBeforeHold = invariantexceptions.New("09 holds: the replacement had begun before the hold")

	moveBlamesEither = invariantexceptions.New("10 moves: without a recovery policy, the first move can blame the entry's or the worker's node")

	replacementAwaitsRemoval = invariantexceptions.New("11 replacements: a replica of the same pool is being removed")
	replacementCannotStart   = invariantexceptions.New("11 replacements: the model is idle, or its spec cannot start")
	surgeOfScaleDown         = invariantexceptions.New("11 replacements: a scale-down has not removed the surplus replicas yet")
)
