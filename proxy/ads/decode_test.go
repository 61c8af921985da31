package ads

import (
	"testing"

	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/anypb"
)

func TestUnchangedRoutesAreDecodedOnce(t *testing.T) {
	var last item
	for _, names := range [][]string{{"a", "b", "c"}, {"a", "new", "c"}, {"c", "a"}, {}, {"a"}} {
		want := &routev3.VirtualHost{Name: "http/*", Domains: []string{"*"}}
		for _, name := range names {
			want.Routes = append(want.Routes, &routev3.Route{Name: name})
		}
		body, err := anypb.New(want)
		if err != nil {
			t.Fatal(err)
		}
		next := item{Resource: &discoveryv3.Resource{Name: want.GetName(), Resource: body}}
		next.message, err = decode(next.Resource, last)
		if err != nil || !proto.Equal(want, next.message) {
			t.Fatalf("got %v, want %v: %v", next.message, want, err)
		}
		if before, ok := last.message.(*routev3.VirtualHost); ok {
			for _, r := range next.message.(*routev3.VirtualHost).GetRoutes() {
				for _, old := range before.GetRoutes() {
					if r.GetName() == old.GetName() && r != old {
						t.Errorf("route %s was decoded again", r.GetName())
					}
				}
			}
		}
		last = next
	}
	if _, err := decode(&discoveryv3.Resource{Resource: &anypb.Any{TypeUrl: last.GetResource().GetTypeUrl(), Value: []byte{1, 2, 3}}}, last); err == nil {
		t.Error("an invalid message was decoded")
	}
}
