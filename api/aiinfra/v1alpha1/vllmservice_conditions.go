package v1alpha1

// Condition types of a VLLMService.
const (
	// ConditionReady summarizes the other conditions for kstatus, Argo CD and kubectl wait. It ignores MonitoringReady,
	// because a model can serve requests without being monitored.
	ConditionReady = "Ready"
	// ConditionAvailable is True when all desired replicas are Ready.
	ConditionAvailable = "Available"
	// ConditionDeploymentReady is True when the rollout of the Deployment is complete.
	ConditionDeploymentReady = "DeploymentReady"
	// ConditionStorageReady is True when the PersistentVolumeClaim is bound.
	ConditionStorageReady = "StorageReady"
	// ConditionRouteReady is True when the Gateway has accepted the HTTPRoute. The condition is present only if
	// `gatewayRef` is set.
	ConditionRouteReady = "RouteReady"
	// ConditionMonitoringReady is True when the ServiceMonitor exists. The condition is present only if monitoring is
	// enabled.
	ConditionMonitoringReady = "MonitoringReady"
)

// Reasons for a VLLMService's conditions. The RouteReady condition uses the same reasons as it does on a ModelServing.
const (
	// ReasonReady means that all conditions that the Ready condition summarizes are True.
	ReasonReady = "Ready"
	// ReasonNameNotServed means that the route lists a model name that none of the Pods serves. The Ready condition
	// uses this reason.
	ReasonNameNotServed = "NameNotServed"
	// ReasonReplicasReady means that all desired replicas are Ready.
	ReasonReplicasReady = "ReplicasReady"
	// ReasonReplicasNotReady means that some replicas are not Ready yet.
	ReasonReplicasNotReady = "ReplicasNotReady"
	// ReasonScaledToZero means that the desired number of replicas is 0. Pods may still be terminating.
	ReasonScaledToZero = "ScaledToZero"
	// ReasonDeploymentProgressing means that the Deployment is being created or rolled out.
	ReasonDeploymentProgressing = "DeploymentProgressing"
	// ReasonRolledOut means that all of the Deployment's Pods run the current spec.
	ReasonRolledOut = "RolledOut"
	// ReasonProgressDeadlineExceeded means that the rollout has not progressed within the Deployment's
	// `progressDeadlineSeconds`.
	ReasonProgressDeadlineExceeded = "ProgressDeadlineExceeded"
	// ReasonReplicaFailure means that Pods cannot be created, for example because of a quota or an admission policy.
	// The condition's message comes from the API server.
	ReasonReplicaFailure = "ReplicaFailure"
	// ReasonNameConflict means that Gangway needs to create an object whose name is taken by an object that Gangway
	// does not control.
	ReasonNameConflict = "NameConflict"
	// ReasonCreateFailed means that the API server rejected an object. The condition's message comes from the API
	// server.
	ReasonCreateFailed = "CreateFailed"
	// ReasonTerminating means that an earlier object with the same name is still being deleted.
	ReasonTerminating = "Terminating"
	// ReasonPVCBound means that the PersistentVolumeClaim is bound.
	ReasonPVCBound = "PVCBound"
	// ReasonPVCNotFound means that the PersistentVolumeClaim does not exist.
	ReasonPVCNotFound = "PVCNotFound"
	// ReasonPVCNotBound means that the PersistentVolumeClaim is not bound to a volume yet.
	ReasonPVCNotBound = "PVCNotBound"
	// ReasonPVCLost means that the PersistentVolumeClaim's volume no longer exists.
	ReasonPVCLost = "PVCLost"
	// ReasonServiceMonitorReady means that the ServiceMonitor exists.
	ReasonServiceMonitorReady = "ServiceMonitorReady"
	// ReasonPrometheusOperatorNotInstalled means that the ServiceMonitor CRD is not installed.
	ReasonPrometheusOperatorNotInstalled = "PrometheusOperatorNotInstalled"
)
