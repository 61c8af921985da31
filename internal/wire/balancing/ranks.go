package balancing

// RankHeader is the request header that selects the data-parallel rank that processes the request. Its value ranges
// from 0 to PortRanks.Count-1.
const RankHeader = "X-Data-Parallel-Rank"

// Ranks describes the data-parallel ranks behind the ports of a model's Pods. Each rank has its own KV cache and queue.
//
// An endpoint is always a port, regardless of how many ranks are behind it. A proxy that does not understand Ranks
// therefore still uses all ranks, and lets the engine choose among them. Load reports also identify servers by port.
//
// A port is listed as soon as its Pod has an address, so a proxy Pod knows the ranks before it receives the endpoints.
type Ranks struct {
	// Ports maps HOST:PORT to the ranks behind that port, including the ports of prefill servers. A port that is not
	// listed is a single server.
	Ports map[string]PortRanks `json:"ports"`
}

// PortRanks describes the data-parallel ranks behind one port.
type PortRanks struct {
	// Engine is VLLM or SGLang.
	Engine string `json:"engine"`
	// Count is the number of ranks behind the port, and is at least 1. It is 1 if each rank has its own port, and
	// requests then do not need a RankHeader.
	Count int `json:"count"`
	// First is the number of the port's first rank within its role replica. Metrics and user-facing output number ranks
	// that way, whereas RankHeader starts from 0 at each port.
	First int `json:"first,omitzero"`
	// Replica identifies the port's role replica by the name of its entry Pod. All ports of a role replica share this
	// value, because their ranks can hang or crash together.
	Replica string `json:"replica"`
}
