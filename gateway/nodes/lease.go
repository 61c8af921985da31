package nodes

import (
	"encoding/json"
	"fmt"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/api/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const (
	// Annotation of a Lease has the discovery.Report as JSON.
	Annotation = "gangway.dev/data-plane"
	// staleAfter is how long the Report of a disconnected data plane is used.
	staleAfter = 300 * time.Second
	// maxSize leaves some room for the annotations of others.
	maxSize = validation.TotalAnnotationSizeLimitB - 4096
)

// leaseAnnotation is the value of the Annotation.
type leaseAnnotation struct {
	discovery.Report
	demand.Stored
}

// Read returns the Report of a Lease, and the time until which it is used. Zero: there is no such limit, because the data
// plane is connected.
func Read(lease *coordinationv1.Lease) (*discovery.Report, time.Time, error) {
	s := &leaseAnnotation{}
	if err := json.Unmarshal([]byte(lease.Annotations[Annotation]), s); err != nil {
		return nil, time.Time{}, fmt.Errorf("annotation %s of Lease %s/%s: %w", Annotation, lease.Namespace, lease.Name, err)
	}
	r := &s.Report
	r.Node = lease.Namespace + "/" + lease.Labels[gatewayv1.GatewayNameLabelKey] + "/" + lease.Name
	r.Load = s.Stored
	if ptr.Deref(lease.Spec.HolderIdentity, "") != "" || lease.Spec.RenewTime == nil {
		return r, time.Time{}, nil
	}
	return r, lease.Spec.RenewTime.Add(staleAfter), nil
}

// write changes a Lease only if that is necessary. replica is the name of this replica.
func write(lease *coordinationv1.Lease, r discovery.Report, connected bool, replica string, now time.Time) error {
	holder, load := ptr.Deref(lease.Spec.HolderIdentity, ""), r.Load
	wasConnected, hasFallenSilent := holder != "", load.CanReport && load.ByModel == nil
	switch {
	case hasFallenSilent && wasConnected && holder != replica:
		// It has gone to another replica, and this one has not seen the end of its connection yet.
		return nil
	case connected:
		holder = replica
	case holder != replica:
		// The data plane is connected to another replica, which reports the state.
		return nil
	default:
		holder = ""
	}
	last := leaseAnnotation{}
	if text := lease.Annotations[Annotation]; text != "" {
		// An invalid annotation is replaced.
		_ = json.Unmarshal([]byte(text), &last)
	}
	if r.Version == "" {
		// The data plane has what it had on the connection before.
		r.Version = last.Version
	}
	if !load.CanReport {
		load.AuditLog = last.AuditLog // Until the first report on this connection, a zero state would claim that the audit log is off.
	}
	load.CanReport = load.CanReport || last.CanReport
	if load.Awaited {
		load.StoreFailure, load.UsageStore = last.StoreFailure, last.UsageStore // A new connection says nothing about the store.
	}
	if load.Awaited && wasConnected {
		// A data plane connects anew twice an hour. A gap would give its slots to the others, and its models a missing report.
		load.ByModel = last.ByModel.OnlyRequests()
	}
	text, err := json.Marshal(leaseAnnotation{r, load})
	if len(text) > maxSize {
		// The API server would refuse it. The last report would then count for ever, and no model could wake.
		load.ByModel, load.CanReport, load.TooLarge = nil, true, true
		text, err = json.Marshal(leaseAnnotation{r, load})
	}
	if err != nil {
		return err
	}
	if lease.Annotations[Annotation] == string(text) && ptr.Deref(lease.Spec.HolderIdentity, "") == holder {
		return nil
	}
	metav1.SetMetaDataAnnotation(&lease.ObjectMeta, Annotation, string(text))
	lease.Spec.HolderIdentity = &holder
	lease.Spec.LeaseDurationSeconds = ptr.To(int32(staleAfter.Seconds()))
	lease.Spec.RenewTime = &metav1.MicroTime{Time: now}
	return nil
}
