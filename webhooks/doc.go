// Package webhooks implements Gangway's admission webhooks. The handlers decode a request, read the cluster state, and
// call the pure packages validating and mutating. They do not write to the cluster, except for the eviction webhook,
// which records its decisions in a ModelServing's status.
//
// All handlers have these properties:
//   - The response is a well-formed AdmissionReview for any request body.
//   - The response is sent within responseTimeout. Validation skips the checks whose data cannot be read in time,
//     instead of rejecting the object.
//   - A stale cache does not cause a rejection. Before a handler rejects an object because of a Gateway or a Pod's
//     owner, it reads from the API server.
package webhooks

// +kubebuilder:rbac:groups=workload.serving.volcano.sh,resources=modelservings,verbs=get;list;watch
// +kubebuilder:rbac:groups=aiinfra.example.com,resources=vllmservices,verbs=list;watch
// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=gateways,verbs=get;list;watch
// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=gatewayclasses,verbs=list;watch
// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions,verbs=get;list;watch
// +kubebuilder:rbac:groups="",resources=namespaces,verbs=get;list;watch
// +kubebuilder:rbac:groups="",resources=pods;podtemplates,verbs=create
// +kubebuilder:rbac:groups=authorization.k8s.io,resources=subjectaccessreviews,verbs=create
