package main

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/gomodule/redigo/redis"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	redistest "github.com/gangway-serving/gangway/internal/testing/redis"
)

var (
	record   = flag.String("record", "", "write what a release stores for a Gateway to a `directory`, see hack/record-release.sh")
	released = flag.String("programs", "", "the `directory` with the programs of that release")
)

// TestRecordGateway runs the control plane and a data plane of a release. It records their objects, except the Secrets
// with certificates, which expire. It also records the saved configuration, and what requests leave behind.
func TestRecordGateway(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	api := startUpgradeAPIServer(t)
	objects := append(createRecordedObjects(t, api), createModelPods(t, api)...)
	sizedIsFull.Store(true)
	defer sizedIsFull.Store(false)
	startServers(t)
	wakeModel(t, api)

	store := redistest.Start(t)
	saved := startReleasedGateway(t, api, store)

	gangwaytesting.Eventually(t, "the model is idle", func(ctx context.Context) error { return isIdle(ctx, api, metav1.ConditionTrue) })
	// The manager would delete it.
	noError(t, api.Client.Delete(t.Context(), modelPod(), client.GracePeriodSeconds(0)))
	sessions := startSessions(t)
	exhaustLimit(t)
	writeRecord(t, "traffic.yaml", recordedTraffic{Sessions: sessions, Counters: readCounters(t, store)})
	writeRecord(t, responsesFile, storeResponses(t))
	recordRanks(t)
	recordSizes(t, api)
	putUnderLoad(t, api)

	gangwaytesting.Eventually(t, "the Gateway is programmed and its configuration is saved", func(ctx context.Context) error {
		_, err := programmed(ctx, api)
		err = errors.Join(err, leaseIsHealthy(ctx, api), isIdle(ctx, api, metav1.ConditionTrue))
		for _, o := range objects {
			err = errors.Join(err, api.Client.Get(ctx, client.ObjectKeyFromObject(o), o))
			if u, ok := o.(*unstructured.Unstructured); ok && isPolicy(u) {
				err = errors.Join(err, isAccepted(u))
			}
		}
		content, readErr := os.ReadFile(saved)
		if bytes.Contains(content, []byte(modelAddress)) {
			err = errors.Join(err, errors.New("the sleeping model still has its server"))
		}
		return errors.Join(err, readErr, os.WriteFile(filepath.Join(*record, "data-plane.pb"), content, 0o644))
	})
	kubetest.RecordObjects(t, filepath.Join(*record, "gateway.yaml"), objects)
}

// startReleasedGateway starts the control plane and a data plane of the release. It returns the file with the saved configuration.
func startReleasedGateway(t *testing.T, api *kubetest.APIServer, store *redistest.Server) string {
	t.Helper()
	xds, saved := startReleasedControlPlane(t, api), filepath.Join(t.TempDir(), "saved")
	startDataPlane(t, filepath.Join(*released, "gangway-proxy"), store,
		"--control-plane="+xds, "--tls-dir="+dataPlaneCertificate(t, api), "--state-file="+saved)
	return saved
}

// startReleasedControlPlane returns the address to which proxies connect.
func startReleasedControlPlane(t *testing.T, api *kubetest.APIServer) (xds string) {
	t.Helper()
	xds = gangwaytesting.FreeAddress(t)
	configuration := fmt.Appendf(nil, "{xds: {bindAddress: %q, hosts: [127.0.0.1]}, healthBindAddress: %q, metricsBindAddress: %q, dataPlane: {image: 'gangway:released'}}",
		xds, gangwaytesting.FreeAddress(t), gangwaytesting.FreeAddress(t))
	startProgram(t, filepath.Join(*released, "gangway-gateway"),
		"--namespace=default", "--kubeconfig="+write(t, api.Environment.KubeConfig), "--config="+write(t, configuration))
	return xds
}

func writeRecord(t *testing.T, name string, content any) {
	t.Helper()
	text, err := yaml.Marshal(content)
	noError(t, err)
	noError(t, os.WriteFile(filepath.Join(*record, name), text, 0o644))
}

// createRecordedObjects creates the input. It returns these objects and the ones that the control plane will create.
func createRecordedObjects(t *testing.T, api *kubetest.APIServer) []client.Object {
	t.Helper()
	owned := metav1.ObjectMeta{Namespace: recordedDataPlanes.Namespace, Name: recordedDataPlanes.Name}
	objects := []client.Object{
		&appsv1.Deployment{ObjectMeta: owned}, &corev1.Service{ObjectMeta: owned}, &corev1.ServiceAccount{ObjectMeta: owned},
		&policyv1.PodDisruptionBudget{ObjectMeta: owned},
		&coordinationv1.Lease{Namespace: recordedLease.Namespace, Name: recordedLease.Name},
	}
	return append(objects, createInput(t, api, "testdata/recorded.yaml")...)
}

func createInput(t *testing.T, api *kubetest.APIServer, file string) (objects []client.Object) {
	t.Helper()
	input, err := os.ReadFile(file)
	noError(t, err)
	for _, o := range gangwaytesting.RecordedObjects(t, input) {
		objects = append(objects, o)
		if o.GetUID() != "" {
			api.Store(t, o) // The API rejects loopback addresses, and drops a status.
		} else {
			noError(t, api.Client.Create(t.Context(), o))
		}
	}
	return objects
}

// startSessions starts one session of each kind on each server.
func startSessions(t *testing.T) []recordedSession {
	t.Helper()
	var sessions []recordedSession
	for _, path := range []string{"/header", "/cookie"} {
		for _, address := range serviceAddresses {
			gangwaytesting.Eventually(t, "a session starts on "+address, func(ctx context.Context) error {
				r, err := send(ctx, policiesURL+path, "", nil)
				if err = errors.Join(err, gangwaytesting.Equal(address, r.server)); err == nil {
					sessions = append(sessions, recordedSession{Path: path, Header: r.session, Server: address})
				}
				return err
			})
		}
	}
	return sessions
}

// exhaustLimit uses up the tokens of the client alice.
func exhaustLimit(t *testing.T) {
	t.Helper()
	waitForPlugin(t)
	noError(t, chat(t.Context(), "key-of-alice", http.StatusOK))
	gangwaytesting.Eventually(t, "the usage is counted", func(ctx context.Context) error { return hasDebt(ctx, "key-of-alice") })
}

func readCounters(t *testing.T, store *redistest.Server) map[string][]byte {
	t.Helper()
	conn := connectStore(t, store)
	keys, err := redis.Strings(conn.Do("KEYS", "*"))
	noError(t, err)
	counters := map[string][]byte{}
	for _, key := range keys {
		if value, err := redis.Bytes(conn.Do("GET", key)); !errors.Is(err, redis.ErrNil) { // It can have expired.
			noError(t, err)
			counters[key] = value
		}
	}
	return counters
}
