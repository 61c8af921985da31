package simulation

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/tidwall/gjson"
)

// This file has both ends of a response in the background. Its id at the engine has the number of its request.

// A client fetches a response once in pollInterval, and gives up after maxPolls.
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

// fetchTwice uses the connection of the creation, since the data planes have no store.
func (r *request) fetchTwice(created *http.Response, in patientReader) *result {
	text, _ := io.ReadAll(created.Body) // Without an id, the fetch fails.
	fetch := func() (isCompleted bool, _ error) {
		_, _ = fmt.Fprintf(r.conn, "GET %s/%s HTTP/1.1\r\nHost: %s\r\nAuthorization: Bearer %s\r\n\r\n",
			responsesAPI, gjson.GetBytes(text, "id").Str, r.way().host, r.apiKey())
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
			_, _ = fetch() // The bill is the same if this one fails.
			return &result{outcome: answered}
		}
		time.Sleep(pollInterval)
	}
	return &result{outcome: givenUp}
}
