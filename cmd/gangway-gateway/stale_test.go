package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/cmd/internal/outagetest"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

var releasedDataPlane = flag.String("data-plane", "", "Test the hand-over with this gangway-proxy, for example that of a release.")

// The Service of these tests never drops an unready replica. A real one takes its time, and needs the API server for it.
func TestReplicaWithoutAPIServerHandsOverItsDataPlanes(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		name           string
		leads, variant bool
		fault          func(*outagetest.Access)
	}{
		{name: "follower, cut network", fault: (*outagetest.Access).Cut},
		{name: "follower, invalid token", variant: true, fault: (*outagetest.Access).RevokeToken},
		{name: "leader, cut network", leads: true, variant: true, fault: (*outagetest.Access).Cut},
		{name: "leader, invalid token", leads: true, variant: true, fault: (*outagetest.Access).RevokeToken},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if tc.variant {
				gangwaytesting.Variant(t)
			}
			t.Parallel()
			g := newGuardedGateway(t)
			healthy := g.startReplica("")
			gangwaytesting.Eventually(t, "the first replica leads", reaches(healthy.metrics, "leader_election_master_status", 1))
			faulty := g.startReplica("")
			if tc.leads {
				healthy, faulty = faulty, healthy
			}
			service := outagetest.StartNetwork(t, faulty.xds)
			plane := g.startDataPlane(service.Address)
			service.SetEndpoints(faulty.xds, healthy.xds)
			gangwaytesting.Eventually(t, "the first key is in force", plane.admitsOnly(firstKey))
			noError(t, reaches(faulty.metrics, "gangway_gateway_xds_streams", 1)(t.Context()))

			tc.fault(faulty.access)
			lost := time.Now()
			gangwaytesting.Eventually(t, "the data plane moves", reaches(healthy.metrics, "gangway_gateway_xds_streams", 1))
			t.Logf("it moved after %s", time.Since(lost).Round(time.Second))
			g.setKey(secondKey)
			gangwaytesting.Eventually(t, "the first key is withdrawn", plane.admitsOnly(secondKey))
			noError(t, healthy.ready(t.Context()))
			gangwaytesting.Eventually(t, "the faulty replica is not ready", func(ctx context.Context) error {
				return gangwaytesting.Equal(false, faulty.ready(ctx) == nil)
			})
		})
	}
}

func TestDataPlanesKeepTheirConfigurationWhileNoReplicaIsFresh(t *testing.T) {
	t.Parallel()
	for name, fault := range map[string]func(*outagetest.Access){"refused connections": (*outagetest.Access).Refuse, "cut network": (*outagetest.Access).Cut} {
		t.Run(name, func(t *testing.T) {
			gangwaytesting.Variant(t)
			t.Parallel()
			g := newGuardedGateway(t)
			newer, older := g.startReplica(""), g.startReplica("leaderElection: {enabled: false}")
			stateFile := filepath.Join(t.TempDir(), "state")
			service := outagetest.StartNetwork(t, newer.xds)
			plane := g.startDataPlane(service.Address, "--state-file="+stateFile)
			service.SetEndpoints(older.xds)
			fault(older.access)
			g.setKey(secondKey)
			gangwaytesting.Eventually(t, "the first key is withdrawn", plane.admitsOnly(secondKey))

			t.Log("the data plane comes to a replica that has not noticed its loss yet")
			noError(t, newer.Kill())
			gangwaytesting.Eventually(t, "the metrics say for how long", func(ctx context.Context) error {
				noError(t, plane.admitsOnly(secondKey)(ctx))
				return errors.Join(
					reaches(older.metrics, "gangway_gateway_stale_seconds", 20)(ctx),
					reaches(plane.admin, "gangway_proxy_control_plane_disconnected_seconds", 20)(ctx))
			})
			if err := older.ready(t.Context()); err == nil || !strings.Contains(err.Error(), "lost its connection to the API server") {
				t.Errorf("/readyz gives %v, want the reason", err)
			}

			t.Log("a restarted data plane keeps what it has saved, and a new one gets what the replica has")
			saved, err := os.ReadFile(stateFile)
			noError(t, err)
			restarted, empty := g.startDataPlane(older.xds, "--state-file="+write(t, saved)), g.startDataPlane(older.xds)
			gangwaytesting.Eventually(t, "the new data plane serves", empty.admitsOnly(firstKey))
			keepNewerKey := func(ctx context.Context) error {
				return errors.Join(plane.admitsOnly(secondKey)(ctx), restarted.admitsOnly(secondKey)(ctx))
			}
			gangwaytesting.Consistently(t, 3*time.Second, "the others keep the newer key", keepNewerKey)

			older.access.Restore()
			restored := time.Now()
			gangwaytesting.Eventually(t, "the replica is ready again", func(ctx context.Context) error {
				noError(t, keepNewerKey(ctx))
				return older.ready(ctx)
			})
			t.Logf("it was ready after %s", time.Since(restored).Round(time.Second))
			gangwaytesting.Eventually(t, "all data planes return", func(ctx context.Context) error {
				noError(t, keepNewerKey(ctx))
				return errors.Join(empty.admitsOnly(secondKey)(ctx),
					reaches(plane.admin, "gangway_proxy_control_plane_connected", 1)(ctx),
					reaches(restarted.admin, "gangway_proxy_control_plane_connected", 1)(ctx))
			})
			if reaches(plane.admin, "gangway_proxy_control_plane_disconnected_seconds", 1)(t.Context()) == nil {
				t.Error("the data plane still counts the time without a control plane")
			}
		})
	}
}

// reaches returns a check that a metric has at least a value.
func reaches(address, metric string, least float64) func(context.Context) error {
	return func(ctx context.Context) error {
		text, err := gangwaytesting.Get(ctx, "http://"+address+"/metrics")
		if got := sum(text, metric); err == nil && got < least {
			return fmt.Errorf("%s is %g, want at least %g", metric, got, least)
		}
		return err
	}
}

const firstKey, secondKey = "the-first-key", "the-second-key"

// guardedGateway is a Gateway that asks for an API key, with a controller name of its own.
type guardedGateway struct {
	t                        *testing.T
	namespace, port, program string
	dataPlanes               int
}

const guardedObjects = `{apiVersion: v1, kind: Secret, metadata: {name: keys}}
{apiVersion: v1, kind: Service, metadata: {name: empty}, spec: {ports: [{port: 80}]}}
{apiVersion: gateway.networking.k8s.io/v1, kind: GatewayClass, metadata: {name: %[1]s}, spec: {controllerName: example.com/%[1]s}}
{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: llm}, spec: {gatewayClassName: %[1]s, listeners: [{name: http, protocol: HTTP, port: %[2]s}]}}
{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: all}, spec: {parentRefs: [{name: llm}], rules: [{backendRefs: [{name: empty, port: 80}]}]}}
{apiVersion: gangway.dev/v1alpha1, kind: TokenPolicy, metadata: {name: keys}, spec: {targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: llm}], apiKeys: {secret: keys}}}`

func newGuardedGateway(t *testing.T) *guardedGateway {
	_, port, err := net.SplitHostPort(gangwaytesting.FreeAddress(t))
	noError(t, err)
	g := &guardedGateway{t: t, namespace: server.Namespace(t, nil), port: port, program: *releasedDataPlane}
	if g.program == "" {
		g.program = buildDataPlane(t)
	}
	for line := range strings.Lines(fmt.Sprintf(guardedObjects, g.namespace, port)) {
		o := &unstructured.Unstructured{}
		noError(t, yaml.Unmarshal([]byte(line), o))
		o.SetNamespace(g.namespace)
		noError(t, server.Client.Create(t.Context(), o))
	}
	g.setKey(firstKey)
	return g
}

func (g *guardedGateway) setKey(key string) {
	noError(g.t, server.Client.Update(g.t.Context(), &corev1.Secret{
		Namespace: g.namespace, Name: "keys", StringData: map[string]string{"alice": key},
	}))
}

// replica is a control plane that can lose the API server.
type replica struct {
	*program
	access *outagetest.Access
}

func (g *guardedGateway) startReplica(configuration string) replica {
	access := outagetest.NewAccess(g.t, server)
	configuration += "\nadmin: {enabled: false}\ncontrollerName: example.com/" + g.namespace
	p := start(g.t, access.KubeConfig, g.namespace, configuration, "--insecure")
	gangwaytesting.Eventually(g.t, "the replica is ready", p.ready)
	return replica{p, access}
}

type guardedDataPlane struct{ url, admin string }

// startDataPlane returns when the data plane is ready. Each has a loopback address of its own.
func (g *guardedGateway) startDataPlane(controlPlane string, args ...string) guardedDataPlane {
	g.dataPlanes++
	address := fmt.Sprintf("127.0.0.%d", g.dataPlanes)
	p := guardedDataPlane{url: "http://" + net.JoinHostPort(address, g.port), admin: gangwaytesting.FreeAddress(g.t)}
	startProgram(g.t, g.program, append(args, "--control-plane="+controlPlane, "--address="+address, "--admin-bind-address="+p.admin,
		fmt.Sprintf("--node=%s/llm/pod-%d", g.namespace, g.dataPlanes))...)
	gangwaytesting.Eventually(g.t, "the data plane is ready", func(ctx context.Context) error {
		_, err := gangwaytesting.Get(ctx, "http://"+p.admin+"/readyz")
		return err
	})
	return p
}

// admitsOnly returns a check that one of the two keys is valid, and the other is not.
func (p guardedDataPlane) admitsOnly(valid string) func(context.Context) error {
	return func(ctx context.Context) error {
		want := map[string]int{firstKey: http.StatusUnauthorized, secondKey: http.StatusUnauthorized}
		want[valid] = http.StatusServiceUnavailable // The backend has no server.
		got := map[string]int{}
		for key := range want {
			request, err := http.NewRequestWithContext(ctx, http.MethodGet, p.url, http.NoBody)
			if err != nil {
				return err
			}
			request.Header.Set("Authorization", "Bearer "+key)
			answer, err := http.DefaultClient.Do(request)
			if err != nil {
				return err
			}
			answer.Body.Close()
			got[key] = answer.StatusCode
		}
		return gangwaytesting.Equal(want, got)
	}
}
