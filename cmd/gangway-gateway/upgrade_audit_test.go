package main

// This file covers what the control plane stores about an audit log: the last destination that worked, and the proxy Pods that have
// unsent records. In the record, someone has just put a wrong password into the audit log's Secret, and a Pod has an unsent record.

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"path/filepath"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	redistest "github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

const (
	auditDestinationFile = "audit-destination.yaml"
	auditedKey           = "key-of-chat-page"
)

var auditedCall = recordedCall{ID: "audited", URL: "http://by-client.example.com/v1/chat/completions", Key: auditedKey, Body: chatBody}

func TestUpgradeKeepsTheAuditDestinationAndUnsentRecords(t *testing.T) {
	dataPlane := buildDataPlane(t)
	startServers(t)

	gangwaytesting.ForEachRelease(t, auditDestinationFile, func(t *testing.T, recorded []byte) {
		api, log := startUpgradeAPIServer(t), startAuditLog(t)
		for _, o := range gangwaytesting.RecordedObjects(t, recorded) {
			api.Store(t, o)
		}
		controlPlane := start(t, api.Environment.KubeConfig, "default", "dataPlane: {image: 'gangway:next'}")
		pod := awaitProxyTemplate(t, api, "gangway:next")
		awaitProxySecret(t, api, corev1.TLSCertKey)

		// The Pod with the unsent record is gone, so only the stored list can reveal the loss.
		gangwaytesting.Eventually(t, "the Gateway reports the lost record", func(ctx context.Context) error {
			g := &gatewayv1.Gateway{}
			err := api.Client.Get(ctx, recordedGateway, g)
			return errors.Join(err, gangwaytesting.Equal(true, meta.IsStatusConditionTrue(g.Status.Conditions, conditions.AuditRecordsLost)))
		})

		// Only the stored destination has the right password.
		startDataPlane(t, dataPlane, redistest.Start(t),
			append(auditLogFlags(t, api, pod), "--control-plane="+controlPlane.xds, "--tls-dir="+dataPlaneCertificate(t, api))...)
		noError(t, gangwaytesting.Equal(http.StatusOK, repeatCalls(t, log, []recordedCall{auditedCall})[0].Status))
	})
}

func TestRecordAuditDestination(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	api, objects := startAPIServerAsIssuer(t, "testdata/recorded-callers.yaml", "audited", "excluded")
	noError(t, api.Client.Create(t.Context(), &corev1.Secret{ObjectMeta: inDefault("api-keys"), StringData: map[string]string{"chat-page": auditedKey}}))
	proxyPod := entryPod("proxy", 0, "proxy", dataPlaneAddress)
	proxyPod.Name, proxyPod.Labels = recordedLease.Name, map[string]string{
		gatewayv1.GatewayNameLabelKey: recordedGateway.Name, gatewayv1.GatewayClassNameLabelKey: "gangway", "app.kubernetes.io/managed-by": "gangway",
	}
	api.Store(t, proxyPod)
	startServers(t)
	xds := startReleasedControlPlane(t, api)
	gangwaytesting.Eventually(t, "the keys of the issuer are fetched", func(ctx context.Context) error { return issuerIs(ctx, api, "ResolvedRefs") })
	log := startAuditLog(t)
	startDataPlane(t, filepath.Join(*released, "gangway-proxy"), redistest.Start(t), append(auditLogFlags(t, api, awaitProxyTemplate(t, api, "gangway:released")),
		"--control-plane="+xds, "--tls-dir="+dataPlaneCertificate(t, api))...)
	confirmed := awaitProxySecret(t, api, auditlog.ConfirmedKey)
	noError(t, api.Client.Update(t.Context(), &corev1.Secret{ObjectMeta: inDefault("audit-log"), StringData: map[string]string{"Authorization": "Basic mistyped"}}))

	// A proxy Pod counts as holding records for a while after each request.
	noError(t, gangwaytesting.Equal(http.StatusOK, repeatCalls(t, log, []recordedCall{auditedCall})[0].Status))
	account := &corev1.ServiceAccount{}
	gangwaytesting.Eventually(t, "the Pod is listed with its records", func(ctx context.Context) error {
		_, err := send(ctx, auditedCall.URL, chatBody, withKey(auditedKey))
		err = errors.Join(err, api.Client.Get(ctx, recordedDataPlanes, account))
		return errors.Join(err, gangwaytesting.Equal(true, account.Annotations["gangway.dev/audit-record-holders"] != ""))
	})

	objects = withCredentials(t, api, append(objects, &appsv1.Deployment{ObjectMeta: inDefault(recordedDataPlanes.Name)}))
	maps.DeleteFunc(confirmed.Data, func(key string, _ []byte) bool { return key != auditlog.ConfirmedKey }) // The certificates would expire.
	kubetest.RecordObjects(t, filepath.Join(*record, auditDestinationFile), append(objects, account, confirmed))
}

// awaitProxySecret returns the Secret of the proxy Pods once it has a key.
func awaitProxySecret(t *testing.T, api *kubetest.APIServer, key string) *corev1.Secret {
	t.Helper()
	secret := &corev1.Secret{ObjectMeta: inDefault(recordedDataPlanes.Name)}
	gangwaytesting.Eventually(t, "the Secret of the proxy Pods has "+key, func(ctx context.Context) error {
		err := api.Client.Get(ctx, client.ObjectKeyFromObject(secret), secret)
		return errors.Join(err, gangwaytesting.Equal(true, len(secret.Data[key]) > 0))
	})
	return secret
}
