package proxy

import (
	"crypto/tls"
	"io"
	"net/http"
	"net/netip"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

func ranges(list string) (all []netip.Prefix) {
	for text := range strings.FieldsSeq(list) {
		all = append(all, netip.MustParsePrefix(text))
	}
	return all
}

func TestTrustedProxies(t *testing.T) {
	const three = "192.0.2.1, 192.0.2.2, 198.51.100.3"
	for _, tc := range []struct {
		hops                      int
		ranges, sent, want, proto string
	}{
		{0, "", three, "127.0.0.1", "http"},
		{1, "", three, "198.51.100.3, 127.0.0.1", "https"},
		{0, "127.0.0.0/8 198.51.100.0/24", three, "192.0.2.2, 198.51.100.3, 127.0.0.1", "https"},
		{2, "127.0.0.0/8", three, "192.0.2.2, 198.51.100.3, 127.0.0.1", "https"},
		{2, "198.51.100.0/24", three, "127.0.0.1", "http"},
		{2, "", "<script>, [2001:db8::1]:443", "2001:db8::1, 127.0.0.1", "https"},
		{1, "", "", "127.0.0.1", "https"},
	} {
		b := newObserved(t, snapshot(backend(t, http.HandlerFunc(echo))), func(o *Options) { o.TrustedHops, o.TrustedRanges = tc.hops, ranges(tc.ranges) })
		_, got := do(t, b.client(t), "GET http://a/", "X-Forwarded-For: "+tc.sent, "X-Forwarded-Proto: https")
		client, _, _ := strings.Cut(tc.want, ",")
		if logged := b.logged(t, 200, "").Client; logged != client ||
			!strings.Contains(got, "X-Forwarded-For: "+tc.want+"\r") || !strings.Contains(got, "X-Forwarded-Proto: "+tc.proto+"\r") {
			t.Errorf("%+v: the log has the client %s, and the server got:\n%s", tc, logged, got)
		}
	}
}

const proxyV1 = "PROXY TCP4 192.0.2.7 192.0.2.8 5000 80\r\n"

func TestProxyProtocol(t *testing.T) {
	const signature = "\r\n\r\n\x00\r\nQUIT\n"
	s := snapshot(backend(t, http.HandlerFunc(echo)))
	s.Listeners = append(s.Listeners, ir.Listener{Port: 81, Chains: []ir.Chain{{Backends: []ir.WeightedBackend{{Backend: "llm", Weight: 1}}}}})
	b := newObserved(t, s, func(o *Options) { o.ProxyProtocol = true })
	b.secure(t, s)
	b.begin(t, "80", "") // It holds up no other connection.
	for header, client := range map[string]string{
		proxyV1: "192.0.2.7",
		signature + "\x21\x11\x00\x0c\xc0\x00\x02\x09\xc0\x00\x02\x08\x13\x88\x00\x50": "192.0.2.9",
		signature + "\x20\x00\x00\x00": "127.0.0.1",
	} {
		got, _ := io.ReadAll(expectStatus(t, b.begin(t, "80", header+getRoot), 200).Body)
		if b.logged(t, 200, "").Client != client || !strings.Contains(string(got), "X-Forwarded-For: "+client+"\r") {
			t.Errorf("%q: the server got:\n%s", header, got)
		}
		secure := tls.Client(b.begin(t, "443", header), &tls.Config{RootCAs: b.roots, ServerName: "llm.example.com"})
		_, _ = io.WriteString(secure, getRoot)
		if r := b.logged(t, 200, ""); r.Client != client {
			t.Errorf("%q with TLS: the client is %s", header, r.Client)
		}
		forwarded := b.begin(t, "81", header+getRoot)
		expectStatus(t, forwarded, 200)
		_ = forwarded.Close()
		if r := b.logged(t, 0, ""); r.Client != client {
			t.Errorf("%q with TCP: the client is %s", header, r.Client)
		}
	}
	if got, _ := io.ReadAll(b.begin(t, "80", getRoot)); len(got) > 0 {
		t.Errorf("without a header: %s", got)
	}
	b.logged(t, 0, errProxyHeader.Message)
	b.refused(t, request.LimitProxyProtocol, 1)
}

func TestOnlyTrustedPeersCanSendAProxyHeader(t *testing.T) {
	for _, set := range []func(*Options){
		func(*Options) {},
		func(o *Options) { o.ProxyProtocol, o.TrustedRanges = true, ranges("192.0.2.0/24") },
	} {
		b := newBed(t, snapshot(backend(t, text("ok"))), set)
		expectStatus(t, b.begin(t, "80", proxyV1+getRoot), 400)
		expectStatus(t, b.begin(t, "80", getRoot), 200)
	}
}
