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
	// Annotation is the Lease annotation that contains a proxy Pod's discovery.Report as JSON.
	Annotation = "gangway.dev/data-plane"
	// staleAfter is how long the Report of a disconnected proxy Pod remains in use.
	staleAfter = 300 * time.Second
	// maxSize is the size limit for the annotation, in bytes. It leaves some space for annotations that other tools add
	// to the Lease.
	maxSize = validation.TotalAnnotationSizeLimitB - 4096
)

// leaseAnnotation is the JSON content of a Lease's Annotation: a proxy Pod's report and its load.
type leaseAnnotation struct {
	discovery.Report
	demand.Stored
}

// Read returns the Report in a Lease, and the time at which the Report expires. The time is zero if the proxy Pod is
// connected, because the Report then does not expire.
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

// write stores a proxy Pod's report and connection state in the Lease object, and leaves the object unchanged if there
// is nothing new. replica is the name of this control plane replica.
func write(lease *coordinationv1.Lease, r discovery.Report, connected bool, replica string, now time.Time) error {
	holder, load := ptr.Deref(lease.Spec.HolderIdentity, ""), r.Load
	wasConnected, hasFallenSilent := holder != "", load.CanReport && load.ByModel == nil
	switch {
	case hasFallenSilent && wasConnected && holder != replica:
		// The proxy Pod has moved to another replica, and this replica has not yet noticed that the old connection
		// ended.
		return nil
	case connected:
		holder = replica
	case holder != replica:
		// The proxy Pod is connected to another replica, which reports its state.
		return nil
	default:
		holder = ""
	}
	last := leaseAnnotation{}
	if text := lease.Annotations[Annotation]; text != "" {
		// An invalid annotation is replaced.
		_ = json.Unmarshal([]byte(text), &last)
	}
	if r.Version == "" && !r.IsOutdated {
		// The proxy Pod still has the configuration version from its previous connection.
		r.Version = last.Version
	}
	if !load.CanReport {
		load.AuditLog = last.AuditLog // Keep the last known state until the first report on this connection, because the zero value would mean that the audit log is off.
		load.RecordsKeyUse = last.RecordsKeyUse
	}
	load.CanReport = load.CanReport || last.CanReport
	if load.Awaited {
		load.StoreFailure, load.UsageStore = last.StoreFailure, last.UsageStore // A new connection says nothing about the state of Valkey, so keep the last known state.
	}
	if load.Awaited && wasConnected {
		// A proxy Pod reconnects twice an hour, so keep its last request counts. A gap would give its portion of the
		// servers' request slots to the other proxy Pods, and would count as a missing report for its models.
		load.ByModel = last.ByModel.OnlyRequests()
	}
	text, err := json.Marshal(leaseAnnotation{r, load})
	if len(text) > maxSize {
		// The API server would reject an annotation of this size. The previous report would then stay in effect
		// forever, and no model could scale up from zero.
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
	lease.Spec.LeaseDurationSeconds = new(int32(staleAfter.Seconds()))
	lease.Spec.RenewTime = &metav1.MicroTime{Time: now}
	return nil
}
