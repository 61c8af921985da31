package discovery

import (
	"context"
	"net"
	"slices"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/demand/exchange"
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
)

// loadJournal notes the load in each Report, and accepts all of it.
type loadJournal struct{ journal }

func (j *loadJournal) Report(r Report) {
	stored := r.Load
	j.add("%d backends, missing=%t", len(stored.ByModel), stored.ByModel == nil && !stored.Awaited)
}

func (*loadJournal) Advise(_ context.Context, m *exchange.Message) (demand.Report, demand.Advice, error) {
	return m.Report, demand.Advice{}, nil
}

func TestLoadIsPassedOnWhenItChangesAndExpires(t *testing.T) {
	variants(t, func(t *testing.T, f *fixture, connect func() player) {
		j := &loadJournal{}
		f.Observer = j
		f.publish("a")
		accept(all(connect()))
		j.read()
		local := peer.NewContext(t.Context(), &peer.Peer{Addr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}})
		send := func(name string, open int) error {
			m := &exchange.Message{Node: name, Report: demand.Report{"llm": {Requests: [demand.Roles]demand.Requests{{Open: open}}}}}
			_, err := f.handleLoadReport(local, j, m)
			return err
		}
		for range 30 {
			if err := send(node.GetId(), 5); err != nil {
				t.Fatal(err)
			}
			time.Sleep(demand.Interval)
		}
		expect(t, "a steady load", j.read(), "1 backends, missing=false")
		for want, err := range map[codes.Code]error{codes.InvalidArgument: send(node.GetId(), -1), codes.FailedPrecondition: send("ai/llm/other", 1)} {
			if status.Code(err) != want {
				t.Errorf("got %v, want %s", err, want)
			}
		}
		time.Sleep(loadLifetime)
		expect(t, "a silent data plane", j.read(), "0 backends, missing=true")
	})
}

func TestTheFirstLoadIsAwaitedOnlyForItsLifetime(t *testing.T) {
	variants(t, func(t *testing.T, f *fixture, connect func() player) {
		j := &loadJournal{}
		f.Observer = j
		f.publish("a")
		accept(all(connect()))
		expect(t, "a new connection", slices.Compact(j.read()), "0 backends, missing=false")
		time.Sleep(loadLifetime + time.Second)
		expect(t, "without a report", j.read(), "0 backends, missing=true")
	})
}

// storeJournal notes the failure of the store in each Report.
type storeJournal struct{ loadJournal }

func (j *storeJournal) Report(r Report) { j.add("failure=%s", r.Load.StoreFailure) }

func TestOnlyKnownStoreFailuresArePassedOnWhenTheyChange(t *testing.T) {
	variants(t, func(t *testing.T, f *fixture, connect func() player) {
		j := &storeJournal{}
		f.Observer = j
		f.publish("a")
		accept(all(connect()))
		j.read()
		local := peer.NewContext(t.Context(), &peer.Peer{Addr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}})
		for _, reason := range []valkeyerror.Reason{valkeyerror.ReadOnly, valkeyerror.ReadOnly, "any text", ""} {
			if _, err := f.handleLoadReport(local, j, &exchange.Message{Node: node.GetId(), ValkeyFailure: reason}); err != nil {
				t.Fatal(err)
			}
		}
		expect(t, "the reports", j.read(), "failure=ReadOnly", "failure=StoreError", "failure=")
	})
}

// auditJournal notes the state of the audit log in each Report.
type auditJournal struct{ loadJournal }

func (j *auditJournal) Report(r Report) {
	j.add("%t:%s", r.Load.AuditLog.Enabled, r.Load.AuditLog.Failure)
}

func TestOnlyKnownAuditLogFailuresArePassedOnWhenTheyChange(t *testing.T) {
	variants(t, func(t *testing.T, f *fixture, connect func() player) {
		j := &auditJournal{}
		f.Observer = j
		f.publish("a")
		accept(all(connect()))
		j.read()
		local := peer.NewContext(t.Context(), &peer.Peer{Addr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}})
		for _, failure := range []auditlog.Failure{auditlog.Refused, auditlog.Refused, "any text", ""} {
			if _, err := f.handleLoadReport(local, j, &exchange.Message{Node: node.GetId(), AuditLog: auditlog.State{Enabled: true, Failure: failure}}); err != nil {
				t.Fatal(err)
			}
		}
		expect(t, "the reports", j.read(), "true:Refused", "true:ExportFailed", "true:")
	})
}
