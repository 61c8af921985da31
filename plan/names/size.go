package names

// MaxPods is the number of Pods that Kubernetes supports in a cluster
// (https://kubernetes.io/docs/setup/best-practices/cluster-large). A larger ModelServing is a mistake, and would block
// the controller for all other models.
const MaxPods = 150_000
