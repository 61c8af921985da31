# The exported Go names that are new since the last release. Each must be kept for ever, so each needs a reason.
- names: [controllers/gather.ModelServings.Moves]
  reason: The controller passes in the one capacity check that all models share, so that two moves do not count on the same free GPUs.
- names: [gateway/translate.Resources.CacheKey]
  reason: The translator is a pure function of Resources, and all replicas must derive cache salts from the same secret key.
- names: [proxy.Options.AuditLog]
  reason: The gangway-proxy command passes its audit log flags to the proxy, and cannot import the proxy's internal packages.
