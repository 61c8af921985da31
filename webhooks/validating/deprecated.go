package validating

// Surroundings is a deprecated alias of ClusterState.
//
// Deprecated: Use [ClusterState].
type Surroundings = ClusterState
