package responseaffinity

import (
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/gangway-serving/gangway/proxy/internal/request/responseid"
)

const (
	asJSON   = "application/json"
	asEvents = "text/event-stream; charset=utf-8"
)

var (
	testKey   = responseid.NewKey([]byte("uid"))
	somewhere = responseid.Location{Backend: 1, Server: 2}
)

// inParts returns at most size bytes at a time.
type inParts struct {
	io.Reader
	size int
}

func (r inParts) Read(p []byte) (int, error) { return r.Reader.Read(p[:min(len(p), r.size)]) }

// translated returns the answer to a request that has sent SENT for resp_1.
func translated(status int, contentType string, source io.Reader) io.Reader {
	r := &http.Response{StatusCode: status, Header: http.Header{"Content-Type": {contentType}}, ContentLength: -1, Body: io.NopCloser(source)}
	(&idTranslator{key: testKey, at: somewhere, known: map[string]string{"resp_1": "SENT"}}).translate(r)
	return r.Body
}

func TestOnlyIDsChange(t *testing.T) {
	// In these answers, <1> and <2> are the places where resp_1 and resp_2 must be replaced.
	fromServer := strings.NewReplacer("<1>", "resp_1", "<2>", "resp_2")
	forClient := strings.NewReplacer("<1>", "SENT", "<2>", testKey.Seal("resp_2", somewhere, ""))
	for name, c := range map[string]struct {
		status            int
		contentType, text string
	}{
		"a response": {200, asJSON, "{ \"output\":[{\"id\":\"resp_2\",\"text\":\"resp_1 \\\"id\\\":\\\"resp_1\\\\\"}],\n\n\"id\" :\t\"<2>\",\"n\":1.0," +
			`"metadata":{"id":"resp_1","error":"resp_1","response":{"id":"resp_1"}},"user":"id","previous_response_id":"<1>"}` + "\n"},
		"no ids":             {200, asJSON, `{"id":null,"a":"resp_1","previous_response_id":["resp_1"],"id":{"id":"resp_1"},"id":"../a","id":""}`},
		"a list":             {200, asJSON, `[{"id":"resp_1"},"id","resp_1"]`},
		"deep values":        {200, asJSON, `{"a":[[[[[[{"id":"resp_1"}]]]]]],"previous_response_id_of_another_kind":"resp_1","id":"<2>"}`},
		"a failed response":  {200, asJSON, `{"id":"<2>","error":{"code":"a","message":"<2> after <1>, not resp_12 or aresp_1"},"instructions":"resp_1"}`},
		"a long id":          {200, asJSON, `{"id":"` + strings.Repeat("a", 128<<10+100) + `","previous_response_id":"<1>"}`},
		"an error":           {404, asJSON, `{"detail":[{"input":{"previous_response_id":"<1>"},"msg":"\u0027<1>\u0027\n<1>. resp_1-a"}]}`},
		"an error as a text": {500, "text/plain", `<1>: Unknown response_id: <1>`},
		"a cut error":        {500, asJSON, `{"message":"<1>\u00`},
		"events": {200, asEvents, "event: response.created\r\ndata: {\"response\":{\"id\":\"<2>\",\r\ndata: \"previous_response_id\":\"<1>\"}}\r\n\r\n" +
			`data: {"id":"resp_1","delta":"resp_2","item":{"id":"resp_2"},"response_id":"<2>"}` + "\n\ndata: [DONE]\n\n"},
		"error events": {200, asEvents, `data: {"type":"error","message":"<1> is gone"}` + "\n\n" + `data: {"error":"<1>"}` + "\n\n" +
			`data: {"response":{"id":"<2>","error":{"message":"<2>"}}}`},
		"broken events": {200, asEvents, ": it's \"a {comment\n\ndata: {\"delta\":\"cut\n\ndata: }}\n\n" + `data: {"response":{"id":"<2>"}}` + "\n\n"},
	} {
		text, want := fromServer.Replace(c.text), forClient.Replace(c.text)
		var events []io.Reader
		for event := range strings.SplitAfterSeq(text, "\n\n") {
			events = append(events, strings.NewReader(event))
		}
		if got, err := io.ReadAll(translated(c.status, c.contentType, io.MultiReader(events...))); err != nil || string(got) != want {
			t.Errorf("%s, one event at a time: %v\n got %.500s\nwant %.500s", name, err, got, want)
		}
		for _, size := range []int{1, 2, 3, 7, 50, 1 << 20} {
			for _, source := range []io.Reader{strings.NewReader(text), iotest.DataErrReader(strings.NewReader(text))} {
				got, err := io.ReadAll(inParts{translated(c.status, c.contentType, inParts{source, size}), size + 1})
				if err != nil || string(got) != want {
					t.Errorf("%s in parts of %d: %v\n got %.500s\nwant %.500s", name, size, err, got, want)
				}
			}
		}
	}
}

func TestBrokenAnswerStaysBroken(t *testing.T) {
	source := io.MultiReader(strings.NewReader(`{"id":"resp_1","output":"a`), iotest.ErrReader(io.ErrUnexpectedEOF))
	if got, err := io.ReadAll(translated(200, asJSON, source)); string(got) != `{"id":"SENT","output":"a` || !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("got %s: %v", got, err)
	}
}

// FuzzAnswer puts any JSON between the ids of an event, and any text before that event.
func FuzzAnswer(f *testing.F) {
	f.Add(`{"id":"resp_1","a":["\\",{"message":"resp_1"}]}`, "data: {\"response\":{\"a\\", uint8(3))
	f.Fuzz(func(t *testing.T, value, before string, size uint8) {
		if !json.Valid([]byte(value)) || strings.Contains(value, "\n") {
			return
		}
		event := func(id string) string {
			return "\n\n" + `data: {"response":{"id":"` + id + `","output":` + value + `,"previous_response_id":"` + id + `"}}` + "\n\n"
		}
		got, err := io.ReadAll(translated(200, asEvents, inParts{strings.NewReader(before + event("resp_1")), int(size) + 1}))
		if err != nil || !strings.HasSuffix(string(got), event("SENT")) {
			t.Errorf("got %q: %v", got, err)
		}
	})
}
