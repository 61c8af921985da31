//go:build linux

package main

// Each message is a line of JSON. The first is the setup, whose answer says that the router is ready. Commands follow.

type setup struct {
	Program string
	// Protocol is proxy, picker or selector: see the files of these names.
	Protocol string
	Replicas []replicaSetup
	// AwaitsScrapes makes the command publish last until each replica has read the metrics of each engine.
	AwaitsScrapes bool `json:"awaits_scrapes"`
	// ShortPromptsFirst is the setting of Gangway's backend. The router can then buffer requests.
	ShortPromptsFirst bool `json:"short_prompts_first"`
	// Pace is nil for lockstep.
	Pace         *pace
	ControlPlane string `json:"control_plane"`
	// Seed changes the text of all prompts, and so their hashes.
	Seed    uint64
	Engines engineSetup
}

type replicaSetup struct {
	Address            string
	Arguments          []string
	Environment, Files map[string]string
	Checks             []check
	// Metrics is the URL that shows how many requests the replica has buffered.
	Metrics string
}

// check passes when the answer of the URL has the text at least so many times.
type check struct {
	URL, Text string
	Times     int
}

type engineSetup struct {
	// Each of the Ports has so many Ranks, and each rank is an engine.
	Ports        []string
	Ranks        int
	CachedTokens bool              `json:"cached_tokens"`
	CacheLabels  map[string]string `json:"cache_labels"`
	PageTokens   int               `json:"page_tokens"`
	Pages        int
	ChunkTokens  int `json:"chunk_tokens"`
	// Events has the address of each engine's KV events.
	Events []string
}

type command struct {
	// Op is send, first_token, end, publish or collect. The response to send is a choice, and the response to collect lists the
	// buffered calls that the router has released. The other commands have no response.
	Op string
	// At is the simulated time in seconds.
	At   float64
	Call int

	// These are for send.
	Replica int
	Blocks  []block

	// Usage is for end.
	Usage usage
	// Stats are for publish, one for each engine.
	Stats []stats
}

type choice struct {
	// Engines lists the engines that may process the call. The list is empty if the router has buffered the call.
	Engines []int `json:"engines"`
	// Late is the number of commands so far that were later than the pace tolerates.
	Late int `json:"late"`
}

// release is a buffered call that has reached a port.
type release struct {
	Call    int   `json:"call"`
	Engines []int `json:"engines"`
}

// block is a part of a prompt.
type block [3]int

func (b block) number() int { return b[0] }
func (b block) tokens() int { return b[1] }
func (b block) bytes() int  { return b[2] }

// usage is in tokens.
type usage struct{ Prompt, Cached, Output int }

type stats struct {
	Running, Waiting, Answers, Preemptions float64

	CacheUsage   float64 `json:"cache_usage"`
	PromptTokens float64 `json:"prompt_tokens"`
	CachedTokens float64 `json:"cached_tokens"`
	OutputTokens float64 `json:"output_tokens"`
}
