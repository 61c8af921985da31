package discovery

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"

	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/gangway-serving/gangway/gateway/xds/report"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// journal is an Observer that writes down what it gets.
type journal struct {
	mu    sync.Mutex
	lines []string
}

func (j *journal) add(format string, args ...any) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.lines = append(j.lines, fmt.Sprintf(format, args...))
}

// Report implements Observer.
func (j *journal) Report(r Report) {
	health := ""
	if r.Healthy != nil {
		health = fmt.Sprintf(" healthy=%t", *r.Healthy)
	}
	j.add("%s %q %v%s", r.Node, r.Version, r.Errors, health)
}

// Disconnected implements Observer.
func (j *journal) Disconnected(node string) { j.add("%s disconnected", node) }

// read returns the new lines.
func (j *journal) read() []string {
	j.mu.Lock()
	defer j.mu.Unlock()
	lines := j.lines
	j.lines = nil
	return lines
}

func TestObserverGetsTheVersionInForce(t *testing.T) {
	variants(t, func(t *testing.T, f *fixture, connect func() player) {
		j := &journal{}
		f.Observer = j
		a := f.publish("a").Version
		p := connect()
		// Envoy requests the types one after the other.
		for _, typeURL := range []string{clusters, endpoints, listeners} {
			p.subscribe(typeURL)
			accept(p)
		}
		expect(t, "before the routes", j.read(), `ai/llm/pod-0 "" map[]`)
		p.subscribe(routes)
		accept(p)
		expect(t, "all types", j.read(), fmt.Sprintf("ai/llm/pod-0 %q map[]", a))

		f.publish("b")
		for r := p.receive(); r != ""; r = p.receive() {
			refusal := ""
			if typeOf(r) == routes {
				refusal = `the value "a key" is not supported`
			}
			p.answer(typeOf(r), refusal)
		}
		expect(t, "a refusal", j.read(), fmt.Sprintf("ai/llm/pod-0 %q map[RouteConfiguration:the value [hidden] is not supported]", a))
		c := f.publish("c").Version
		accept(p)
		expect(t, "the next version", j.read(), fmt.Sprintf("ai/llm/pod-0 %q map[]", a), fmt.Sprintf("ai/llm/pod-0 %q map[]", c))

		f.publish("d")
		p.receive()
		p.answer(clusters, strings.Repeat("x", 100_000))
		if got := strings.Join(j.read(), ""); len(got) > 2000 || !strings.Contains(got, "xxx...") {
			t.Errorf("a long reason has %d characters, want about 1,000", len(got))
		}
		f.publish("c")
		accept(p)
		j.read()

		newer := all(connect())
		accept(newer)
		expect(t, "a newer stream", j.read(), `ai/llm/pod-0 "" map[]`, fmt.Sprintf("ai/llm/pod-0 %q map[]", c))
		f.Stop()
		newer.end()
		expect(t, "the end", j.read(), "ai/llm/pod-0 disconnected")
	})
}

func TestReportsOfDataPlanes(t *testing.T) {
	f, j := newFixture(t), &journal{}
	f.Observer = j
	connection, err := grpc.NewClient(serve(t, f.GRPC(nil)).String(), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	defer connection.Close()
	expectRefusal := func(reason string, code codes.Code, r *report.Report) {
		t.Helper()
		client, err := report.Open(t.Context(), connection)
		for err == nil {
			err = client.Send(r)
		}
		if status.Code(err) != code {
			t.Errorf("%s: got %v, want %s", reason, err, code)
		}
		if got := testutil.ToFloat64(f.metrics.refusedReports.WithLabelValues(reason)); got != 1 {
			t.Errorf("%v reports were refused because of %s, want 1", got, reason)
		}
	}
	expectRefusal(invalidRequest, codes.InvalidArgument, &report.Report{Node: "llm"})
	expectRefusal(unknownNode, codes.FailedPrecondition, &report.Report{Node: node.GetId()})
	// A string is not valid as the first field of a report, which is a message.
	if err := connection.Invoke(t.Context(), "/gangway.gateway.v1.Reports/Report", wrapperspb.String("?"), &emptypb.Empty{}); err == nil {
		t.Error("a malformed report was accepted")
	}
	// gRPC answers a message that it cannot decode before the handler learns of that.
	gangwaytesting.Eventually(t, "the malformed report is counted", func(context.Context) error {
		return gangwaytesting.Equal(1.0, testutil.ToFloat64(f.metrics.refusedReports.WithLabelValues(other)))
	})

	f.publish("a")
	stream, err := discoveryv3.NewAggregatedDiscoveryServiceClient(connection).DeltaAggregatedResources(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if err := stream.Send(&discoveryv3.DeltaDiscoveryRequest{Node: node, TypeUrl: clusters}); err != nil {
		t.Fatal(err)
	}
	if _, err := stream.Recv(); err != nil {
		t.Fatal(err)
	}
	client, err := report.Open(t.Context(), connection)
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range []*report.Report{{Errors: map[string]string{"80": "port 80 is in use"}}, {Healthy: true}} {
		r.Node = node.GetId()
		if err := client.Send(r); err != nil {
			t.Fatal(err)
		}
	}
	if err := client.Close(); err != nil {
		t.Fatal(err)
	}
	expect(t, "reports", j.read(), `ai/llm/pod-0 "" map[]`,
		`ai/llm/pod-0 "" map[Listener:80: port 80 is in use] healthy=false`, `ai/llm/pod-0 "" map[] healthy=true`)

	f.Stop()
	expectRefusal(shutdown, codes.Unavailable, &report.Report{Node: node.GetId()})
}
