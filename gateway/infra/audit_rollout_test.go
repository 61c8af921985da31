package infra

import (
	"context"
	"encoding/json"
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/nodes"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
)

func TestTheDeploymentKeepsItsEndpointUntilThePodsHaveSwitched(t *testing.T) {
	const before, after = "https://before.example", "https://after.example"
	old, wanted := auditlog.Target{Endpoint: before}.WithSecret("", nil), auditlog.Target{Endpoint: after}.WithSecret("", nil)
	stays, switched, withoutAuditLog := auditReport{true, true, old.ID}, auditReport{true, true, wanted.ID}, auditReport{hasReported: true}
	for name, c := range map[string]struct {
		reports          []auditReport
		confirmed        *auditlog.Destination
		runningImage     string
		endpoint, stored string
	}{
		"one Pod has not switched":    {[]auditReport{switched, stays}, &old, "new", before, old.ID},
		"one Pod has not reported":    {[]auditReport{switched, {}}, &old, "new", before, old.ID},
		"no Pod is connected":         {nil, &old, "new", before, old.ID},
		"all Pods have switched":      {[]auditReport{switched, switched, withoutAuditLog}, &old, "new", after, wanted.ID},
		"a new Pod starts afterwards": {[]auditReport{switched, {}}, &wanted, "new", after, wanted.ID},
		"no Pod since an upgrade":     {nil, nil, "new", before, ""},
		"no Pod has an audit log yet": {[]auditReport{withoutAuditLog}, nil, "old", before, ""},
	} {
		running := dataPlane{gateway: &gatewayv1.Gateway{}, parameters: mustParse(t, configData{keyAuditEndpoint: before, keyImage: c.runningImage}, nil)}
		d := dataPlane{gateway: running.gateway, parameters: mustParse(t, configData{keyAuditEndpoint: after, keyImage: "new"}, nil), auditDestination: c.confirmed}
		d.certificate = map[string][]byte{}
		d.stageAuditDestination(wanted, c.reports, &appsv1.Deployment{Spec: appsv1.DeploymentSpec{Template: running.template()}})
		pod := d.template().Spec
		endpoint, stored := auditTargetOf(&pod).Endpoint, d.secret().Annotations[annotationAuditDestination]
		if endpoint != c.endpoint || stored != c.stored || pod.Containers[0].Image != "new" {
			t.Errorf("%s: the Pod has %s and the image %s, and its Secret has %q", name, endpoint, pod.Containers[0].Image, stored)
		}
	}
}

// reportDestination writes the Lease of a proxy Pod.
func (f *fixture) reportDestination(d auditlog.Destination) {
	f.Helper()
	state, _ := json.Marshal(demand.Stored{CanReport: true, AuditLog: auditlog.State{Enabled: true, Process: "1", Destination: d.ID}})
	lease := &coordinationv1.Lease{Namespace: f.namespace, Name: "pod-0"}
	if _, err := controllerutil.CreateOrUpdate(f.Context(), server.Client, lease, func() error {
		lease.Labels = map[string]string{names.LabelGateway: "llm", names.LabelGatewayClass: f.class}
		lease.Annotations = map[string]string{nodes.Annotation: string(state)}
		return nil
	}); err != nil {
		f.Fatal(err)
	}
}

// hasAuditLog waits for the image and the audit log of the Deployment, and for the confirmed credential in its Secret.
func (f *fixture) hasAuditLog(image, flags, credential string) {
	f.Helper()
	gangwaytesting.Eventually(f, "the proxy Pods have their audit log settings", func(context.Context) error {
		secret, pod, got := &corev1.Secret{}, f.running().Spec.Template.Spec, ""
		if err := f.read(secret); err != nil {
			return err
		}
		if d := auditlog.DecodeDestination(secret.Data[auditlog.ConfirmedKey]); d != nil {
			got = d.Headers.Get("Authorization")
		}
		return gangwaytesting.Equal([]string{image, flags, credential}, []string{pod.Containers[0].Image, auditOf(pod), got})
	})
}

func (f *fixture) setClassParameters(data configData) {
	f.Helper()
	change(f, &corev1.ConfigMap{}, "parameters", func(c *corev1.ConfigMap) { c.Data = data })
}

func TestAnEndpointChangesTogetherWithItsCredentials(t *testing.T) {
	f := newFixture(t)
	destinations := map[string]auditlog.Destination{}
	for _, name := range []string{"a", "b"} {
		secret := &corev1.Secret{Namespace: f.namespace, Name: name, StringData: configData{"Authorization": "key-" + name}}
		f.create(secret)
		destinations[name] = auditlog.Target{Endpoint: "https://" + name, Secret: name}.WithSecret(string(secret.UID), secret.Data)
	}
	flagsOf := func(name string) string {
		return fmt.Sprintf("--audit-log-endpoint=https://%s --audit-log-headers=%s Secret %[1]s", name, auditHeaders)
	}
	f.setClassParameters(configData{keyAuditEndpoint: "https://a", keyAuditSecret: "a", keyImage: "v1"})
	f.create(f.gateway())
	f.hasAuditLog("v1", flagsOf("a"), "")
	f.reportDestination(destinations["a"])
	f.hasAuditLog("v1", flagsOf("a"), "key-a")

	f.setClassParameters(configData{keyAuditEndpoint: "https://b", keyAuditSecret: "b", keyImage: "v2"})
	f.hasAuditLog("v2", flagsOf("a"), "key-a")
	f.reportDestination(destinations["b"])
	f.hasAuditLog("v2", flagsOf("b"), "key-b")

	f.setClassParameters(configData{keyImage: "v2"})
	f.hasAuditLog("v2", "", "")
}

func TestAGatewayWithInvalidParametersGetsTheAuditLogOfItsClass(t *testing.T) {
	f := newFixture(t)
	f.setClassParameters(configData{keyImage: "v1"})
	gateway := f.gateway()
	gateway.Spec.Infrastructure = &gatewayv1.GatewayInfrastructure{ParametersRef: &gatewayv1.LocalParametersReference{Kind: "ConfigMap", Name: "llm"}}
	f.create(&corev1.ConfigMap{Namespace: f.namespace, Name: "llm", Data: configData{"replicas": "3", "resources": "limits: {memory: 256Mi}"}})
	f.create(gateway)
	f.hasAuditLog("v1", "", "")
	before := f.running()
	change(f, &corev1.ConfigMap{}, "llm", func(c *corev1.ConfigMap) { c.Data = configData{"replicas": "many"} })
	f.reports("invalid parameters true")

	f.setClassParameters(audited(configData{keyImage: "v1", keyAuditBufferSize: "1Gi", keyAuditSecret: "headers"}))
	f.hasAuditLog("v1", "--audit-log-buffer-size=134217728 --audit-log-endpoint="+collector+" --audit-log-headers="+auditHeaders+" Secret headers", "")
	f.setClassParameters(configData{keyImage: "v1"})
	f.hasAuditLog("v1", "", "")
	if diff := cmp.Diff(before.Spec, f.running().Spec); diff != "" {
		t.Errorf("more than the audit log has changed:\n%s", diff)
	}
}
