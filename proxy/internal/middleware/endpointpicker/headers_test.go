package endpointpicker

import (
	"net/http"
	"testing"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	extprocv3 "github.com/envoyproxy/go-control-plane/envoy/service/ext_proc/v3"
	"github.com/google/go-cmp/cmp"
)

func setAll(values map[string]string) *extprocv3.HeaderMutation {
	m := &extprocv3.HeaderMutation{}
	for name, value := range values {
		m.SetHeaders = append(m.SetHeaders, &corev3.HeaderValueOption{Header: &corev3.HeaderValue{Key: name, RawValue: []byte(value)}})
	}
	return m
}

// The Inference Extension's picker keeps the last value of each name, and returns them all.
func TestReturnedHeadersKeepAllValues(t *testing.T) {
	want := http.Header{"Set-Cookie": {"a=1", "b=2"}, "Cookie": {"a=1", "b=2"}, "Vary": {"Origin", "Accept"}, "X-One": {"1"}}
	h, seen := want.Clone(), map[string]string{}
	for _, header := range headerMap(h).GetHeaders() {
		seen[header.GetKey()] = string(header.GetRawValue())
	}
	if diff := cmp.Diff(map[string]string{"set-cookie": "b=2", "cookie": "a=1; b=2", "vary": "Origin, Accept", "x-one": "1"}, seen); diff != "" {
		t.Errorf("the picker gets (-want +got):\n%s", diff)
	}
	changeHeaders(h, setAll(seen))
	if diff := cmp.Diff(want, h); diff != "" {
		t.Errorf("the headers afterwards (-want +got):\n%s", diff)
	}
}

func TestChangedHeadersHaveOnlyThePickersValue(t *testing.T) {
	h := http.Header{"X-Tier": {"gold", "free"}, "Set-Cookie": {"a=1", "b=2"}}
	changeHeaders(h, setAll(map[string]string{"x-tier": "free", "set-cookie": "c=3", "x-new": ""}))
	if diff := cmp.Diff(http.Header{"X-Tier": {"free"}, "Set-Cookie": {"c=3"}, "X-New": {""}}, h); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
