# Number of Pods. All of them serve the webhooks, and one of them runs the controllers.
replicas: 2

# The image of Gangway. With these defaults, a published chart uses the image of its release, by digest.
image:
  # Host of the registry, such as registry.example:5000. Empty: the default of the container runtime.
  registry: ""
  # Name of the image in the registry.
  repository: gangway
  # Tag of the image. Empty: the appVersion of the chart.
  tag: ""
  # Digest of the image, such as sha256:4f0c... It has priority over the tag.
  digest: ""
  # When the image is pulled: Always, IfNotPresent or Never. Empty: the default of Kubernetes.
  pullPolicy: ""
  # Names of Secrets with credentials for the registry.
  pullSecrets: []

# The serving certificate of the webhooks.
certificates:
  # Who issues the certificate: cert-manager, or Gangway itself (self-managed). auto: cert-manager if the cluster has its API cert-manager.io/v1.
  mode: auto

# How the API servers reach the webhooks.
webhooks:
  # Port of the Pods. The firewall of a private cluster on GKE admits 10250 without a further rule.
  port: 9443
  # Run the Pods in the network of their nodes, for API servers that cannot reach Pods. Each replica needs its own node, with this port, 8080 and 8081 free.
  hostNetwork: false

# Gangway's own implementation of the Gateway API.
gateway:
  # Run its control plane, and create the GatewayClass gangway. Requires the CRDs of the Gateway API.
  enabled: false
  # Serve the metrics of its control plane over TLS, and only to clients that may get /metrics.
  metricsSecure: false
  # Models with scaleToZero.yieldSeconds give way to each other within their namespace.
  shareGPUs:
    # Namespaces whose models also give way to those of the other namespaces in this list.
    namespaces: []
  # The HTTP proxy of your company, through which Gangway reaches issuers, providers and Wasm modules.
  httpProxy:
    # Its URL, without a password, such as http://proxy.example.com:3128. Empty: no proxy, whatever the environment of the Pods has.
    url: ""
    # A Secret in Gangway's namespace with the keys username and password. Empty: the proxy asks for none.
    secret: ""
    # Namespaces whose data planes get that password, and so can reach providers. Their teams can read it.
    namespaces: []
    # Domains, addresses and ranges that are reached directly, besides names in the cluster and allowedPrivateRanges.
    bypass: []
    # Domains whose names go to the proxy although Gangway cannot resolve them, and so cannot check their addresses.
    resolves: []
    # A ConfigMap in Gangway's namespace with the certificates of further authorities. It also works without a url.
    caConfigMap: ""
  # Parameters of the GatewayClass, such as replicas, preStop or rateLimitStore. A value is a string, a number, a boolean, a list or a map.
  parameters: {}
  # A Valkey that keeps limits, budgets and usage, for the Gateways that name no rateLimitStore of their own.
  store:
    # Install it. Each Gateway gets its own user there.
    enabled: false
    # Image with valkey-server and valkey-cli. The value image.registry does not apply to it.
    image: valkey/valkey:9.1.0
    # Size of its volume, which stays when the store is uninstalled.
    size: 8Gi
    # StorageClass of its volume. Empty: the default of the cluster.
    storageClassName: ""
    # Requests and limits of its Pod. The store is full at the memory request, and needs up to twice that as its limit.
    resources:
      requests:
        cpu: 100m
        memory: 512Mi
      limits:
        memory: 1Gi

# Reject a gatewayRef to a Gateway or listener that does not exist, instead of returning a warning.
requireGateway: false

# Always create Pods with their scheduler and gang annotations, which is faster than the injection by the Pod webhook.
completePods: false

# What status.currentRevision and updateRevision of a ModelServing contain: name, or hash as in Kthena.
statusRevision: name

# Namespaces to watch, including those of the Gateways. Empty: all.
watchNamespaces: []

# Log level: error, warn, info, debug, or a number from 0 to 10 (most verbose).
logLevel: info

# Additional flags, such as --log-format=console. `gangway --help` lists them.
extraArgs: []

# Create monitors, alert rules and Grafana dashboards, also for the Gateway if it is enabled. Requires the Prometheus operator.
monitoring: false

# Requests and limits of each Pod.
resources:
  requests:
    cpu: 100m
    memory: 128Mi
  limits:
    memory: 1Gi

# An existing PriorityClass. Empty: the chart creates one with the highest priority for user workloads, so that models do not preempt the webhooks.
priorityClassName: ""

# Limits how many Pods can be evicted at the same time. There is none with fewer than two replicas.
podDisruptionBudget:
  # Number or percentage of Pods that must stay available.
  minAvailable: 1

# How Pods are distributed over nodes. A constraint without a labelSelector applies to the Pods of Gangway.
topologySpreadConstraints:
- topologyKey: kubernetes.io/hostname
  maxSkew: 1
  whenUnsatisfiable: ScheduleAnyway

# Labels of the nodes on which Pods can run.
nodeSelector: {}

# Taints of nodes that Pods tolerate.
tolerations: []

# Affinity of the Pods to nodes and other Pods.
affinity: {}

# Additional fields of the securityContext of the Pods, such as runAsUser. Without it, the image or OpenShift chooses the user.
podSecurityContext: {}

# Additional labels of all objects, including the Pods.
commonLabels: {}

# Additional annotations of all objects, but not of the Pods.
commonAnnotations: {}

# Additional labels of the Pods.
podLabels: {}

# Additional annotations of the Pods.
podAnnotations: {}
