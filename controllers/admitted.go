package controllers

import (
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/foreignmutations"
	"github.com/gangway-serving/gangway/plan/route"
)

// mutationAwareClient is a client that skips an update if it would only resend changes that an admission webhook or
// policy has already reverted. The object then keeps its resourceVersion, as it does after any no-op update.
type mutationAwareClient struct {
	client.Client
	mutations *foreignmutations.Tracker
}

func (c mutationAwareClient) Update(ctx context.Context, obj client.Object, opts ...client.UpdateOption) error {
	// A dry run does not store anything, so it must not be remembered as a write.
	if len((&client.UpdateOptions{}).ApplyOptions(opts).DryRun) > 0 {
		return c.Client.Update(ctx, obj, opts...)
	}
	read := func(current client.Object) error { return c.Get(ctx, client.ObjectKeyFromObject(obj), current) }
	if repeats, harmful := foreignmutations.Repeats(c.mutations, obj, read); repeats {
		return harmful
	}
	sent := obj.DeepCopyObject().(client.Object)
	if err := c.Client.Update(ctx, obj, opts...); err != nil {
		return err
	}
	return c.mutations.Record(sent, obj)
}

// undoAdmission replaces in.HTTPRoute with the version that the manager last sent, before admission mutated it, and
// reports whether it did so. Without this, the RouteReady condition would wait forever for an update that an admission
// policy always changes. The observed route is kept if the mutation is harmful. It is also kept if the mutation dropped
// the timeouts, because the planner reports that.
func undoAdmission(mutations *foreignmutations.Tracker, in *route.Input) bool {
	if in.HTTPRoute == nil {
		return false
	}
	hasTimeouts := func(r *gatewayv1.HTTPRoute) bool {
		return slices.ContainsFunc(r.Spec.Rules, func(rule gatewayv1.HTTPRouteRule) bool { return rule.Timeouts != nil })
	}
	sent, harmful := foreignmutations.AsSent(mutations, in.HTTPRoute)
	if harmful != nil || sent == in.HTTPRoute || hasTimeouts(sent) && !hasTimeouts(in.HTTPRoute) {
		return false
	}
	in.HTTPRoute = sent
	return true
}
