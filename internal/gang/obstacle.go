package gang

import (
	"slices"
	"strings"
)

// ObstacleKind classifies an Obstacle. The kinds that attribute the problem to a queue come last, from the least to the
// most specific.
type ObstacleKind int

const (
	// OtherObstacle is an obstacle for which there is no specific advice.
	OtherObstacle ObstacleKind = iota
	// TopologyConstraint means that the Pods must run close to each other.
	TopologyConstraint
	// ClusterReserved means that other waiting gangs may have reserved the cluster's resources. This is a guess. It is
	// valid only if the nodes have free capacity, and the controller does not know whether they do.
	ClusterReserved
	// QueueShortage means that running Pods use too much of the queue's capability.
	QueueShortage
	// QueueReserved means that other waiting gangs have reserved the queue's capability.
	QueueReserved
)

// BlamesQueue reports whether the obstacle is caused by a queue, in which case more nodes may not help.
func (k ObstacleKind) BlamesQueue() bool { return k >= ClusterReserved }

// Obstacle is a cause of pending Pods that the scheduler's own message does not name.
type Obstacle struct {
	Kind    ObstacleKind
	Message string
}

// Obstacles lists the causes that keep one gang or Pod pending.
type Obstacles []Obstacle

// Messages returns the message of each obstacle.
func (all Obstacles) Messages() (messages []string) {
	for _, o := range all {
		messages = append(messages, o.Message)
	}
	return messages
}

// AppendTo returns a scheduler's message, followed by the message of each obstacle.
func (all Obstacles) AppendTo(message string) string {
	return strings.Join(append([]string{message}, all.Messages()...), "; ")
}

// Has reports whether any obstacle is of a kind.
func (all Obstacles) Has(kind ObstacleKind) bool {
	return slices.ContainsFunc(all, func(o Obstacle) bool { return o.Kind == kind })
}

// Without returns a copy that omits the obstacles of a kind.
func (all Obstacles) Without(kind ObstacleKind) Obstacles {
	return slices.DeleteFunc(slices.Clone(all), func(o Obstacle) bool { return o.Kind == kind })
}

// MostSpecific returns the most specific kind among the obstacles, which determines the advice for the user.
func (all Obstacles) MostSpecific() (kind ObstacleKind) {
	for _, o := range all {
		kind = max(kind, o.Kind)
	}
	return kind
}
