# The exported Go names that are new since the last release. Each must be kept for ever, so each needs a reason.
- names: [controllers/gather.ModelServings.Moves]
  reason: The controller passes in the one capacity check that all models share, so that two moves do not count on the same free GPUs.
- names: [gateway/translate.Resources.CacheKey]
  reason: The translator is a pure function of Resources, and all replicas must derive cache salts from the same secret key.
- names: [proxy.Options.AuditLog]
  reason: The gangway-proxy command passes its audit log flags to the proxy, and cannot import the proxy's internal packages.
- names: [controllers.Options.Kueue, webhooks.Options.Kueue]
  reason: The gangway command passes its --kueue flag to the controllers and the webhooks.
- names: [plan/vllm.Snapshot.Kueue]
  reason: The VLLMService planner is a pure function of its Snapshot, so the controller must pass in the state of Kueue.
- names:
  - webhooks/validating.ClusterState.Kueue
  - webhooks/validating.ClusterState.ResourceClaimTemplates
  - webhooks/validating.ClusterState.ResourceClaims
  reason: Validation is a pure function of ClusterState, so the webhook must pass in the queues and claims that it has read.
- names: [proxy.(*Proxy).InheritPrompts, proxy/ads.Client.OnConfigured]
  reason: The gangway-proxy command copies a peer's prefix cache index after the first complete configuration, and before it reports Ready.
- names: [plan/vllm.StableTemplate]
  reason: The control plane stores a hash of the Pod template with each swap backoff, and new defaults must not change that hash.
