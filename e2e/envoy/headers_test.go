package envoy

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"
	"uuid"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestServerLearnsOnlyWhatTrustedProxiesSay(t *testing.T) {
	const (
		// For a peer at 127.0.0.1, Envoy reports an address of its machine instead.
		peer  = "127.0.0.2"
		three = "192.0.2.1, 192.0.2.2, 198.51.100.3"
	)
	for _, c := range []struct {
		name     string
		proxies  trusted
		sent     string
		want     string
		believed bool
	}{
		{"no proxies", trusted{}, three, peer, false},
		{"one hop", trusted{hops: "1"}, three, "198.51.100.3, " + peer, true},
		{"two hops", trusted{hops: "2"}, three, "192.0.2.2, 198.51.100.3, " + peer, true},
		{"IPv6", trusted{hops: "1"}, "192.0.2.1, 2001:db8::1", "2001:db8::1, " + peer, true},
		{"IPv6 in another spelling", trusted{hops: "1"}, "192.0.2.1, 2001:DB8:0::1", "2001:db8::1, " + peer, true},
		{"no address", trusted{hops: "1"}, "192.0.2.1, unknown", peer, true},
		{"ranges", trusted{ranges: "127.0.0.0/8,198.51.100.0/24,127.0.0.1/8,2001:db8::/32"}, three, "192.0.2.2, 198.51.100.3, " + peer, true},
		{"all ranges", trusted{ranges: "0.0.0.0/0,::/0"}, three, three + ", " + peer, true},
		{"other ranges", trusted{ranges: "198.51.100.0/24"}, three, peer, false},
		{"hops and ranges", trusted{hops: "1", ranges: "127.0.0.0/8,198.51.100.0/24"}, three, "198.51.100.3, " + peer, true},
		{"hops and other ranges", trusted{hops: "1", ranges: "198.51.100.0/24"}, three, peer, false},
		// docs/envoy.md lists these differences.
		{"difference: fewer addresses than hops", trusted{hops: "2"}, "192.0.2.1", peer, true},
		{"difference: an address with a port", trusted{hops: "1"}, "192.0.2.1:4711", peer, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			d := start(t, c.proxies)
			d.apply(t, httpGateway, echoService(t, "llm"), route("llm", to("llm")))
			fromPeer := d.clientAt(peer)
			r := d.await(t, request{client: fromPeer, url: base + "/path", header: map[string]string{
				"X-Forwarded-For": c.sent, "X-Forwarded-Host": "public.example.com", "X-Forwarded-Proto": "https", "X-Forwarded-User": "admin",
				"X-Real-IP": "192.0.2.9", "Forwarded": "for=192.0.2.9", "X-Envoy-Original-Path": "/forged",
			}}, http.StatusOK)
			want := map[string]string{
				"X-Forwarded-For": c.want, "X-Forwarded-Host": "llm.example.com", "X-Forwarded-Proto": "http",
				"X-Forwarded-User": "", "X-Real-IP": "", "Forwarded": "", "X-Envoy-Original-Path": "",
			}
			if c.believed {
				want["X-Forwarded-Host"], want["X-Forwarded-Proto"], want["X-Forwarded-User"], want["X-Real-IP"] = "public.example.com", "https", "admin", "192.0.2.9"
			}
			checkHeaders(t, r.received.Header, want)

			client, _, _ := strings.Cut(c.want, ",")
			gangwaytesting.Eventually(t, "the access log has the client "+client, func(context.Context) error {
				if !strings.Contains(d.log(t), `"client":"`+client+`"`) {
					return errors.New("it has no such line")
				}
				return nil
			})
			checkHeaders(t, d.send(t, request{client: fromPeer, url: base}).received.Header,
				map[string]string{"X-Forwarded-For": peer, "X-Forwarded-Host": "llm.example.com", "X-Forwarded-Proto": "http"})
		})
	}
}

func checkHeaders(t *testing.T, h http.Header, want map[string]string) {
	t.Helper()
	for name, value := range want {
		if got := strings.Join(h.Values(name), " and "); got != value {
			t.Errorf("%s is %q, want %q", name, got, value)
		}
	}
}

func TestRequestIDReachesServerAndClient(t *testing.T) {
	d := start(t, trusted{})
	d.apply(t, httpGateway, echoService(t, "llm"), route("llm", to("llm")+", matches: [{path: {value: /v1}}]"))
	r := d.await(t, request{url: base + "/v1"}, http.StatusOK)
	id := r.received.Header.Get("X-Request-Id")
	if _, err := uuid.Parse(id); err != nil || r.header.Get("X-Request-Id") != id {
		t.Errorf("the server got the ID %q and the client %q, want the same UUID", id, r.header.Get("X-Request-Id"))
	}
	for _, id := range []string{"my-request", "0195f3a2-7c1e-7b3d-9a4f-5e6d7c8b9a01", "0195f3a2-7c1e-bb3d-9a4f-5e6d7c8b9a01"} {
		own := map[string]string{"X-Request-Id": id}
		r := d.send(t, request{url: base + "/v1", header: own})
		checkHeaders(t, r.received.Header, own)
		checkHeaders(t, r.header, own)
		checkHeaders(t, d.send(t, request{url: base + "/no-route", header: own}).header, own)
	}
	r = d.send(t, request{url: base + "/v1", header: map[string]string{"Respond-With": "X-Request-Id=of-the-server"}})
	checkHeaders(t, r.header, map[string]string{"X-Request-Id": "of-the-server"})
}

func TestRoutesChangeHeadersThatEnvoyHasOfItsOwn(t *testing.T) {
	d := start(t, trusted{})
	d.apply(t, httpGateway, echoService(t, "llm"), route("llm",
		to("llm"),
		to("llm")+`, matches: [{path: {value: /set}}], filters: [
  {type: ResponseHeaderModifier, responseHeaderModifier: {set: [{name: Server, value: mine}]}},
  {type: RequestHeaderModifier, requestHeaderModifier: {set: [{name: X-Forwarded-Host, value: a.example.com}, {name: X-Real-IP, value: 192.0.2.1}]}}]`,
		to("llm")+", matches: [{path: {value: /remove}}], filters: [{type: ResponseHeaderModifier, responseHeaderModifier: {remove: [Server]}}]",
	))
	for path, want := range map[string]string{"/": "uvicorn", "/set": "mine", "/remove": ""} {
		r := d.await(t, request{url: base + path, header: map[string]string{"Respond-With": "Server=uvicorn"}}, http.StatusOK)
		checkHeaders(t, r.header, map[string]string{"Server": want})
	}
	checkHeaders(t, d.send(t, request{url: base + "/set"}).received.Header, map[string]string{"X-Forwarded-Host": "a.example.com", "X-Real-IP": "192.0.2.1"})
}
