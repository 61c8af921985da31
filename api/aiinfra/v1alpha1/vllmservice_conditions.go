package v1alpha1

// Condition types of a VLLMService.
const (
	// ConditionReady summarizes the other conditions for kstatus, Argo CD and kubectl wait.
	// It ignores MonitoringReady: a model serves requests without being monitored.
	ConditionReady = "Ready"
	// ConditionAvailable is True when all desired replicas are Ready.
	ConditionAvailable = "Available"
	// ConditionDeploymentReady is True when the rollout of the Deployment is complete.
	ConditionDeploymentReady = "DeploymentReady"
	// ConditionStorageReady is True when the PersistentVolumeClaim is bound.
	ConditionStorageReady = "StorageReady"
	// ConditionRouteReady is True when the Gateway has accepted the route. It is set only with a gatewayRef.
	ConditionRouteReady = "RouteReady"
	// ConditionMonitoringReady is True when the ServiceMonitor exists. It is set only with monitoring enabled.
	ConditionMonitoringReady = "MonitoringReady"
)

// Reasons of a VLLMService's conditions. RouteReady has the reasons of a ModelServing's RouteReady.
const (
	// ReasonReady: all conditions that Ready summarizes are True.
	ReasonReady = "Ready"
	// ReasonNameNotServed: no Pod knows a name that the route lists. It is a reason of ConditionReady.
	ReasonNameNotServed = "NameNotServed"
	// ReasonReplicasReady: all desired replicas are Ready.
	ReasonReplicasReady = "ReplicasReady"
	// ReasonReplicasNotReady: some replicas are not Ready yet.
	ReasonReplicasNotReady = "ReplicasNotReady"
	// ReasonScaledToZero: replicas is 0 and no Pod exists.
	ReasonScaledToZero = "ScaledToZero"
	// ReasonDeploymentProgressing: the Deployment is being created or rolled out.
	ReasonDeploymentProgressing = "DeploymentProgressing"
	// ReasonRolledOut: all Pods of the Deployment run the current spec.
	ReasonRolledOut = "RolledOut"
	// ReasonProgressDeadlineExceeded: the rollout has made no progress within the Deployment's
	// progressDeadlineSeconds.
	ReasonProgressDeadlineExceeded = "ProgressDeadlineExceeded"
	// ReasonReplicaFailure: Pods cannot be created, for example because of a quota or an admission policy.
	// The message is the API server's.
	ReasonReplicaFailure = "ReplicaFailure"
	// ReasonNameConflict: an object that Gangway does not control has a name that Gangway needs.
	ReasonNameConflict = "NameConflict"
	// ReasonCreateFailed: the API server refused an object. The message is the API server's.
	ReasonCreateFailed = "CreateFailed"
	// ReasonTerminating: an earlier object of the same name is still being deleted.
	ReasonTerminating = "Terminating"
	// ReasonPVCBound: the PersistentVolumeClaim is bound.
	ReasonPVCBound = "PVCBound"
	// ReasonPVCNotFound: the PersistentVolumeClaim does not exist.
	ReasonPVCNotFound = "PVCNotFound"
	// ReasonPVCNotBound: the PersistentVolumeClaim is not bound to a volume yet.
	ReasonPVCNotBound = "PVCNotBound"
	// ReasonPVCLost: the volume of the PersistentVolumeClaim no longer exists.
	ReasonPVCLost = "PVCLost"
	// ReasonServiceMonitorReady: the ServiceMonitor exists.
	ReasonServiceMonitorReady = "ServiceMonitorReady"
	// ReasonPrometheusOperatorNotInstalled: the ServiceMonitor CRD is not installed.
	ReasonPrometheusOperatorNotInstalled = "PrometheusOperatorNotInstalled"
)
