package enginerecordings

// Routes is the name of the recording that lists all of an engine's HTTP routes, as strings such as "POST
// /v1/completions". The method WEBSOCKET marks a WebSocket, and MOUNT marks an application that serves all paths below
// the given path.
const Routes = "routes"

// The names of the recordings that contain Calls, one for each model task. Not every engine has all three.
const (
	Generation     = "calls-generation"
	Embedding      = "calls-embedding"
	Classification = "calls-classification"
)

// Call is a recorded POST request to an engine, with the response and the work that the request caused.
type Call struct {
	Path     string   `json:"path"`
	Request  string   `json:"request"`
	Response Response `json:"answer"`
	Work     Work     `json:"work"`
}

// Work is the number of sequences and tokens that an engine processed according to its metrics or its log. It is
// independent of the usage reported in the response.
type Work struct {
	Sequences int64 `json:"sequences"`
	// Input counts a prompt's tokens once for each of its sequences.
	Input  int64 `json:"input"`
	Output int64 `json:"output"`
}
