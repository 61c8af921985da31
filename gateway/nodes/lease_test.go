package nodes

import (
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/api/validation"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
)

var busy = [demand.Roles]demand.Requests{{Open: 120, Waiting: 34, Finished: 12.34}}

// store writes the load that a replica has of a data plane, and returns what the others read.
func store(t *testing.T, lease *coordinationv1.Lease, replica string, connected bool, load demand.Stored) demand.Stored {
	t.Helper()
	var r discovery.Report
	r.Load = load
	if err := write(lease, r, connected, replica, time.Now()); err != nil {
		t.Fatal(err)
	}
	read, _, err := Read(lease)
	if err != nil {
		t.Fatal(err)
	}
	return read.Load
}

func TestLoadOfADataPlaneThatConnectsAnew(t *testing.T) {
	lease, silent, awaited := &coordinationv1.Lease{}, demand.Stored{CanReport: true}, demand.Stored{Awaited: true}
	reported := demand.Stored{CanReport: true, ByModel: demand.Report{"m": {Requests: busy, Draining: map[string]int{"pod": 0}, Hung: []string{"pod"}}}}
	idle := demand.Stored{CanReport: true, ByModel: demand.Report{}}
	for _, step := range []struct {
		what, replica string
		connected     bool
		load, want    demand.Stored
	}{
		{"the first connection", "a", true, awaited, demand.Stored{}},
		{"a report", "a", true, reported, reported},
		{"the next connection", "b", true, awaited, demand.Stored{CanReport: true, ByModel: demand.Report{"m": {Requests: busy}}}},
		{"no report on it", "b", true, demand.Stored{}, silent},
		{"a late one", "b", true, idle, idle},
		{"silence on the connection before", "a", true, silent, idle},
		{"the end of that", "a", false, silent, idle},
		{"the next connection while idle", "a", true, awaited, idle},
		{"its end", "a", false, reported, reported},
		{"a connection after a break", "b", true, awaited, silent},
	} {
		if diff := cmp.Diff(step.want, store(t, lease, step.replica, step.connected, step.load)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", step.what, diff)
		}
	}
}

func TestALoadThatDoesNotFitIsMissing(t *testing.T) {
	for models, fits := range map[int]bool{2000: true, 4000: false} {
		lease, load := &coordinationv1.Lease{}, demand.Stored{CanReport: true, ByModel: demand.Report{}}
		for i := range models {
			load.ByModel[modelinfo.NewID("ModelServing", "team-search", fmt.Sprint("qwen3-32b-instruct-", i)).Key()] = demand.Load{Requests: busy}
		}
		got := store(t, lease, "a", true, load)
		if err := validation.ValidateAnnotationsSize(lease.Annotations); err != nil || got.TooLarge == fits || (len(got.ByModel) == models) != fits {
			t.Errorf("of %d models, %d are stored; too large: %t, error: %v", models, len(got.ByModel), got.TooLarge, err)
		}
	}
}

func TestStoreFailureOutlastsANewConnectionUntilItsFirstReport(t *testing.T) {
	lease := &coordinationv1.Lease{}
	store(t, lease, "a", true, demand.Stored{CanReport: true, ByModel: demand.Report{}, StoreFailure: valkeyerror.ReadOnly})
	if got := store(t, lease, "b", true, demand.Stored{Awaited: true}); got.StoreFailure != valkeyerror.ReadOnly {
		t.Errorf("before the first report, got %+v", got)
	}
	if got := store(t, lease, "b", true, demand.Stored{CanReport: true, ByModel: demand.Report{}}); got.StoreFailure != "" {
		t.Errorf("after a report without a failure, got %+v", got)
	}
}

func TestAuditLogStateOutlastsAnotherReplicaAndALargeLoad(t *testing.T) {
	lease, state := &coordinationv1.Lease{}, auditlog.State{Enabled: true, Failure: auditlog.Unreachable}
	large := demand.Stored{CanReport: true, ByModel: demand.Report{}, AuditLog: state}
	for i := range 4000 {
		large.ByModel[modelinfo.NewID("ModelServing", "team-search", fmt.Sprint("qwen3-32b-instruct-", i)).Key()] = demand.Load{Requests: busy}
	}
	if got := store(t, lease, "a", true, large); !got.TooLarge || got.AuditLog != state {
		t.Errorf("too large: %t, state: %+v", got.TooLarge, got.AuditLog)
	}
	for _, beforeReport := range []demand.Stored{{Awaited: true}, {}} {
		if got := store(t, lease, "b", true, beforeReport); got.AuditLog != state {
			t.Errorf("before the first report to another replica, got %+v", got.AuditLog)
		}
	}
	state.Failure = ""
	if got := store(t, lease, "b", true, demand.Stored{CanReport: true, ByModel: demand.Report{}, AuditLog: state}); got.AuditLog != state {
		t.Errorf("after a report without a failure, got %+v", got.AuditLog)
	}
}
