package main

import (
	"context"
	"flag"
	"fmt"
	"net"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

var routerNames = flag.String("routers", "", "a regular `expression` that selects the routers of BenchmarkRouters")

// BenchmarkRouters compares Gangway with other routers for models. All are the real programs, and the engines are simulated.
func BenchmarkRouters(b *testing.B) {
	selected, err := regexp.Compile(*routerNames)
	if err != nil {
		b.Fatalf("-routers must be a regular expression: %v", err)
	}
	routers := slices.DeleteFunc([]router{
		gangwayRouter("Gangway", buildGangway(b), ""),
		peerRouter("smg", timers{"eviction-interval-secs": 60, "load-monitor-interval": 10, "cache-ttl-secs": 180}, "--disable-tokenizer-autoload"),
		peerRouter("sglang-router", timers{"eviction-interval-secs": 60}),
		peerRouter("vllm-router", timers{"eviction-interval-secs": 120}),
	}, func(r router) bool { return !selected.MatchString(r.name) })
	if len(routers) == 0 {
		b.Fatalf("-routers=%s matches none of Gangway, smg, sglang-router and vllm-router", selected)
	}
	b.Run("first-token", func(b *testing.B) { compareFirstTokens(b, routers) })
	b.Run("cpu", func(b *testing.B) { compareCPU(b, routers) })
	b.Run("memory", func(b *testing.B) { compareMemory(b, routers) })
}

// router is a program that spreads requests over engines.
type router struct {
	name string
	// start returns ready replicas. speed is how many times as fast as life the traffic will be.
	start func(b *testing.B, engines []*net.TCPAddr, replicas, speed int) []*contender
}

// gangwayRouter routes by the model in the body, as the other routers do. An empty balancer is the default.
func gangwayRouter(name, program, balancer string) router {
	return router{name, func(b *testing.B, engines []*net.TCPAddr, replicas, _ int) []*contender {
		all := startDataPlanes(b, name, program, replicas, engines[0], func(s *ir.Snapshot) {
			routeByModel(s)
			s.Backends[0].Balancing = &balancing.Settings{Type: balancer}
			s.Endpoints[0].Addresses = nil
			for _, e := range engines {
				s.Endpoints[0].Addresses = append(s.Endpoints[0].Addresses, ir.Endpoint{Address: e.IP.String(), Port: int32(e.Port)})
			}
		})
		if replicas > 1 {
			for _, c := range all {
				hasPeers := returns("http://"+c.admin+"/metrics", http.StatusOK, fmt.Sprintln("gangway_proxy_peers", replicas-1))
				gangwaytesting.Eventually(b, "the data planes have met at the control plane", hasPeers)
			}
		}
		return all
	}}
}

// timers are the flags in seconds that affect the choices of a router, with their defaults. They are shortened for
// traffic that is faster than life, so that the router's knowledge is as fresh as it would be in life.
type timers map[string]int

// peerRouter is a router of hack/routers with its defaults.
func peerRouter(name string, defaults timers, flags ...string) router {
	// The command smg cannot be used, because sglang-router installs one of the same name.
	module := strings.ReplaceAll(name, "-", "_") + ".launch_router"
	return router{name, func(b *testing.B, engines []*net.TCPAddr, replicas, speed int) (all []*contender) {
		args := append([]string{"-m", module, "--host=127.0.0.1", "--prometheus-host=127.0.0.1", "--worker-startup-check-interval=1"}, flags...)
		for timer, seconds := range defaults {
			args = append(args, fmt.Sprintf("--%s=%d", timer, max(1, seconds/speed)))
		}
		args = append(args, "--worker-urls")
		for _, e := range engines {
			args = append(args, "http://"+e.String())
		}
		for range replicas {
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
			all = append(all, c)
		}
		return all
	}}
}
