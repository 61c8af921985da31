package proxy

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/websocket"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
)

// openEngine allows the pages of an origin, or with * all, as engines do by default. Like vLLM, it selects no subprotocol.
func openEngine(t *testing.T, origin string) ir.Endpoint {
	realtime := websocket.Server{
		Handshake: func(c *websocket.Config, _ *http.Request) error { c.Protocol = nil; return nil },
		Handler: func(c *websocket.Conn) {
			_ = websocket.Message.Send(c, c.Request().Header.Get("Sec-Websocket-Protocol"))
		},
	}
	return backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if request.IsWebSocket(r.Header) {
			realtime.ServeHTTP(w, r)
			return
		}
		w.Header().Set("Access-Control-Allow-Origin", origin)
		w.Header().Set("Access-Control-Allow-Headers", r.Header.Get("Access-Control-Request-Headers"))
		_, _ = io.Copy(io.Discard, r.Body)
		_, _ = io.WriteString(w, "{}")
	}))
}

// addEngine adds a model as a gatewayRef with paths does. It has cors with its defaults unless there is no origin.
func addEngine(s *ir.Snapshot, name string, engine ir.Endpoint, origins ...string) *ir.Route {
	route := addModel(s, exactly(name), name, engine)
	route.Match.Path, s.Backends[len(s.Backends)-1].Model = ir.Value{Kind: ir.Prefix, Value: "/v1"}, true
	if every := []string{"*"}; len(origins) > 0 {
		route.CORS = &ir.CORS{AllowOrigins: origins, AllowMethods: every, AllowHeaders: every, ExposeHeaders: every, MaxAge: 5 * time.Second}
	}
	return route
}

// hostOfPages has the model mine for a page, with keys and one request a minute. The models before it have the keys too:
// theirs is for another page, and narrow lets this one send no header.
func hostOfPages(t *testing.T, page string) *bed {
	s, engine := withRoutes(nil), openEngine(t, "*")
	addEngine(s, "mine", engine, page)
	addTokenPolicy(s, tokenpolicy.Config{RequestsPerMinute: 1}, "alice", "bob")
	addEngine(s, "theirs", engine, "https://theirs.example.com")
	addTokenPolicy(s, tokenpolicy.Config{}, "alice")
	addEngine(s, "narrow", engine, page).CORS.AllowHeaders = nil
	addTokenPolicy(s, tokenpolicy.Config{}, "carol")
	return newBed(t, s, func(o *Options) { o.MaxBodySize, o.MaxHeaderSize = 4<<10, 4<<10 })
}

// seenByPage returns the status and the listed models of a response, or "hidden" if a browser would not show it.
func seenByPage(t *testing.T, b *bed, origin, request, content string, headers ...string) string {
	t.Helper()
	headers = append([]string{request + " HTTP/1.1", "Host: a", "Origin: " + origin, fmt.Sprint("Content-Length: ", len(content))}, headers...)
	c := b.begin(t, "80", strings.Join(headers, "\r\n")+"\r\n\r\n"+content)
	defer c.Close()
	r, err := http.ReadResponse(bufio.NewReader(c), nil)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	if allowed := r.Header.Get("Access-Control-Allow-Origin"); allowed != origin && allowed != "*" {
		return "hidden"
	}
	seen := fmt.Sprint(r.StatusCode, " ", r.Header.Get("Access-Control-Allow-Headers"))
	var list struct{ Data []struct{ ID string } }
	if r.StatusCode == http.StatusOK && json.NewDecoder(r.Body).Decode(&list) == nil && list.Data != nil {
		seen += fmt.Sprint(list.Data)
	}
	return strings.TrimSpace(seen)
}

const (
	myPage      = "https://mine.example.com"
	postChat    = "POST /v1/chat/completions"
	askToSendIt = "Access-Control-Request-Method: POST\r\nAccess-Control-Request-Headers: authorization,content-type"
)

func TestPagesOnAHostOfModels(t *testing.T) {
	b := hostOfPages(t, myPage)
	for _, tc := range []struct{ request, content, header, want string }{
		{"OPTIONS /v1/chat/completions", "", askToSendIt, "200 authorization,content-type"},
		{"OPTIONS /closed", "", askToSendIt, "200 authorization,content-type"},
		{"GET /v1/models", "", asAlice, "200 [{mine}]"},
		{"GET /v1/models", "", "Accept: */*", "401"},
		{"GET /v1/models/theirs", "", asAlice, "404"},
		{"GET /closed", "", asAlice, "404"},
		{postChat, `{"model":"mine"}`, "Accept: */*", "401"},
		{postChat, `{"model":"mien"}`, asAlice, "404"},
		{postChat, `{}`, asAlice, "400"},
		{postChat, `{"model":"mine"}`, asAlice, "200"},
		{postChat, `{"model":"mine"}`, asAlice, "429"},
		{postChat, `{"model":"theirs"}`, asAlice, "hidden"},
		{postChat, strings.Repeat(" ", 5<<10), asAlice, "413"},
		{postChat, `{}`, "X-Large: " + strings.Repeat("x", 5<<10), "431"},
	} {
		if got := seenByPage(t, b, myPage, tc.request, tc.content, tc.header); got != tc.want {
			t.Errorf("%s %.20s %.40s: got %s, want %s", tc.request, tc.content, tc.header, got, tc.want)
		}
		if got := seenByPage(t, b, "https://stranger.example.com", tc.request, tc.content, strings.Replace(tc.header, "alice", "bob", 1)); got != "hidden" {
			t.Errorf("%s %.20s %.40s: another page sees %s", tc.request, tc.content, tc.header, got)
		}
	}
	// These stand for requests that have all places, and for those past the limit whose bodies are being read.
	others := b.limits.requestPool.NewReservation(fairshare.Owner{}, nil)
	gangwaytesting.Eventually(t, "the places are taken", func(context.Context) error {
		return gangwaytesting.Equal(true, others.Grow(int64(b.limits.conns.limit*15/16)))
	})
	b.limits.requests.Add(int64(b.limits.conns.limit + maxSurplus))
	if got := seenByPage(t, b, myPage, "OPTIONS /v1/models", "", askToSendIt) + ", " + seenByPage(t, b, myPage, postChat, "{}"); got != "200 authorization,content-type, 503" {
		t.Errorf("at the limit of requests, got %s", got)
	}
}

func TestModelsWithoutCORSFollowTheirEngine(t *testing.T) {
	s := withRoutes([]*ir.Route{{Name: "default", Match: all, Backends: []ir.WeightedBackend{{Backend: "llm", Weight: 1}}, CORS: &ir.CORS{AllowOrigins: []string{"https://default.example.com"}}}})
	addEngine(s, "plain", openEngine(t, myPage))
	addEngine(s, "theirs", openEngine(t, "*"), "https://theirs.example.com")
	addEngine(s, "narrow", openEngine(t, "*"), myPage).CORS.AllowHeaders = nil
	b := newBed(t, s)
	if got := seenByPage(t, b, myPage, "OPTIONS /v1/chat/completions", "", askToSendIt); got != "200 authorization,content-type" {
		t.Errorf("the filters of others have answered the preflight: %s", got)
	}
	for origin, want := range map[string]string{myPage: "200 [{narrow} {plain}]", "https://theirs.example.com": "200 [{theirs}]", "https://stranger.example.com": "hidden"} {
		if got := seenByPage(t, b, origin, "GET /v1/models", ""); got != want {
			t.Errorf("%s: got %s, want %s", origin, got, want)
		}
	}
	s = withRoutes(nil)
	addEngine(s, "plain", openEngine(t, "*"))
	b.apply(t, s)
	if got := seenByPage(t, b, myPage, "GET /v1/models", ""); got != "200 [{plain}]" {
		t.Errorf("without any filter, got %s", got)
	}
	// With paths, a second route closes all others.
	s.Tables[0].Hosts[0].Routes[0].Match.Path.Value = "/v1/chat"
	closed := &ir.Route{Name: "closed", Match: all, Status: http.StatusNotFound}
	closed.Match.Headers = s.Tables[0].Hosts[0].Routes[0].Match.Headers
	s.Tables[0].Hosts[0].Routes = append(s.Tables[0].Hosts[0].Routes, closed)
	b = newBed(t, s)
	for path, want := range map[string]string{"/v1/models": "200 authorization,content-type", "/v1/models/plain": "200 authorization,content-type", "/v1/modelsx": "hidden"} {
		if got := seenByPage(t, b, myPage, "OPTIONS "+path, "", askToSendIt); got != want {
			t.Errorf("the preflight for %s, which is not among the paths, gets %s", path, got)
		}
	}
}

func TestAGuestDoesNotBreakThePageOfAnotherModel(t *testing.T) {
	answering := func(status int, origin, headers string) ir.Endpoint {
		return backend(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Access-Control-Allow-Origin", origin)
			w.Header().Set("Access-Control-Allow-Headers", headers)
			w.Header().Set("Access-Control-Allow-Credentials", "true")
			w.WriteHeader(status)
		}))
	}
	for name, guest := range map[string]struct {
		engine  ir.Endpoint
		origins []string
	}{
		"knows no browsers": {engine: answering(http.StatusMethodNotAllowed, "", "")},
		"allows no header":  {engine: answering(http.StatusOK, myPage, "")},
		"names no origin":   {engine: answering(http.StatusOK, "*", "*")},
		"is frozen":         {engine: backend(t, http.HandlerFunc(func(http.ResponseWriter, *http.Request) { <-t.Context().Done() }))},
		"has a filter":      {engine: openEngine(t, "*"), origins: []string{"*"}},
	} {
		for _, sleeps := range []bool{false, true} {
			s := withRoutes(nil)
			addEngine(s, "mine", answering(http.StatusOK, myPage, "content-type"))
			s.Backends[len(s.Backends)-1].ScaleToZero = sleepingModel(0).Backends[0].ScaleToZero
			if sleeps {
				s.Endpoints[len(s.Endpoints)-1].Addresses = nil
			}
			addEngine(s, "guest", guest.engine, guest.origins...)
			r, _ := do(t, newBed(t, s).client(t), "OPTIONS http://a/v1/chat/completions",
				"Origin: "+myPage, "Access-Control-Request-Method: POST", "Access-Control-Request-Headers: content-type")
			for header, want := range map[string]string{"Origin": myPage, "Headers": "content-type", "Credentials": "true"} {
				if got := r.Header.Get("Access-Control-Allow-" + header); got != want || r.StatusCode != http.StatusOK {
					t.Errorf("the guest %s, mine sleeps=%t: %s with %s %q, want %q", name, sleeps, r.Status, header, got, want)
				}
			}
		}
	}
}

func TestEachEngineDecidesWhetherAPageListsItsModel(t *testing.T) {
	s := withRoutes(nil)
	addEngine(s, "mine", openEngine(t, myPage))
	addEngine(s, "guest", openEngine(t, "app://guest"))
	addEngine(s, "open", openEngine(t, myPage), "*")
	b := newBed(t, s)
	for origin, want := range map[string]string{myPage: "200 [{mine} {open}]", "app://guest": "200 [{guest} {open}]", "chrome-extension://abc": "200 [{open}]"} {
		if got := seenByPage(t, b, origin, "GET /v1/models", ""); got != want {
			t.Errorf("%s: got %s, want %s", origin, got, want)
		}
	}
}

func TestPreflightsForClosedPathsReachNoEngine(t *testing.T) {
	h := newHost(t).model("a", "models: [a]").model("b", "models: [b]").model("c", "models: [c], paths: [/v1]")
	b := newBed(t, h.snapshotWith(func(name string, _ http.ResponseWriter, r *http.Request) { t.Errorf("%s got %s", name, r.URL) }))
	b.expectAnswers(t, map[string]string{"OPTIONS /sleep": "^404"}, "Origin: "+myPage, askToSendIt)
}

func TestKeyAsASubprotocol(t *testing.T) {
	b := hostOfPages(t, myPage)
	for _, tc := range [][3]string{{"realtime, openai-insecure-api-key.sk-alice", "realtime", "realtime"}, {"openai-insecure-api-key.sk-bob", "openai-insecure-api-key.sk-bob", ""}, {"openai-insecure-api-key.wrong"}} {
		config, err := websocket.NewConfig("ws://"+b.address("80")+"/v1/realtime?model=mine", myPage)
		if err != nil {
			t.Fatal(err)
		}
		config.Protocol = strings.Split(tc[0], ", ")
		ctx, cancel := context.WithTimeout(t.Context(), waitLimit)
		c, err := config.DialContext(ctx)
		cancel()
		if (err == nil) != (tc[1] != "") {
			t.Fatalf("%s: got the error %v", tc[0], err)
		}
		if err != nil {
			continue
		}
		var offered string
		if err := websocket.Message.Receive(c, &offered); err != nil || offered != tc[2] || strings.Join(config.Protocol, ", ") != tc[1] {
			t.Errorf("%s: the server got %q, and the client %q: %v", tc[0], offered, config.Protocol, err)
		}
		_ = c.Close()
	}
}
