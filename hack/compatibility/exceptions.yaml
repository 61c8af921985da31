# Breaking changes since the last release. For each check: the line that the check reports, and a quotation of the step in
# CHANGELOG.md that tells users what to do.
go-api:
  field api/gangway/v1alpha1.BackendLBPolicySpec.SessionPersistence *sigs.k8s.io/gateway-api/apis/v1.SessionPersistence: replace the Gateway API's type in your code
metrics:
  gangway_modelserving_groups_wanted has the label name: &groupsWanted Replace the metric `gangway_modelserving_groups_wanted`
  gangway_modelserving_groups_wanted has the label namespace: *groupsWanted
  gangway_modelserving_groups_wanted is a gauge: *groupsWanted
