// Package node does for the local cluster what its simulated nodes do not, so that clients can send HTTP requests
// through a Gateway to the Pods:
//   - Routes of type local add the addresses of all Pods and Services to this machine.
//   - Services forward TCP connections and UDP datagrams to their endpoints. Those of type LoadBalancer get an address.
//   - The containers of Gangway's own Gateway, and those of the Gateway API's conformance suite, run as processes, each
//     with the network address, the volumes, the environment and the user of its Pod.
//   - llama-server runs in each Pod with llama.cpp's image. An engine of package realengine runs in each Pod that has
//     its image and names a model of this machine, with the cluster's DNS. Package modelserver stands in for other Pods of
//     vLLM, and for workers.
//   - Jobs and init containers with the image of an engine run their command with the engine's real Python and this machine's
//     shell. In other images, a Job fails to start, and an init container succeeds without running. With
//     simulatedimages.MockEngine, a Job reports a complete download.
//   - The default StorageClass gives each claim a file system of its size, in memory, until the claim is deleted.
//   - For these containers, it acts as the kubelet: probes, restarts, preStop, SIGTERM, SIGKILL, logs, and the renewal
//     of tokens.
//   - Optionally, traefik runs as a process on 127.0.0.1 and implements Gateways, too.
//
// Unlike a kubelet, it runs no sidecars and only the first container of a Pod, and:
//   - Jobs and the init container of the weights have the network of this machine, so they can download models. Other
//     containers reach only the cluster.
//   - It reads variables only for the first start, and runs no hook but preStop: a sleep, python3, or a real engine's command.
//   - It ends that hook early if a second deletion lowers the grace period.
//   - It probes every 200 ms until a probe passes, unless the Pod has KubeletProbesAnnotation. Probes over HTTPS always pass, and
//     commands run only beside a real engine.
//   - All containers of a real engine write to the same installation, unless the Pod has ImageAnnotation.
//   - It restarts a container after one second, or after ten if it fails again before it is Ready.
//   - It enforces only CPU limits below one core, and only once the Pod has been Ready.
//   - Its logs include the output before restarts.
//   - A hostPath is a directory of this machine, unless it has the type DirectoryOrCreate: each node has its own of those.
//   - It compares emptyDirs with the limit of ephemeral storage only once, after the init containers.
//
// A Pod with the annotation test.gangway.dev/behavior is left to kwok.
//
// It requires root. Stop removes the routes, the network namespaces and the volumes. A machine can run one Node for each
// cluster.Network at a time: one for the demo, and one for tests.
package node
