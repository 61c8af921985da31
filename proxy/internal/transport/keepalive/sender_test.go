package keepalive

import (
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
)

const interval = 30 * time.Second

// transcript is a Client. It has H for the headers.
type transcript struct{ strings.Builder }

func (c *transcript) SendHeader(*http.Response) { c.WriteString("H") }

func (c *transcript) Send(p []byte, _ bool) error {
	c.Write(p)
	return nil
}

func (c *transcript) SendKeepAlive(f Form) (bool, error) { return true, c.Send(f.Text(0), true) }

func streamOf(form Form) *http.Response {
	return &http.Response{StatusCode: http.StatusOK, Header: http.Header{"Content-Type": {form.ContentType() + "; charset=utf-8"}}}
}

func TestOneKeepAliveForEachIntervalOfSilence(t *testing.T) {
	const token = "data: 1\n\n"
	synctest.Test(t, func(t *testing.T) {
		client := &transcript{}
		s := Start(Plan{Interval: interval, Form: comment, EarlyHeader: NewEarlyHeader(http.Header{})}, client)
		expectAfter := func(wait time.Duration, want string) {
			t.Helper()
			time.Sleep(wait)
			synctest.Wait()
			s.mu.Lock()
			defer s.mu.Unlock()
			if got := strings.ReplaceAll(client.String(), string(comment), "K"); got != want {
				t.Errorf("the client got %q, want %q", got, want)
			}
			client.Reset()
		}
		expectAfter(interval-1, "")
		expectAfter(1, "HK")
		expectAfter(2*interval+time.Second, "KK")
		if inTime := s.SendHeader(streamOf(comment)); inTime {
			t.Error("the headers of the response were sent too")
		}
		s.BeforeHeader(func() { t.Error("an informational response follows the headers") })
		expectAfter(interval-time.Second, "K")
		for range 3 {
			_ = s.Send([]byte(token), true)
			expectAfter(interval-1, token)
		}
		_ = s.Send([]byte(": of the server\n"), true)
		expectAfter(1, ": of the server\nK")
		if sent := s.Stop(); sent != 5 {
			t.Errorf("%d keep-alives were counted", sent)
		}
		expectAfter(2*interval, "")
	})
}

func TestOtherResponsesGetNone(t *testing.T) {
	refusal, compressed := streamOf(comment), streamOf(comment)
	refusal.StatusCode, compressed.Header["Content-Encoding"] = http.StatusBadRequest, []string{"br"}
	for name, r := range map[string]*http.Response{"a refusal": refusal, "compressed": compressed, "another type": streamOf(space)} {
		synctest.Test(t, func(t *testing.T) {
			client := &transcript{}
			s := Start(Plan{Interval: interval, Form: comment, EarlyHeader: NewEarlyHeader(http.Header{})}, client)
			s.SendHeader(r)
			time.Sleep(2 * interval)
			if s.Stop() > 0 || client.String() != "H" {
				t.Errorf("%s: the client got %q", name, client)
			}
		})
	}
}

func TestWhichRequestsAskForAStream(t *testing.T) {
	for request, want := range map[string]bool{
		`/v1/chat/completions {"stream":true}`: true, `/v1/chat/completions {"stream":false}`: false, `/v1/responses {}`: false,
		`/completion {"stream":true}`: true, `/generate_stream {}`: true, `/api/chat {}`: true, `/api/chat {"stream":false}`: false,
		`/v1/audio/speech {"stream":true}`: false, `/v1/messages/count_tokens {"stream":true}`: false, `/mine {"stream":true}`: false,
	} {
		path, body, _ := strings.Cut(request, " ")
		p, err := payload.Scan([]byte(body), "application/json")
		if o := inference.Of(http.MethodPost, path); err != nil || (MayStream(&o) && AsksForStream(&o, p)) != want {
			t.Errorf("%s: want %t; the error is %v", request, want, err)
		}
	}
}

func TestOnlyClientsThatCanFailAtABlankLineGetNone(t *testing.T) {
	for header, want := range map[string]Form{
		"User-Agent: OpenAI/Go 1.12.0": commentLine, "User-Agent: OpenAI/Python 1.109.1": commentLine, "User-Agent: AsyncAzureOpenAI/Python 2.0.0": commentLine,
		"X-Stainless-Lang: go": commentLine, "X-Stainless-Lang: python": commentLine, "X-Stainless-Lang: js": comment,
		"User-Agent: python-requests/2.32.3": comment, "User-Agent: Python/3.12 aiohttp/3.12.0": comment, "User-Agent: ": comment,
	} {
		name, value, _ := strings.Cut(header, ": ")
		if got := CommentFor(http.Header{name: {value}}); got != want {
			t.Errorf("%s gets %q, want %q", header, got, want)
		}
	}
}

func TestOnlyCodexGetsAnEventOfTheResponsesAPI(t *testing.T) {
	responses := inference.Of(http.MethodPost, "/v1/responses")
	for _, tc := range []struct {
		agent, originator string
		want              Form
	}{
		{"codex_exec/0.150.0 (Debian 12.0.0; x86_64)", "codex_exec", codexEvent},
		{"codex_cli_rs/0.50.0", "", codexEvent},
		{"my_editor/0.150.0 (Mac OS)", "my_editor", codexEvent},
		{"OpenAI/Python 2.0.0", "codex_cli_rs", commentLine},
		{"", "", comment},
	} {
		r := &http.Request{Header: http.Header{"User-Agent": {tc.agent}, "Originator": {tc.originator}}}
		if got := FormFor(&responses, r); got != tc.want {
			t.Errorf("%q of %q gets %q", tc.agent, tc.originator, got)
		}
	}
}
