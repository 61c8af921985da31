# Each node is put together from the sources in its comment. None is copied from a running cluster, so CPUs, memory and the
# reserves of disks are approximate unless a comment says otherwise.

# "Run GPUs in GKE Standard node pools" has the taint and the annotation. GKE's pages show this ephemeral storage for the
# default boot disk of 100 GB.
gke:
  metadata:
    labels: {cloud.google.com/gke-accelerator: nvidia-a100-80gb, cloud.google.com/gke-os-distribution: cos, cloud.google.com/gke-nodepool: a100}
    annotations: {cloud.google.com/cuda.driver-version.major: "580"}
  spec: &gke-taint
    taints: [{key: nvidia.com/gpu, value: present, effect: NoSchedule}]
  status: &gke-status
    nodeInfo: {osImage: Container-Optimized OS from Google}
    capacity: {ephemeral-storage: 98831908Ki}
    allocatable: {cpu: 47810m, memory: 640Gi, pods: 110, nvidia.com/gpu: 4, ephemeral-storage: "47060071478"}

# The same with local SSDs. The label and their folder are from manifests of GKE's users.
gke-local-ssd:
  metadata:
    labels: {cloud.google.com/gke-accelerator: nvidia-h100-80gb, cloud.google.com/gke-os-distribution: cos, cloud.google.com/gke-ephemeral-storage-local-ssd: "true"}
  spec: *gke-taint
  status:
    allocatable: {cpu: 207, memory: 1800Gi, pods: 110, nvidia.com/gpu: 8, ephemeral-storage: 5200Gi}

# GKE's page on NVIDIA MPS.
gke-mps:
  metadata:
    labels: {cloud.google.com/gke-accelerator: nvidia-a100-80gb, cloud.google.com/gke-gpu-sharing-strategy: mps, cloud.google.com/gke-max-shared-clients-per-gpu: "2"}
  spec: *gke-taint
  status: *gke-status

# The API reference of EKS gives a node group a diskSize of 20 GiB by default. No label states the GPU, an L40S.
eks:
  metadata:
    labels: {node.kubernetes.io/instance-type: g6e.12xlarge, eks.amazonaws.com/nodegroup: default-disk}
  status:
    capacity: {ephemeral-storage: 20Gi}
    allocatable: {cpu: 47810m, memory: 360Gi, pods: 234, nvidia.com/gpu: 4, ephemeral-storage: 17Gi}

# DefaultNodeVolumeSize in the source of eksctl is 80.
eksctl:
  metadata:
    labels: {node.kubernetes.io/instance-type: g6e.12xlarge, eks.amazonaws.com/nodegroup: gpu, alpha.eksctl.io/nodegroup-name: gpu}
  status:
    capacity: {ephemeral-storage: 80Gi}
    allocatable: {cpu: 47810m, memory: 360Gi, pods: 234, nvidia.com/gpu: 4, ephemeral-storage: 71Gi}

# The only node while the GPU pool of EKS is at zero.
pool-at-zero:
  metadata:
    labels: {node.kubernetes.io/instance-type: m5.large, eks.amazonaws.com/nodegroup: system}
  status:
    capacity: {ephemeral-storage: 20Gi}
    allocatable: {cpu: 1930m, memory: 7Gi, pods: 29, ephemeral-storage: 17Gi}

# The pages of AKS create GPU pools with this taint, and give a managed OS disk 1024 GB from 64 cores on.
aks:
  metadata:
    labels: {node.kubernetes.io/instance-type: Standard_NC96ads_A100_v4, kubernetes.azure.com/agentpool: gpunp}
  spec:
    taints: [{key: sku, value: gpu, effect: NoSchedule}]
  status: &large
    capacity: {ephemeral-storage: 992Gi}
    allocatable: {cpu: 94, memory: 840Gi, pods: 110, nvidia.com/gpu: 4, ephemeral-storage: 892Gi}

# The labels of GPU feature discovery are in internal/lm of NVIDIA's k8s-device-plugin 0.20.2.
operator-550:
  metadata:
    labels: {nvidia.com/gpu.product: NVIDIA-L40S, nvidia.com/gpu.memory: "46068", nvidia.com/cuda.driver-version.major: "550", nvidia.com/cuda.driver.major: "550"}
  status: *large
operator-580:
  metadata:
    labels: {nvidia.com/gpu.product: NVIDIA-L40S, nvidia.com/gpu.memory: "46068", nvidia.com/cuda.driver-version.major: "580", nvidia.com/cuda.driver.major: "580"}
  status: *large
operator-mps:
  metadata:
    labels: {nvidia.com/gpu.memory: "81559", nvidia.com/gpu.replicas: "2", nvidia.com/gpu.sharing-strategy: mps, nvidia.com/mps.capable: "true"}
  status: *large

# "Alternative Container Runtime Support" in the pages of k3s, with GPU feature discovery.
k3s:
  metadata:
    labels: {node.kubernetes.io/instance-type: k3s, nvidia.com/gpu.memory: "46068"}
  status:
    <<: *large
    nodeInfo: {kubeletVersion: v1.35.5+k3s1}

# "NVIDIA GPU (OSS drivers)" in the pages of Talos, with GPU feature discovery. An extension's version begins with the driver.
talos:
  metadata:
    labels: {extensions.talos.dev/nvidia-container-toolkit-lts: 580.105.08-v1.18.1, nvidia.com/gpu.product: NVIDIA-L40S, nvidia.com/gpu.memory: "46068"}
  status:
    <<: *large
    nodeInfo: {osImage: Talos (v1.12.4)}

# With DRA, the GPUs are only in a ResourceSlice: see resource.k8s.io/v1.
dra:
  metadata:
    labels: {nvidia.com/gpu.present: "true"}
  status:
    allocatable: {cpu: 94, memory: 840Gi, pods: 110, ephemeral-storage: 892Gi}
