package simulation

import "github.com/gangway-serving/gangway/internal/testing/exceptions"

// Each exception is explained where it applies. TestLives and TestRandomScenarios print the counts with -v.

// These exceptions excuse a missing or incomplete audit record.
var (
	recordLostAtShutdown   = exceptions.New("audit log: a proxy Pod has stopped while its exports were failing, and Reject does not cover the record")
	bufferOfStoppedPod     = exceptions.New("audit log: the buffer belongs to a proxy Pod that has stopped while its exports were failing")
	recordDroppedAsRefused = exceptions.New("audit log: with Drop, the endpoint has refused the record")
	recordDroppedForSpace  = exceptions.New("audit log: with Drop, the request's own team has filled the buffer")
	contentIsRefused       = exceptions.New("audit log: the endpoint has refused the record because of its size or content")
	unservedLacksRecord    = exceptions.New("audit log: there was no space for the record of a request that was not served")
	unservedLacksPrompt    = exceptions.New("audit log: there was no space for the prompt of a request that was not served")
	outsiderLacksPrompt    = exceptions.New("audit log: it has not read the prompt of a client for which a private model does not exist")
)

// These exceptions excuse a failed request.
var (
	notRetriedAtOldServer = exceptions.New("bad version: a failed request has side effects")
	oldServerIsBusy       = exceptions.New("bad version: a failed request got status 429")
	reportedTooLate       = exceptions.New("bad version: evidence arrived in the last seconds of a life")
	onlyEmptyOldServers   = exceptions.New("bad version: with a queue, ranks or two data planes, only an empty old server has room")

	waitedForSeveralModels = exceptions.New("starvation: a request has waited for more than one model")

	failedUnnoticed       = exceptions.New("failed call: it met an outage that the data plane had not yet detected")
	failedWithoutStandIn  = exceptions.New("failed call: its model is down, and the provider lacks its API")
	failedAfterEffects    = exceptions.New("failed call: it has side effects, and an engine returned an error")
	failedOnPurpose       = exceptions.New("failed call: it got status 429")
	failedAtAuditLog      = exceptions.New("failed call: the audit log had to reject it")
	twinHangsToo          = exceptions.New("failed calls: calls also hang in the twin")
	lostUnnoticed         = exceptions.New("outage: a lost request met an outage that the data plane had not yet detected")
	lostWithoutStandIn    = exceptions.New("outage: the provider lacks the API of a lost request")
	lostAfterEffects      = exceptions.New("outage: a lost request has side effects, and an engine returned an error")
	lostAtAuditLog        = exceptions.New("outage: the audit log had to reject a lost request")
	lostAtBusyModel       = exceptions.New("outage: a lost request got status 429, or waited at a working model")
	lostAsProbe           = exceptions.New("outage: a lost request was its data plane's probe")
	canaryNeedsReplicas   = exceptions.New("further model: it is compared with its twin only during an outage")
	resentWithoutRank     = exceptions.New("side effects: the same Pod gets a rejected request again without its rank")
	storingServerIsGone   = exceptions.New("stored response: its server has left")
	backgroundAtLostNode  = exceptions.New("lost worker: a background response has no open request")
	providerTakesCrashers = exceptions.New("quarantine: the provider in a user's own route takes the request")
)

// These exceptions excuse a wait.
var (
	noTurnWithoutQueue    = exceptions.New("load: without a queue, an engine serves in order of arrival")
	behindOtherBystanders = exceptions.New("load: most of the slots that a call waited for went to other bystanders")
	tooFewCallsToJudge    = exceptions.New("idle client: a bystander has too few calls for a median")
	orderDiffersInRace    = exceptions.New("idle client: the race detector changes the order of events")
	serverMayBeAvoided    = exceptions.New("free server: it failed recently, or runs a bad version")
	inEngineOnTrial       = exceptions.New("wait in an engine: the list is on trial")
	inEngineSpread        = exceptions.New("wait in an engine: the engine chose the rank")
	inEngineUnknownWork   = exceptions.New("wait in an engine: the data plane cannot know the work ahead")
	inEngineForCache      = exceptions.New("wait in an engine: the engine has the prompt, and should be free soon")
	inEngineUnevenPeer    = exceptions.New("wait in an engine: a list filled its share where the other data plane has more than its share")
	inEngineListBegun     = exceptions.New("wait in an engine: without a queue, another rank has begun the list")
	heldAtLimit           = exceptions.New("wait in the data plane: the request is at prefill or at its client's limit")
	heldForFirstExport    = exceptions.New("wait in the data plane: the first export of the audit log has no result yet")
	delayedByAuditLog     = exceptions.New("median wait: the audit log had to reject or hold the call")
	heldAsSuspect         = exceptions.New("wait in the data plane: the quarantine restricts the request")
	heldForReserve        = exceptions.New("wait in the data plane: the priority must leave a reserve")
)

// These exceptions excuse what a response reports or costs.
var (
	namedAfterKeepAlives     = exceptions.New("model name: keep-alives sent the headers first")
	namedWithoutTrailers     = exceptions.New("model name: keep-alives sent the headers first, and HTTP/1.0 has no trailers")
	conversationMayMove      = exceptions.New("conversation: a model of the alias failed or was not serving")
	conversationsAreRejected = exceptions.New("conversation: the audit log had to reject conversations, and none continues after the restart")
	leavesBusyServer         = exceptions.New("conversation: its server had no free slot, or was computing another prompt")
	leavesSmallShare         = exceptions.New("conversation: its proxy Pod had used its share of the server's slots")
	leavesExpectedBurst      = exceptions.New("conversation: its server would be full if each peer had just sent it as much as its proxy Pod")
	billOfPartialAnswer      = exceptions.New("bill: an incomplete or background response is estimated")
	billOfListCache          = exceptions.New("bill: the cached tokens of a list are estimated")
	billOfPairCache          = exceptions.New("bill: the cached tokens of a pair are those of prefill")
)

// These exceptions belong to the checks of a queue's slots in promises_test.go.
var (
	slotsOfListOnTrial    = exceptions.New("slots: a list is on trial")
	ejectedByImpatience   = exceptions.New("slots: an engine was ejected after its clients gave up")
	dueToOtherPlane       = exceptions.New("slots: a higher priority in the other data plane waits for the free slot")
	movedByEjection       = exceptions.New("slots: the server of a request was ejected just after the request got its slot")
	startsBesideHigher    = exceptions.New("slots: after a long wait, several sequences begin on the slots that higher priorities leave")
	reserveAtFrozenEngine = exceptions.New("slots: work at a frozen or ejected engine uses the slots outside the reserve")
	keptForUnevenPeer     = exceptions.New("slots: no engine would have room if the other data plane's work were spread evenly")
	keptForMovedRequest   = exceptions.New("slots: the free slot offsets a request that an ejection has moved to a full engine")
	keptForSlowReader     = exceptions.New("slots: the free slot belongs to a slow reader's response, which has just finished")
	heldBySlowReader      = exceptions.New("slots: a slow reader's response has just finished, and still counts as used")
	slotsMoveSlowly       = exceptions.New("slots: an engine may idle while slots move between data planes")
	prefersOtherServer    = exceptions.New("priority: the waiting request may prefer the server that has its prompt")
	probeOvertakes        = exceptions.New("priority: the request went to an ejected engine as its probe")
	collectsSlots         = exceptions.New("priority: the waiting request collects several slots on one engine")
	engineIsRecovering    = exceptions.New("priority: the data planes disagree about a recovering engine")
	peerDemandIsTooNew    = exceptions.New("priority: the other data plane's demand is too recent to be known")
	refusalHasOwnCause    = exceptions.New("refusal: a limit, a full queue or a timeout explains it")
)
