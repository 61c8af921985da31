# Health checks for Argo CD. They are added to its settings with
#
#   kubectl -n argocd patch configmap argocd-cm --patch-file config/monitoring/argocd_health.yaml
#
# or as a patch in the kustomization of Argo CD. Degraded means that somebody must act.
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
data:
  resource.customizations.health.workload.serving.volcano.sh_ModelServing: |
    local health = {status = "Progressing", message = "Gangway has not processed the latest generation"}
    if obj.metadata.deletionTimestamp ~= nil then
      health.message = "The ModelServing is being deleted"
      return health
    end
    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return health
    end
    local degraded = {
      InvalidSpec = true, NameConflict = true, CreateFailed = true, ImagePullFailed = true,
      ContainerConfigError = true, InitContainerFailed = true, CrashLooping = true, NoPair = true, RolloutStalled = true,
      QueueNotFound = true, QueueNotOpen = true, Overwritten = true, WeightsFailed = true, NewRevisionFails = true,
      NewPodFails = true, KueueUnavailable = true,
    }
    local conditions = {}
    for _, condition in ipairs(obj.status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, update = conditions.Ready, conditions.UpdateInProgress
    if ready == nil then
      return health
    end
    health.message = ready.message
    if ready.status == "True" then
      health.status = "Healthy"
      if update ~= nil and update.reason == "RolloutPaused" then
        health.status, health.message = "Suspended", update.message
      end
    elseif degraded[ready.reason] then
      health.status = "Degraded"
    end
    return health
  resource.customizations.health.aiinfra.example.com_VLLMService: |
    local health = {status = "Progressing", message = "Gangway has not processed the latest generation"}
    if obj.metadata.deletionTimestamp ~= nil then
      health.message = "The VLLMService is being deleted"
      return health
    end
    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return health
    end
    local degraded = {ReplicaFailure = true, CreateFailed = true, Overwritten = true, WeightsFailed = true, NewRevisionFails = true,
      NewPodFails = true}
    for _, condition in ipairs(obj.status.conditions or {}) do
      if condition.type == "Ready" then
        health.message = condition.message
        if condition.status == "True" then
          health.status = "Healthy"
        elseif obj.status.phase == "Failed" or degraded[condition.reason] then
          health.status = "Degraded"
        end
      end
    end
    return health
