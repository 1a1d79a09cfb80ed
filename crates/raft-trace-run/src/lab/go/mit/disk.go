package mit

import "reflect"

// watchDisk adds two numbers to the journal: how often the state has been saved, and the size of the saved snapshot.
// It reads the Persister's two slices directly, because its methods take a lock, which is a scheduling point.
func (n *node) watchDisk() {
	var slices []reflect.Value
	for disk, i := dereference(reflect.ValueOf(n.disk)), 0; i < disk.NumField(); i++ {
		if disk.Field(i).Type() == reflect.TypeOf([]byte{}) {
			slices = append(slices, disk.Field(i))
		}
	}
	if len(slices) != 2 {
		return
	}
	state, snapshot := slices[0], slices[1]
	saves, saved := 0, state.UnsafePointer()
	n.server.WatchNumber("(saves)", func() int {
		if state.UnsafePointer() != saved {
			saves, saved = saves+1, state.UnsafePointer()
		}
		return saves
	})
	n.server.WatchNumber("(snapshot)", snapshot.Len)
}
