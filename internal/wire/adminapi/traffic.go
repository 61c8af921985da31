package adminapi

// Traffic is the traffic that a Gateway's proxy Pods have measured over a short interval.
type Traffic struct {
	Gateway string  `json:"gateway"`
	Models  []Model `json:"models"`
	// Aliases lists the aliases that several models share, sorted by name. The traffic of those models is in Models,
	// except for models that have had no requests.
	Aliases []SharedAlias `json:"aliases,omitempty"`
	// Clients lists the TokenPolicy clients that have used tokens, sorted by name, policy and model.
	Clients []Client `json:"clients,omitempty"`
	// Checks lists each failing healthCheck.generate check and each model that is down, as seen by any proxy Pod.
	Checks []Check `json:"checks,omitempty"`
	Drains []Drain `json:"drains,omitempty"`
	// Ranks lists the load of data-parallel ranks, sorted by model, Pod and rank number.
	Ranks []Rank `json:"ranks,omitempty"`
	// Problems identifies the proxy Pods whose measurements are missing.
	Problems []string `json:"problems,omitempty"`
}

// SharedAlias is a model name on one host that several models in a namespace serve. Traffic is split between them by
// their gatewayRef.weight.
type SharedAlias struct {
	Name      string `json:"name"`
	Namespace string `json:"namespace"`
	Host      string `json:"host"`
	// Models lists the models that share the alias, sorted by name.
	Models []AliasModel `json:"models"`
}

// ModelNames returns the NAMESPACE/NAME of each model that shares the alias.
func (a SharedAlias) ModelNames() (names []string) {
	for _, m := range a.Models {
		names = append(names, m.Name)
	}
	return names
}

// AliasModel is one of the models that serve a SharedAlias.
type AliasModel struct {
	Name   string `json:"name"`
	Weight int32  `json:"weight"`
	// Servers is the number of the model's ready servers, excluding prefill servers.
	Servers      int  `json:"servers"`
	ScalesToZero bool `json:"wakesOnRequest,omitempty"`
}

// Client is the token throughput of one client on one model.
type Client struct {
	// Name is the client's name. It is empty if the policy does not require an API key or a token. Policy is the
	// TokenPolicy that identified the client.
	Name                  string  `json:"name"`
	Policy                string  `json:"policy"`
	Model                 string  `json:"model"`
	InputTokensPerSecond  float64 `json:"inputTokensPerSecond"`
	CachedTokensPerSecond float64 `json:"cachedTokensPerSecond"`
	OutputTokensPerSecond float64 `json:"outputTokensPerSecond"`
}

// RanksPath is the path on a proxy Pod's admin port that returns a list of Rank.
const RanksPath = BacklogsPath + "/ranks"

// Rank is the in-flight work of one data-parallel rank.
type Rank struct {
	Model string `json:"model"`
	// Pod is the entry Pod of the rank's role replica, and Rank is the rank's number within that replica.
	Pod       string `json:"pod"`
	Rank      int    `json:"rank"`
	Server    string `json:"server"`
	Sequences int    `json:"sequences"`
	// Avoided is true if a proxy Pod sends requests to the rank only when no better server is left.
	Avoided bool `json:"avoided,omitempty"`
}

// Drain describes a Pod that is being drained: it gets no new requests, but still has requests in flight.
type Drain struct {
	Model string `json:"model"`
	Pod   string `json:"pod"`
	Open  int    `json:"open"`
}

// BackendIsDown is the Result of a Check that has no Server. It means that all of the backend's servers are
// unresponsive or failing.
const BackendIsDown = "down"

// Check is a failed health check of a server. Result is "refused", "unavailable", "silent" or "hung". Code is the
// status of the server's response, if there was one.
type Check struct {
	Backend string `json:"backend"`
	Server  string `json:"server"`
	Result  string `json:"result"`
	Code    string `json:"code,omitempty"`
}

// Model is the traffic of one model, summed over all of its routes.
type Model struct {
	Name string `json:"name"`
	// Open is the number of requests in progress, including the Waiting requests.
	Open                  int     `json:"open"`
	Waiting               int     `json:"waiting"`
	RequestsPerSecond     float64 `json:"requestsPerSecond"`
	ErrorsPerSecond       float64 `json:"errorsPerSecond"`
	LimitedPerSecond      float64 `json:"limitedPerSecond"`
	InputTokensPerSecond  float64 `json:"inputTokensPerSecond"`
	CachedTokensPerSecond float64 `json:"cachedTokensPerSecond"`
	OutputTokensPerSecond float64 `json:"outputTokensPerSecond"`
	// RefusedPerSecond is the rate of responses with a 4xx status other than 429.
	RefusedPerSecond float64 `json:"refusedPerSecond,omitempty"`
	// TimeToFirstToken and TimePerOutputToken are nil if nothing was measured.
	TimeToFirstToken   *Latency `json:"timeToFirstToken,omitempty"`
	TimePerOutputToken *Latency `json:"timePerOutputToken,omitempty"`
	// Autoscalers lists the ModelAutoscalers that scale the model or its roles.
	Autoscalers []Autoscaler `json:"autoscalers,omitempty"`
	// Queue is the state of the model's request queue, or nil if the model has no queue.
	Queue *Queue `json:"queue,omitempty"`
	// Roles is the traffic of the prefill and decode servers. It is nil unless the model has had requests with
	// gatewayRef.prefillDecode.
	Roles *Roles `json:"roles,omitempty"`
}

// ClientErrorsPerSecond returns the rate of responses with any 4xx status.
func (m *Model) ClientErrorsPerSecond() float64 { return m.RefusedPerSecond + m.LimitedPerSecond }

// Roles is the traffic of a model's prefill and decode servers.
type Roles struct {
	PrefillOpen int `json:"prefillOpen"`
	DecodeOpen  int `json:"decodeOpen"`
	// PrefillTime is the duration of a call to a prefill server. It is nil if nothing was measured.
	PrefillTime *Latency `json:"prefillTime,omitempty"`
	// RequestsPerSecond is the rate of requests that reached a decode server. The decode server computes the prompt
	// itself unless the KV cache was transferred, which TransferredPerSecond counts.
	RequestsPerSecond    float64 `json:"requestsPerSecond"`
	TransferredPerSecond float64 `json:"transferredPerSecond"`
	NoHandOverPerSecond  float64 `json:"noHandOverPerSecond"`
	NoPrefillPerSecond   float64 `json:"noPrefillPerSecond"`
}

// Autoscaler is the status of a ModelAutoscaler.
type Autoscaler struct {
	Name    string `json:"name"`
	Role    string `json:"role,omitempty"`
	Serving int    `json:"serving"`
	Desired int    `json:"desired"`
	Reason  string `json:"reason"`
}

// Queue is the state of a model's request queue.
type Queue struct {
	UsedSlots int `json:"usedSlots"`
	// Wait is the time that requests spent in the queue, including requests that did not have to wait. It is nil if no
	// request has left the queue.
	Wait *Latency `json:"wait,omitempty"`
}

// Latency summarizes measured durations, in seconds. P95 is estimated from histogram buckets.
type Latency struct {
	Mean float64 `json:"mean"`
	P95  float64 `json:"p95"`
}
