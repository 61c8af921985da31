package capacity

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// Shortfall is an amount that another system, such as Kueue, has reported as missing from one of its quotas. The size
// of the quota is unknown.
type Shortfall struct {
	Kind, Name string
	// Missing is the amount that must be freed, and Held is the amount that each existing Pod frees when it stops. Both use the same unit.
	Missing int64
	Held    map[*corev1.Pod]int64
}

// WithShortfalls returns a copy of the cluster with an extra limit for each shortfall. The waiting Pod exceeds that
// limit until enough Pods are removed to cover the shortfall. The pods argument is the slice that the cluster was built
// from, and the keys of Shortfall.Held must point into it.
func (c *Cluster) WithShortfalls(waiting *corev1.Pod, shortfalls []Shortfall, pods []corev1.Pod) *Cluster {
	if len(shortfalls) == 0 {
		return c
	}
	limited := new(*c)
	limited.Limits.all, limited.Limits.pods = slices.Clone(c.Limits.all), pods
	for _, s := range shortfalls {
		l := limit{Kind: s.Kind, Name: s.Name}
		var uses []limitUse
		for pod, amount := range s.Held {
			uses, l.Most = append(uses, limitUse{pod: pod, amount: amount}), l.Most+amount
		}
		l.uses = func() []limitUse { return uses }
		l.takes = func(pod *corev1.Pod) int64 {
			if pod != waiting {
				return 0
			}
			return s.Missing
		}
		limited.Limits.all = append(limited.Limits.all, l)
	}
	return limited
}
