package simulation

import "github.com/gangway-serving/gangway/internal/testing/invariantexceptions"

// Each exception to an invariant is explained at the check that applies it. With -v, TestLives and TestRandomScenarios
// print how often each exception applied.

// These exceptions excuse a missing or incomplete audit record.
var (
	recordLostAtShutdown   = invariantexceptions.New("audit log: a proxy Pod has stopped while its exports were failing, and Reject does not cover the record")
	bufferOfStoppedPod     = invariantexceptions.New("audit log: the buffer belongs to a proxy Pod that has stopped while its exports were failing")
	recordDroppedAsRefused = invariantexceptions.New("audit log: with Drop, the endpoint has refused the record")
	recordDroppedForSpace  = invariantexceptions.New("audit log: with Drop, the request's own team has filled the buffer")
	contentIsRefused       = invariantexceptions.New("audit log: the endpoint has refused the record because of its size or content")
	unservedLacksRecord    = invariantexceptions.New("audit log: there was no space for the record of a request that was not served")
	unservedLacksPrompt    = invariantexceptions.New("audit log: there was no space for the prompt of a request that was not served")
	suspendedLacksPrompt   = invariantexceptions.New("audit log: it has not read the prompt of a request with a disabled key")
	outsiderLacksPrompt    = invariantexceptions.New("audit log: it has not read the prompt of a client for which a private model does not exist")
)

// These exceptions excuse a failed request.
var (
	notRetriedAtOldServer = invariantexceptions.New("bad version: a failed request has side effects")
	oldServerIsBusy       = invariantexceptions.New("bad version: a failed request got status 429")
	reportedTooLate       = invariantexceptions.New("bad version: evidence arrived in the last seconds of a life")
	onlyEmptyOldServers   = invariantexceptions.New("bad version: with a queue, ranks or two data planes, only an empty old server has room")

	waitedForSeveralModels = invariantexceptions.New("starvation: a request has waited for more than one model")
	returnedToItsModel     = invariantexceptions.New("starvation: a request left a model that was down, and returned because no fallback took it")

	failedUnnoticed       = invariantexceptions.New("failed call: it met an outage that the data plane had not yet detected")
	failedWithoutFallback = invariantexceptions.New("failed call: its model is down, and the provider lacks its API")
	failedAfterEffects    = invariantexceptions.New("failed call: it has side effects, and an engine returned an error")
	failedOnPurpose       = invariantexceptions.New("failed call: it got status 429")
	failedAtAuditLog      = invariantexceptions.New("failed call: the audit log had to reject it")
	twinHangsToo          = invariantexceptions.New("failed calls: calls also hang in the twin")
	lostUnnoticed         = invariantexceptions.New("outage: a lost request met an outage that the data plane had not yet detected")
	lostWithoutFallback   = invariantexceptions.New("outage: the provider lacks the API of a lost request")
	lostAfterEffects      = invariantexceptions.New("outage: a lost request has side effects, and an engine returned an error")
	lostAtAuditLog        = invariantexceptions.New("outage: the audit log had to reject a lost request")
	lostAtBusyModel       = invariantexceptions.New("outage: a lost request got status 429, or waited at a working model")
	lostAsProbe           = invariantexceptions.New("outage: a lost request was its data plane's probe")
	canaryNeedsReplicas   = invariantexceptions.New("further model: it is compared with its twin only during an outage")
	resentWithoutRank     = invariantexceptions.New("side effects: the same Pod gets a rejected request again without its rank")
	storingServerIsGone   = invariantexceptions.New("stored response: its server has left")
	backgroundAtLostNode  = invariantexceptions.New("lost worker: a background response has no open request")
	providerTakesCrashers = invariantexceptions.New("quarantine: the provider in a user's own route takes the request")
)

// These exceptions excuse a request that has waited too long.
var (
	noFairnessWithoutQueue = invariantexceptions.New("load: without a queue, an engine serves in order of arrival")
	behindOtherBystanders  = invariantexceptions.New("load: most of the slots that a call waited for went to other bystanders")
	tooFewCallsForMedian   = invariantexceptions.New("idle client: a bystander has too few calls for a median")
	orderDiffersInRace     = invariantexceptions.New("idle client: the race detector changes the order of events")
	serverMayBeAvoided     = invariantexceptions.New("free server: it failed recently, or runs a bad version")
	inEngineIsolated       = invariantexceptions.New("wait in an engine: the list is on trial")
	inEngineSpread         = invariantexceptions.New("wait in an engine: the engine chose the rank")
	inEngineUnknownWork    = invariantexceptions.New("wait in an engine: the data plane cannot know the work ahead")
	inEngineForCache       = invariantexceptions.New("wait in an engine: the engine has the prompt, and should be free soon")
	inEngineUnevenPeer     = invariantexceptions.New("wait in an engine: a list filled its share where the other data plane has more than its share")
	inEngineListBegun      = invariantexceptions.New("wait in an engine: without a queue, another rank has begun the list")
	heldAtLimit            = invariantexceptions.New("wait in the data plane: the request is at prefill or at its client's limit")
	heldForFirstExport     = invariantexceptions.New("wait in the data plane: the first export of the audit log has no result yet")
	delayedByAuditLog      = invariantexceptions.New("median wait: the audit log had to reject or hold the call")
	heldAsSuspect          = invariantexceptions.New("wait in the data plane: the quarantine restricts the request")
	heldForReserve         = invariantexceptions.New("wait in the data plane: the priority must leave a reserve")
)

// These exceptions excuse a response that reports the wrong model, comes from another model or server, or is not billed
// exactly.
var (
	namedAfterKeepAlives     = invariantexceptions.New("model name: keep-alives sent the headers first")
	namedWithoutTrailers     = invariantexceptions.New("model name: keep-alives sent the headers first, and HTTP/1.0 has no trailers")
	conversationMayMove      = invariantexceptions.New("conversation: a model of the alias failed or was not serving")
	conversationsAreRejected = invariantexceptions.New("conversation: the audit log had to reject conversations, and none continues after the restart")
	leavesBusyServer         = invariantexceptions.New("conversation: its server had no free slot, or was computing another prompt")
	leavesSmallShare         = invariantexceptions.New("conversation: its proxy Pod had used its share of the server's slots")
	leavesExpectedBurst      = invariantexceptions.New("conversation: its server would be full if each peer had just sent it as much as its proxy Pod")
	leavesReservedServer     = invariantexceptions.New("conversation: slots of its server were reserved for later parts of an isolated list")
	billOfPartialResponse    = invariantexceptions.New("bill: an incomplete or background response is estimated")
	billOfListCache          = invariantexceptions.New("bill: the cached tokens of a list are estimated")
	billOfPairCache          = invariantexceptions.New("bill: the cached tokens of a pair are those of prefill")
)

// These exceptions belong to the checks of a queue's slots in promises_test.go.
var (
	slotsOfIsolatedList   = invariantexceptions.New("slots: a list is on trial")
	ejectedByImpatience   = invariantexceptions.New("slots: an engine was ejected after its clients gave up")
	dueToOtherPlane       = invariantexceptions.New("slots: a higher priority in the other data plane waits for the free slot")
	movedByEjection       = invariantexceptions.New("slots: the server of a request was ejected just after the request got its slot")
	startsBesideHigher    = invariantexceptions.New("slots: after a long wait, several sequences begin on the slots that higher priorities leave")
	reserveAtFrozenEngine = invariantexceptions.New("slots: work at a frozen or ejected engine uses the slots outside the reserve")
	keptForUnevenPeer     = invariantexceptions.New("slots: no engine would have room if the other data plane's work were spread evenly")
	keptForMovedRequest   = invariantexceptions.New("slots: the free slot offsets a request that an ejection has moved to a full engine")
	keptForSlowReader     = invariantexceptions.New("slots: the free slot belongs to a slow reader's response, which has just finished")
	heldBySlowReader      = invariantexceptions.New("slots: a slow reader's response has just finished, and still counts as used")
	slotsMoveSlowly       = invariantexceptions.New("slots: an engine may idle while slots move between data planes")
	prefersOtherServer    = invariantexceptions.New("priority: the waiting request may prefer the server that has its prompt")
	probeOvertakes        = invariantexceptions.New("priority: the request went to an ejected engine as its probe")
	collectsSlots         = invariantexceptions.New("priority: the waiting request collects several slots on one engine")
	engineIsRecovering    = invariantexceptions.New("priority: the data planes disagree about a recovering engine")
	peerDemandIsTooNew    = invariantexceptions.New("priority: the other data plane's demand is too recent to be known")
	refusalHasOwnCause    = invariantexceptions.New("refusal: a limit, a full queue or a timeout explains it")
)
