package simulation

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/tidwall/gjson"
)

// This file simulates the engine's side and the client's side of background responses in the Responses API. The engine
// derives a response's ID from the number of its request.

// A client fetches a background response every pollInterval, and gives up after maxPolls attempts.
const pollInterval, maxPolls = 7 * step, 15

func (api engineAPI) writeBackground(w http.ResponseWriter, number int, status, usage string) {
	w.Header().Set("Content-Type", "application/json")
	fmt.Fprintf(w, `{"id":"resp_%d","object":"response","model":%q,"background":true,"status":%q,"usage":%s}`,
		number, api.engine.model.name(), status, usage)
}

func (api engineAPI) fetch(w http.ResponseWriter, number int) {
	var r *request
	var j *job
	var isFinished bool
	api.world.locked(func() {
		r = api.world.requests[number]
		j = r.jobs[len(r.jobs)-1]
		isFinished = j.isFinished()
	})
	switch {
	case j.engine.ip != api.engine.ip:
		refuse(w, http.StatusNotFound, "Response not found.")
	case isFinished:
		api.writeBackground(w, number, "completed", fmt.Sprintf(`{"input_tokens":%d,"output_tokens":%d}`, r.work().input, r.work().output))
	default:
		api.writeBackground(w, number, "queued", "null")
	}
}

// fetchTwice polls a background response until it is completed, and then fetches it once more. It reuses the connection
// that created the response, because the proxy Pods do not share state through Valkey.
func (r *request) fetchTwice(created *http.Response, in patientReader) *result {
	text, _ := io.ReadAll(created.Body) // If the body lacks an ID, the fetch below fails.
	fetch := func() (isCompleted bool, _ error) {
		_, _ = fmt.Fprintf(r.conn, "GET %s/%s HTTP/1.1\r\nHost: %s\r\nAuthorization: Bearer %s\r\n\r\n",
			responsesAPI, gjson.GetBytes(text, "id").Str, r.target().host, r.apiKey())
		response, err := http.ReadResponse(bufio.NewReader(in), nil)
		if err != nil {
			return false, err
		}
		r.wasNotFound = r.wasNotFound || response.StatusCode == http.StatusNotFound
		fetched, err := io.ReadAll(response.Body)
		return gjson.GetBytes(fetched, "status").Str == "completed", err
	}
	for range maxPolls {
		isCompleted, err := fetch()
		if err != nil {
			return failure(err)
		}
		if isCompleted {
			_, _ = fetch() // The bill is the same if this second fetch fails.
			return &result{outcome: completed}
		}
		time.Sleep(pollInterval)
	}
	return &result{outcome: givenUp}
}
