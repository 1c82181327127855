package labrpc

// This file tracks which assignments no save has followed. That tells a missing persist from a mistake in encoding or reading the state.

// watchHasSaved is true once a save has been seen. A solution may save where there is no hook, such as in another package.
var watchHasSaved bool

// WatchSaving is called before the student's code saves to a persister.
func WatchSaving(persister interface{}) {
	watch.Lock()
	defer watch.Unlock()
	for _, n := range watchNodes {
		if n.persister == persister {
			watchHasSaved = true
			for at := range n.unsaved {
				delete(n.unsaved, at)
			}
		}
	}
}

// unsavedPositions returns nothing for a server in the middle of a step, which may be about to save.
func (n *watchNode) unsavedPositions() []string {
	positions := []string{}
	if watchHasSaved && !n.isDirty {
		for at := range n.unsaved {
			positions = append(positions, at.position())
		}
	}
	return positions
}
