package v1alpha1

// ConditionReady is True on a RoleScalingAdapter when the ModelServing's spec sets the role to the desired number of
// replicas. The ModelServing's own conditions report whether the role's Pods are available. ModelAutoscalers also use
// this condition type.
const ConditionReady = "Ready"

// Reasons for a RoleScalingAdapter's Ready condition.
const (
	// ReasonScaled means that the ModelServing specifies the desired number of role replicas.
	ReasonScaled = "Scaled"
	// ReasonScaledToZero means that the ModelServing has no ServingGroups, so the adapter does not scale the role.
	ReasonScaledToZero = "ScaledToZero"
	// ReasonModelServingNotFound means that the ModelServing does not exist.
	ReasonModelServingNotFound = "ModelServingNotFound"
	// ReasonRoleNotFound means that the ModelServing does not have the role that `spec.role` names.
	ReasonRoleNotFound = "RoleNotFound"
	// ReasonOtherAdapter means that an older RoleScalingAdapter scales the same role.
	ReasonOtherAdapter = "OtherAdapter"
	// ReasonUpdateRejected means that the API server rejects the new replica count, for example because it is below
	// `minRoleReplicas`. The condition's message comes from the API server.
	ReasonUpdateRejected = "UpdateRejected"
)
