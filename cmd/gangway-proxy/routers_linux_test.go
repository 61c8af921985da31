package main

import (
	"context"
	"flag"
	"net"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

var routerNames = flag.String("routers", "", "a regular `expression` that selects the routers of BenchmarkRouters")

// BenchmarkRouters compares the CPU time and the memory of Gangway with those of other proxies for models, and of the last release.
// hack/routers compares their choices.
func BenchmarkRouters(b *testing.B) {
	selected, err := regexp.Compile(*routerNames)
	if err != nil {
		b.Fatalf("-routers must be a regular expression: %v", err)
	}
	programs := buildWithCheckout(b, baselineCommit(b))
	released := gangwayRouter("Gangway "+baselineName(b), programs[0])
	released.isBaseline = true
	routers := slices.DeleteFunc([]router{
		gangwayRouter("Gangway", programs[1]),
		peerRouter("smg", "--disable-tokenizer-autoload"),
		peerRouter("sglang-router"),
		peerRouter("vllm-router"),
		released,
	}, func(r router) bool { return !selected.MatchString(r.name) })
	if len(routers) == 0 {
		b.Fatalf("-routers=%s matches none of Gangway, smg, sglang-router and vllm-router; llm-d and Dynamo need PART=first-token", selected)
	}
	b.Run("cpu", func(b *testing.B) { compareCPU(b, routers) })
	b.Run("memory", func(b *testing.B) { compareMemory(b, routers) })
}

// router is a program that spreads requests over engines.
type router struct {
	name string
	// start returns when it is ready.
	start func(b *testing.B, engines []*net.TCPAddr) *contender
	// isBaseline says that it is an earlier Gangway, which has a ratio of its own in a comparison.
	isBaseline bool
}

// gangwayRouter routes by the model in the body, as the other routers do.
func gangwayRouter(name, program string) router {
	return router{name: name, start: func(b *testing.B, engines []*net.TCPAddr) *contender {
		return startGangway(b, name, program, engines[0], func(s *ir.Snapshot) {
			routeByModel(s)
			s.Backends[0].Balancing = &balancing.Settings{}
			s.Endpoints[0].Addresses = nil
			for _, e := range engines {
				s.Endpoints[0].Addresses = append(s.Endpoints[0].Addresses, ir.Endpoint{Address: e.IP.String(), Port: int32(e.Port)})
			}
		})
	}}
}

// peerRouter is a router of hack/routers with its defaults.
func peerRouter(name string, flags ...string) router {
	// The command smg cannot be used, because sglang-router installs one of the same name.
	module := strings.ReplaceAll(name, "-", "_") + ".launch_router"
	return router{name: name, start: func(b *testing.B, engines []*net.TCPAddr) *contender {
		args := append([]string{"-m", module, "--host=127.0.0.1", "--prometheus-host=127.0.0.1", "--worker-startup-check-interval=1"}, flags...)
		args = append(args, "--worker-urls")
		for _, e := range engines {
			args = append(args, "http://"+e.String())
		}
		c := &contender{name: name, address: gangwaytesting.FreeAddress(b)}
		_, port, _ := net.SplitHostPort(c.address)
		_, metricsPort, _ := net.SplitHostPort(gangwaytesting.FreeAddress(b))
		c.start(b, b.TempDir(), "../../bin/routers/bin/python", append(args, "--port="+port, "--prometheus-port="+metricsPort)...)
		gangwaytesting.Eventually(b, name+" uses all engines", func(ctx context.Context) error {
			workers, err := gangwaytesting.Get(ctx, "http://"+c.address+"/workers")
			if err != nil {
				return err
			}
			return gangwaytesting.Equal(len(engines), strings.Count(workers, `"is_healthy":true`))
		})
		return c
	}}
}
