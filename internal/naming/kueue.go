package naming

// LabelKueueQueue names the LocalQueue of a model or a Pod.
const LabelKueueQueue = "kueue.x-k8s.io/queue-name"

// LabelKueuePriorityClass names the WorkloadPriorityClass of a model or a Pod.
const LabelKueuePriorityClass = "kueue.x-k8s.io/priority-class"

// LabelKueueGroup names a Pod's group, and the Workload that Kueue creates for the group.
const LabelKueueGroup = "kueue.x-k8s.io/pod-group-name"

// GateKueue is the scheduling gate that Kueue removes when it admits a Pod.
const GateKueue = "kueue.x-k8s.io/admission"
