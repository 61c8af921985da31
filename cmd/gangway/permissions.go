package main

import (
	"context"
	"fmt"
	"slices"
	"strings"

	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	admissionregistrationclient "k8s.io/client-go/kubernetes/typed/admissionregistration/v1"
	authorizationclient "k8s.io/client-go/kubernetes/typed/authorization/v1"
	"k8s.io/client-go/rest"
	"k8s.io/component-helpers/auth/rbac/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/certs"
	"github.com/gangway-serving/gangway/config"
)

// missingPermissions returns the permissions that Gangway's RBAC manifests grant, but that the manager's credentials
// lack. It ignores the permissions for Secrets, TokenReviews and Leases if the flags disable the features that need
// them.
func missingPermissions(ctx context.Context, cfg *rest.Config, o options) ([]rbacv1.PolicyRule, error) {
	reviews, err := authorizationclient.NewForConfig(cfg)
	if err != nil {
		return nil, fmt.Errorf("create a client for %s: %w", cfg.Host, err)
	}
	roles, err := config.Roles(o.namespace)
	if err != nil {
		return nil, err
	}
	var required, granted []rbacv1.PolicyRule
	for _, object := range roles {
		switch role := object.(type) {
		case *rbacv1.ClusterRole:
			required = append(required, role.Rules...)
		case *rbacv1.Role:
			required = append(required, role.Rules...)
		}
	}
	required = slices.DeleteFunc(required, func(rule rbacv1.PolicyRule) bool {
		return slices.Contains(rule.Resources, "secrets") && o.certMode == string(certs.CertManager) ||
			slices.Contains(rule.Resources, "tokenreviews") && !o.metricsSecure ||
			slices.Contains(rule.Resources, "leases") && !o.leaderElect
	})
	incomplete := false
	// With --watch-namespaces, there may be a RoleBinding in each namespace instead of a ClusterRoleBinding.
	for namespace := range sets.New(o.watchNamespaces...).Insert(o.namespace, leaderElectionNamespace(o)) {
		review := &authorizationv1.SelfSubjectRulesReview{Spec: authorizationv1.SelfSubjectRulesReviewSpec{Namespace: namespace}}
		review, err := reviews.SelfSubjectRulesReviews().Create(ctx, review, metav1.CreateOptions{})
		if apierrors.IsForbidden(err) {
			return nil, nil // The cluster does not let users read their own permissions.
		}
		if err != nil {
			return nil, fmt.Errorf("read the permissions in namespace %s: %w", namespace, err)
		}
		incomplete = incomplete || review.Status.Incomplete
		for _, r := range review.Status.ResourceRules {
			granted = append(granted, rbacv1.PolicyRule{Verbs: r.Verbs, APIGroups: r.APIGroups, Resources: r.Resources, ResourceNames: r.ResourceNames})
		}
	}
	_, missing := validation.Covers(granted, required)
	if !incomplete {
		return missing, nil
	}
	// An authorizer other than RBAC may grant permissions that it cannot list, but it can check each one.
	var denied []rbacv1.PolicyRule
	for _, rule := range missing {
		allowed, err := isAllowed(ctx, reviews, o.namespace, rule)
		if err != nil {
			return nil, err
		}
		if !allowed {
			denied = append(denied, rule)
		}
	}
	return denied, nil
}

// isAllowed asks the API server whether the manager has the permission in rule, which must have one verb, one resource
// and at most one resource name.
func isAllowed(ctx context.Context, reviews authorizationclient.AuthorizationV1Interface, namespace string, rule rbacv1.PolicyRule) (bool, error) {
	resource, subresource, _ := strings.Cut(rule.Resources[0], "/")
	review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{
		ResourceAttributes: &authorizationv1.ResourceAttributes{
			Namespace: namespace, Verb: rule.Verbs[0], Group: rule.APIGroups[0],
			Resource: resource, Subresource: subresource, Name: strings.Join(rule.ResourceNames, ""),
		},
	}}
	review, err := reviews.SelfSubjectAccessReviews().Create(ctx, review, metav1.CreateOptions{})
	if err != nil {
		return false, fmt.Errorf("check the permission to %s %s: %w", rule.Verbs[0], rule.Resources[0], err)
	}
	return review.Status.Allowed, nil
}

// checkPermissions returns an error if the credentials cannot list ModelServings, because nothing works without that
// permission. Otherwise it returns descriptions of any other missing permissions, which may have been removed on
// purpose.
func checkPermissions(ctx context.Context, cfg *rest.Config, o options) (others []string, err error) {
	missing, err := missingPermissions(ctx, cfg, o)
	if err != nil {
		return nil, err
	}
	for _, rule := range missing {
		resource := rule.Resources[0]
		if rule.APIGroups[0] != "" {
			resource += "." + rule.APIGroups[0]
		}
		others = append(others, strings.Join(append([]string{rule.Verbs[0], resource}, rule.ResourceNames...), " "))
	}
	if list := "list modelservings." + workloadv1alpha1.GroupName; slices.Contains(others, list) {
		return nil, fmt.Errorf("the API server at %s denies permission to %s, and %d other requests: "+
			"the roles or their bindings are missing; reinstall Gangway with the same method as before", cfg.Host, list, len(others)-1)
	}
	return others, nil
}

// checkOnlyInstallation returns an error if the webhook configurations point to a Gangway installation in another
// namespace. Two installations would both reconcile every object.
func checkOnlyInstallation(ctx context.Context, cfg *rest.Config, o options) error {
	configurations, err := admissionregistrationclient.NewForConfig(cfg)
	if err != nil {
		return fmt.Errorf("create a client for %s: %w", cfg.Host, err)
	}
	validating, validatingErr := configurations.ValidatingWebhookConfigurations().Get(ctx, certs.ValidatingConfiguration, metav1.GetOptions{})
	mutating, mutatingErr := configurations.MutatingWebhookConfigurations().Get(ctx, certs.MutatingConfiguration, metav1.GetOptions{})
	for _, err := range []error{validatingErr, mutatingErr} {
		if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsForbidden(err) {
			return fmt.Errorf("read the webhook configurations: %w", err)
		}
	}
	for _, configuration := range []client.Object{validating, mutating} {
		if other := config.OtherNamespace(configuration, o.namespace); other != "" {
			return fmt.Errorf("webhook configuration %s belongs to the Gangway installation in namespace %s, and a cluster can have only one: "+
				"delete this installation in namespace %s, or delete the other one and apply the manifests of this one again",
				configuration.GetName(), other, o.namespace)
		}
	}
	return nil
}
