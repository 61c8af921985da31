package rolescaling_test

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	. "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/rolescaling"
)

var created = time.Date(2026, 12, 18, 12, 0, 0, 0, time.UTC)

func adapter(name, role string, replicas *int32) gangwayv1alpha1.RoleScalingAdapter {
	return gangwayv1alpha1.RoleScalingAdapter{
		Name: name, CreationTimestamp: metav1.NewTime(created),
		Spec: gangwayv1alpha1.RoleScalingAdapterSpec{ModelServing: "ms", Role: role, Replicas: replicas},
	}
}

func after(a gangwayv1alpha1.RoleScalingAdapter, d time.Duration) gangwayv1alpha1.RoleScalingAdapter {
	a.CreationTimestamp = metav1.NewTime(created.Add(d))
	return a
}

func deleting(a gangwayv1alpha1.RoleScalingAdapter) gangwayv1alpha1.RoleScalingAdapter {
	a.DeletionTimestamp = &a.CreationTimestamp
	return a
}

// twoRoles returns a ModelServing whose ServingGroups have 2 replicas of prefill and 3 of decode.
func twoRoles(groups int32) *workloadv1alpha1.ModelServing {
	ms := MakeModelServing("ms").Replicas(groups).
		Role(MakeRole("prefill").Replicas(2).Workers(1).Obj()).
		Role(MakeRole("decode").Replicas(3).Obj()).Obj()
	ms.Status.Roles = []workloadv1alpha1.RoleStatus{{Name: "prefill", Replicas: 2 * groups}, {Name: "decode", Replicas: 3 * groups}}
	return ms
}

// describe returns a decision as one line.
func describe(d rolescaling.Decision) string {
	text := d.Adapter.Name
	if d.Initial != nil {
		text += fmt.Sprintf(" initial=%d", *d.Initial)
	}
	if c := d.Change; c != nil {
		text += fmt.Sprintf(" %s[%d]:%d->%d", c.Role, c.Index, c.From, c.To)
	}
	return fmt.Sprintf("%s current=%d %s %s: %s", text, d.Replicas, d.Ready.Status, d.Ready.Reason, d.Ready.Message)
}

func TestCompute(t *testing.T) {
	for _, tt := range []struct {
		name     string
		ms       *workloadv1alpha1.ModelServing
		adapters []gangwayv1alpha1.RoleScalingAdapter
		want     []string
	}{
		{
			name: "a new adapter changes nothing", ms: twoRoles(2), adapters: []gangwayv1alpha1.RoleScalingAdapter{adapter("a", "decode", nil)},
			want: []string{`a initial=6 current=6 True Scaled: replicas of role "decode" in each ServingGroup: 3`},
		},
		{
			name: "the number is already right", ms: twoRoles(2), adapters: []gangwayv1alpha1.RoleScalingAdapter{adapter("a", "decode", ptr.To[int32](6))},
			want: []string{`a current=6 True Scaled: replicas of role "decode" in each ServingGroup: 3`},
		},
		{
			name: "one ServingGroup", ms: twoRoles(1), adapters: []gangwayv1alpha1.RoleScalingAdapter{adapter("a", "decode", ptr.To[int32](5))},
			want: []string{`a decode[1]:3->5 current=3 True Scaled: replicas of role "decode" in each ServingGroup: 5`},
		},
		{
			name: "several ServingGroups divide the number", ms: twoRoles(2), adapters: []gangwayv1alpha1.RoleScalingAdapter{adapter("a", "prefill", ptr.To[int32](8))},
			want: []string{`a prefill[0]:2->4 current=4 True Scaled: replicas of role "prefill" in each ServingGroup: 4`},
		},
		{
			name: "the number is rounded up", ms: twoRoles(3), adapters: []gangwayv1alpha1.RoleScalingAdapter{adapter("a", "prefill", ptr.To[int32](7))},
			want: []string{`a prefill[0]:2->3 current=6 True Scaled: replicas of role "prefill" in each ServingGroup: 3`},
		},
		{
			name: "to zero", ms: twoRoles(2), adapters: []gangwayv1alpha1.RoleScalingAdapter{adapter("a", "prefill", ptr.To[int32](0))},
			want: []string{`a prefill[0]:2->0 current=4 True Scaled: replicas of role "prefill" in each ServingGroup: 0`},
		},
		{
			name: "numbers do not overflow", ms: func() *workloadv1alpha1.ModelServing {
				ms := twoRoles(3)
				ms.Spec.Template.Roles[0].Replicas = ptr.To[int32](math.MaxInt32)
				return ms
			}(),
			adapters: []gangwayv1alpha1.RoleScalingAdapter{adapter("a", "prefill", nil), adapter("b", "decode", ptr.To[int32](math.MaxInt32))},
			want: []string{
				`a initial=2147483647 current=6 True Scaled: replicas of role "prefill" in each ServingGroup: 2147483647`,
				`b decode[1]:3->715827883 current=9 True Scaled: replicas of role "decode" in each ServingGroup: 715827883`,
			},
		},
		{
			name: "no ServingGroup", ms: twoRoles(0), adapters: []gangwayv1alpha1.RoleScalingAdapter{adapter("a", "decode", nil), adapter("b", "prefill", ptr.To[int32](4))},
			want: []string{
				`a current=0 True ScaledToZero: ModelServing "ms" has no ServingGroups; role "decode" will be scaled once it has one`,
				`b current=0 True ScaledToZero: ModelServing "ms" has no ServingGroups; role "prefill" will be scaled once it has one`,
			},
		},
		{
			name: "no ModelServing", adapters: []gangwayv1alpha1.RoleScalingAdapter{adapter("a", "decode", ptr.To[int32](4))},
			want: []string{`a current=0 False ModelServingNotFound: ModelServing "ms" does not exist: create it, or delete this RoleScalingAdapter`},
		},
		{
			name: "no such role", ms: twoRoles(1), adapters: []gangwayv1alpha1.RoleScalingAdapter{adapter("a", "decoder", ptr.To[int32](4))},
			want: []string{`a current=0 False RoleNotFound: ModelServing "ms" has no role "decoder", only prefill, decode: create a RoleScalingAdapter for one of them`},
		},
		{
			name: "the oldest adapter of a role decides", ms: twoRoles(1),
			adapters: []gangwayv1alpha1.RoleScalingAdapter{
				after(adapter("a", "decode", ptr.To[int32](9)), time.Second), adapter("c", "decode", ptr.To[int32](4)),
				deleting(after(adapter("d", "decode", ptr.To[int32](1)), -time.Second)), adapter("b", "decode", nil),
				adapter("e", "prefill", ptr.To[int32](2)),
			},
			want: []string{
				`b initial=3 current=3 True Scaled: replicas of role "decode" in each ServingGroup: 3`,
				`c current=0 False OtherAdapter: the older RoleScalingAdapter "b" already scales role "decode": delete one of the two`,
				`e current=2 True Scaled: replicas of role "prefill" in each ServingGroup: 2`,
				`a current=0 False OtherAdapter: the older RoleScalingAdapter "b" already scales role "decode": delete one of the two`,
			},
		},
	} {
		t.Run(tt.name, func(t *testing.T) {
			var got []string
			for _, d := range rolescaling.Compute(tt.ms, tt.adapters) {
				got = append(got, describe(d))
			}
			if diff := cmp.Diff(tt.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

// An autoscaler multiplies the number of Pods by their load. With the same load it must not change the number again.
func TestAutoscalersComeToRest(t *testing.T) {
	for groups := int32(1); groups <= 5; groups++ {
		for load := 1; load <= 100; load++ {
			ms := twoRoles(groups)
			for range 2 {
				pods := groups * *ms.Spec.Template.Roles[0].Replicas
				usage := float64(load) / float64(pods)
				wanted := int32(math.Ceil(usage * float64(pods)))
				for _, d := range rolescaling.Compute(ms, []gangwayv1alpha1.RoleScalingAdapter{adapter("a", "prefill", &wanted)}) {
					if d.Change != nil {
						ms.Spec.Template.Roles[0].Replicas = &d.Change.To
					}
				}
			}
			total := groups * *ms.Spec.Template.Roles[0].Replicas
			if total < int32(load) || total >= int32(load)+groups {
				t.Errorf("%d ServingGroups have %d role replicas for a load of %d", groups, total, load)
			}
		}
	}
}

func TestReject(t *testing.T) {
	d := rolescaling.Compute(twoRoles(1), []gangwayv1alpha1.RoleScalingAdapter{adapter("a", "decode", ptr.To[int32](1))})[0]
	d.Reject("minRoleReplicas is 2")
	want := `a decode[1]:3->1 current=3 False UpdateRejected: role "decode" keeps 3 replicas in each ServingGroup instead of 1: minRoleReplicas is 2`
	if got := describe(d); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestRejectForARoleWithOneReplica(t *testing.T) {
	ms := MakeModelServing("ms").Replicas(1).Role(MakeRole("decode").Replicas(1).Obj()).Obj()
	d := rolescaling.Compute(ms, []gangwayv1alpha1.RoleScalingAdapter{adapter("a", "decode", ptr.To[int32](2))})[0]
	d.Reject("too many Pods")
	if want := `role "decode" keeps 1 replica in each ServingGroup instead of 2: too many Pods`; d.Ready.Message != want {
		t.Errorf("got  %s\nwant %s", d.Ready.Message, want)
	}
}

// Two groups serve with 3 replicas of decode each.
func TestOnlyServingGroupsTakeReplicasFromOthers(t *testing.T) {
	for name, tt := range map[string]struct {
		groups, serving, asked int32
		want                   string
	}{
		"an added group loads":      {3, 2, 6, "3, and 2 when all 3 ServingGroups are serving"},
		"it serves":                 {3, 3, 6, "2"},
		"one of four added serves":  {6, 3, 6, "2, and 1 when all 6 ServingGroups are serving"},
		"the autoscaler wants less": {4, 2, 4, "2, and 1 when all 4 ServingGroups are serving"},
		"the autoscaler wants more": {3, 2, 12, "4"},
		"a group has failed":        {2, 1, 6, "3"},
		"a surge serves":            {2, 3, 6, "3"},
		"none serves":               {3, 0, 6, "2"},
	} {
		ms := twoRoles(tt.groups)
		ms.Status.ServingReplicas = tt.serving
		d := rolescaling.Compute(ms, []gangwayv1alpha1.RoleScalingAdapter{adapter("a", "decode", &tt.asked)})[0]
		replicas := int32(3)
		if d.Change != nil {
			replicas = d.Change.To
		}
		if !strings.HasSuffix(d.Ready.Message, ": "+tt.want) || !strings.HasPrefix(tt.want, fmt.Sprint(replicas)) {
			t.Errorf("%s: %s, want %s", name, describe(d), tt.want)
		}
	}
}
