package labrpc

// This file reads a server's state. An assignment only notes its position. The state is read when it is consistent: when the lock is
// released, or, for a field that was assigned without the lock, when the server has come to rest.

import (
	"reflect"
	"regexp"
	"strings"
	"time"
	"unsafe"
)

// watchNode is one server, from its Make to its crash.
type watchNode struct {
	me      int
	raft    reflect.Value
	applyCh uintptr
	lock    *watchLock
	isDown  bool
	// state has the scalar fields as they were last recorded, and assigned as they were after the last assignment.
	state, assigned map[string]interface{}
	// terms and commands are the log as it was last recorded.
	terms     []int64
	commands  []interface{}
	logLength int
	// written has the position of each assignment since the state was last read. The key "cut" is one that shortened the log.
	written map[string]watchStack
	// isDirty is true while the state may differ from the recording, and isSettling while a timer is due to read it.
	isDirty, isSettling bool
	// isLoose is true once the state has been assigned without the lock, whose release then no longer marks the end of a step.
	isLoose   bool
	lastWrite time.Time
	// pending has the records that must follow the next reading of the state.
	pending             []func() watchRecord
	changes, logChanges int
	probes              []watchProbe
	// applying is the position of the latest send on applyCh, and unreceived counts the sends that the tester hasn't received.
	applying   watchStack
	unreceived int
	// unsaved has the position of each assignment to the term, the vote or the log since the last save to persister.
	unsaved   map[watchStack]bool
	persister interface{}
}

var (
	// watchNodes has the servers that are up.
	watchNodes []*watchNode
	// watchPaths has, for term, vote, role, log and so on, the index of the field in each struct on the way to it.
	watchPaths          = map[string][]int{}
	watchRoleIsLeaderID bool
	watchScalars        = []string{"term", "vote", "role", "commit", "snapshot", "end"}
)

// WatchMake replaces the function that pointer points to, which is the student's Make, by one that also starts watching the server.
func WatchMake(pointer interface{}, fields map[string]string, studentFiles map[string]bool) {
	watch.studentFiles, watchRoleIsLeaderID = studentFiles, watchLeaderID.MatchString(fields["role"])
	variable := reflect.ValueOf(pointer).Elem()
	original := reflect.ValueOf(variable.Interface())
	variable.Set(reflect.MakeFunc(variable.Type(), func(args []reflect.Value) []reflect.Value {
		if watch.isVirtual {
			// A crash and a restart take no virtual time. This lets the killed server finish the step that it is in, as it would on the clock.
			watchSleepBetween(time.Microsecond, 100*time.Microsecond)
		}
		results := original.Call(args)
		watch.Lock()
		defer watch.Unlock()
		n := &watchNode{me: int(args[1].Int()), raft: watchDeref(results[0]), applyCh: args[3].Pointer(), isDirty: true}
		if len(watchPaths) == 0 {
			watchResolvePaths(n.raft.Type(), fields)
		}
		n.assigned, n.written = map[string]interface{}{}, map[string]watchStack{}
		n.unsaved, n.persister = map[watchStack]bool{}, args[2].Interface()
		watchAddNode(n, args[0].Interface().([]*ClientEnd))
		if lock := watchDeref(n.field("lock")); lock.IsValid() && lock.CanAddr() && lock.Type().PkgPath() == reflect.TypeOf(n).Elem().PkgPath() {
			n.lock = (*watchLock)(unsafe.Pointer(lock.UnsafeAddr()))
			n.lock.node = n
		}
		if n.lock == nil {
			n.ignoreLogIfMap()
		}
		if !n.isLocked() {
			n.readState(watchStack{})
		}
		return results
	}))
}

func watchResolvePaths(raft reflect.Type, fields map[string]string) {
	for name, path := range fields {
		if strings.HasPrefix(name, "entry") {
			path = fields["log"] + "." + path
		}
		t := raft
		for _, part := range strings.Split(path, ".") {
			for t.Kind() != reflect.Struct {
				t = t.Elem()
			}
			field, _ := t.FieldByName(part)
			t, watchPaths[name] = field.Type, append(watchPaths[name], field.Index[0])
		}
	}
}

func (n *watchNode) isLocked() bool { return n.lock != nil && n.lock.writing }

// WatchWrote is called after an assignment to the field at pointer.
func WatchWrote(pointer interface{}, line int) {
	at, address := watchCaller(line), reflect.ValueOf(pointer).Pointer()
	watch.Lock()
	defer watch.Unlock()
	for _, n := range watchNodes {
		for _, name := range watchScalars {
			if n.contains(name, address) {
				if value := n.scalar(name); value != n.assigned[name] {
					n.assigned[name] = value
					n.wrote(name, at)
				}
			}
		}
		if n.contains("log", address) {
			length := n.currentLogLength()
			if length < n.logLength {
				n.wrote("cut", at)
			}
			n.logLength = length
			n.wrote("log", at)
			if !n.isLocked() {
				n.ignoreLogIfMap()
			}
		}
	}
}

func (n *watchNode) wrote(name string, at watchStack) {
	n.written[name], n.isDirty, n.lastWrite = at, true, time.Now()
	if name == "term" || name == "vote" || name == "log" || name == "cut" {
		n.unsaved[at] = true
	}
	n.isLoose = n.isLoose || (watch.isVirtual && !n.isLocked())
	if (n.isLoose || !n.isLocked()) && !n.isSettling {
		n.isSettling = true
		go n.settle()
	}
}

// settle reads the state once the server is at rest. On virtual time, even the shortest sleep ends only when all goroutines are blocked.
func (n *watchNode) settle() {
	rest := time.Millisecond
	if watch.isVirtual {
		rest = time.Nanosecond
	}
	for done := false; !done; {
		time.Sleep(rest)
		watch.Lock()
		if done = time.Since(n.lastWrite) >= rest; done {
			if n.isSettling = false; !n.isLocked() {
				n.readState(watchStack{})
			}
		}
		watch.Unlock()
	}
}

// mayHaveChanged also notices a change that no assignment announced, such as one in another package. It is called at every Unlock.
func (n *watchNode) mayHaveChanged() bool {
	if n.isDirty {
		return true
	}
	for _, probe := range n.probes {
		v := n.raft
		for _, index := range probe.path {
			v = watchMember(v, index)
		}
		v = watchDeref(v)
		switch isLog := v.Kind() == reflect.Slice || v.Kind() == reflect.Map; {
		case isLog && v.Len() == len(n.terms):
		case v.Kind() >= reflect.Int && v.Kind() <= reflect.Int64 && v.Int() == probe.number:
		case !isLog && watchScalar(v) == probe.value:
		default:
			return true
		}
	}
	return false
}

// watchProbe is a field's path as indexes, and its value when the state was last read.
type watchProbe struct {
	path   []int
	value  interface{}
	number int64
}

func (n *watchNode) updateProbes() {
	n.probes = n.probes[:0]
	for _, name := range append(watchScalars, "log") {
		if path := watchPaths[name]; path != nil {
			value := watchScalar(n.field(name))
			number, _ := value.(int64)
			n.probes = append(n.probes, watchProbe{path, value, number})
		}
	}
}

// readState records what has changed. A change that no assignment announced gets the position fallback.
func (n *watchNode) readState(fallback watchStack) {
	if n.isDown {
		return
	}
	isStart := n.state == nil
	if isStart {
		n.state = map[string]interface{}{}
	}
	record, at := watchRecord{}, map[string]string{}
	changed := func(name string, value interface{}, writers ...string) {
		record[name], at[name] = value, fallback.position()
		for _, writer := range writers {
			if stack, ok := n.written[writer]; ok {
				at[name] = stack.position()
			}
		}
	}
	for _, name := range watchScalars {
		if watchPaths[name] == nil {
			continue
		}
		if value := n.scalar(name); isStart || value != n.state[name] {
			n.state[name], n.assigned[name] = value, value
			changed(name, value, name)
		}
	}
	if watchPaths["log"] != nil && (n.isDirty || n.currentLogLength() != len(n.terms)) {
		if change, isCut := n.readLog(isStart); isCut {
			changed("log", change, "log", "cut")
		} else if change != nil {
			changed("log", change, "log")
		}
	}
	if len(record) > 0 {
		record["is"], record["n"], record["at"] = "state", n.me, at
		if n.changes++; isStart {
			record["start"] = true
			delete(record, "at")
		}
		watchWrite(record)
	}
	if n.isDirty {
		n.isDirty, n.written = false, map[string]watchStack{}
	}
	n.updateProbes()
	n.writePending()
}

// record writes a record after the state that led to it.
func (n *watchNode) record(build func() watchRecord) {
	if n.isDown {
		return
	}
	if n.pending = append(n.pending, build); !n.isDirty {
		n.writePending()
	}
}

func (n *watchNode) writePending() {
	pending := n.pending
	n.pending = nil
	for _, build := range pending {
		record := build()
		record["n"] = n.me
		watchWrite(record)
	}
}

// abandonPending writes the pending records of a server whose latest state will never be read.
func (n *watchNode) abandonPending() {
	if n.isDirty && n.state != nil {
		watchWrite(watchRecord{"is": "unread", "n": n.me})
		n.writePending()
	}
}

// watchLeaderID matches the name of a field that holds the leader's number instead of a role.
var watchLeaderID = regexp.MustCompile(`(?i)(^|\.)(cur|current)?_?leader_?(id|index|idx)?$`)

func (n *watchNode) scalar(name string) interface{} {
	value := watchScalar(n.field(name))
	if leader, ok := value.(int64); ok && name == "role" && watchRoleIsLeaderID {
		return leader == int64(n.me)
	}
	return value
}

func (n *watchNode) field(name string) reflect.Value {
	if watchPaths[name] == nil {
		return reflect.Value{}
	}
	v := n.raft
	for _, part := range watchPaths[name] {
		v = watchMember(v, part)
	}
	return v
}

// contains reports whether address is that of the named field, or of a struct on the path to it.
func (n *watchNode) contains(name string, address uintptr) bool {
	v := n.raft
	for _, part := range watchPaths[name] {
		if v = watchMember(v, part); v.IsValid() && (v.UnsafeAddr() == address || (v.Kind() == reflect.Ptr && v.Pointer() == address)) {
			return true
		}
	}
	return false
}

// watchMember returns a field of the struct that v is or points to.
func watchMember(v reflect.Value, index int) reflect.Value {
	if v = watchDeref(v); v.IsValid() {
		return v.Field(index)
	}
	return v
}

func watchDeref(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Ptr || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return v
}

// watchScalar returns v as an int64, a bool, a string or nil. A struct gives its type's name, which identifies a role that is an object.
func watchScalar(v reflect.Value) interface{} {
	switch v = watchDeref(v); {
	case !v.IsValid():
		return nil
	case v.Kind() == reflect.Bool:
		return v.Bool()
	case v.Kind() <= reflect.Int64:
		return v.Int()
	case v.Kind() <= reflect.Uintptr:
		return int64(v.Uint())
	case v.Kind() == reflect.String:
		return v.String()
	case v.Type().PkgPath() == "sync/atomic":
		return watchScalar(v.FieldByName("v"))
	}
	return v.Type().Name()
}
