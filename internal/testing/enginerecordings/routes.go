package enginerecordings

// Routes names the recording of all routes of an engine. It is a list of texts such as "POST /v1/completions". The method
// WEBSOCKET stands for a WebSocket, and MOUNT for an application that has all paths below its own.
const Routes = "routes"

// The names of the recordings with Calls, by the task of the model. Not every engine has each.
const (
	Generation     = "calls-generation"
	Embedding      = "calls-embedding"
	Classification = "calls-classification"
)

// Call is a POST to an engine, its answer, and the work that it has caused.
type Call struct {
	Path     string   `json:"path"`
	Request  string   `json:"request"`
	Response Response `json:"answer"`
	Work     Work     `json:"work"`
}

// Work is what an engine has done according to its metrics or its log. It does not depend on the usage in the answer.
type Work struct {
	Sequences int64 `json:"sequences"`
	// Input has the tokens of a prompt once for each of its sequences.
	Input  int64 `json:"input"`
	Output int64 `json:"output"`
}
