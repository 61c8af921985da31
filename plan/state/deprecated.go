package state

// Observe is the former name of NewView.
//
// Deprecated: Use [NewView].
func Observe(s Snapshot, revisions *Revisions) *View { return NewView(s, revisions) }

// Exists is the former name of HasPods.
//
// Deprecated: Use [Group.HasPods].
func (g *Group) Exists() bool { return g.HasPods() }

// Exists is the former name of HasPods.
//
// Deprecated: Use [Replica.HasPods].
func (r *Replica) Exists() bool { return r.HasPods() }

// Going is the former name of IsTerminating.
//
// Deprecated: Use [Pod.IsTerminating].
func (p *Pod) Going() bool { return p.IsTerminating() }

// Taken is the former name of IsDeletedExternally.
//
// Deprecated: Use [Pod.IsDeletedExternally].
func (p *Pod) Taken() bool { return p.IsDeletedExternally() }

// Ended is the former name of IsFinished.
//
// Deprecated: Use [Pod.IsFinished].
func (p *Pod) Ended() bool { return p.IsFinished() }

// EverReady is the former name of HasBeenReady.
//
// Deprecated: Use [Pod.HasBeenReady].
func (p *Pod) EverReady() bool { return p.HasBeenReady() }
