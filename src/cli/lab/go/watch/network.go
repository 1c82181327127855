package labrpc

// This file records messages, partitions and crashes.

import (
	"reflect"
	"strconv"
	"strings"
	"time"
)

// watchLink is a ClientEnd that the tester gave to a server.
type watchLink struct {
	from *watchNode
	to   int
}

var watchNet = struct {
	// links, servers and enabled are by the name of a ClientEnd.
	links   map[interface{}]watchLink
	servers map[interface{}]interface{}
	enabled map[interface{}]bool
	// changed is when a link was last enabled or disabled, or zero if that has been recorded.
	changed time.Time
	calls   int
	// returns has, for the reply of each running handler, the position at which it is about to return.
	returns map[interface{}]watchStack
}{
	links: map[interface{}]watchLink{}, servers: map[interface{}]interface{}{}, enabled: map[interface{}]bool{},
	returns: map[interface{}]watchStack{},
}

func watchAddNode(n *watchNode, peers []*ClientEnd) {
	watchCrash(n.me)
	watchNodes = append(watchNodes, n)
	for i, end := range peers {
		watchNet.links[end.endname] = watchLink{n, i}
	}
	watchNet.changed = time.Now()
}

func watchCrash(me int) {
	for i, n := range watchNodes {
		if n.me == me {
			n.abandonPending()
			watchWrite(watchRecord{"is": "crash", "n": me, "unsaved": n.unsavedPositions()})
			n.isDown, watchNodes = true, append(watchNodes[:i:i], watchNodes[i+1:]...)
			return
		}
	}
}

// stopIfCrashed never returns if the server's process would have been killed. The caller holds the lock of watch.
func (n *watchNode) stopIfCrashed() {
	if watch.stopsCrashedServers && n != nil && n.isDown {
		watch.Unlock()
		select {}
	}
}

func watchConnect(end, server interface{}) {
	watch.Lock()
	defer watch.Unlock()
	watchNet.servers[end] = server
}

func watchEnable(end interface{}, enabled bool) {
	watch.Lock()
	defer watch.Unlock()
	watchNet.enabled[end], watchNet.changed = enabled, time.Now()
}

func watchDeleteServer(server interface{}) {
	watch.Lock()
	defer watch.Unlock()
	for end, link := range watchNet.links {
		if watchNet.servers[end] == server {
			watchCrash(link.to)
			return
		}
	}
}

// watchWritePartitions records the disabled links. The tester changes them one by one, so this waits until something else happens.
func watchWritePartitions() {
	if watchNet.changed.IsZero() {
		return
	}
	cut := [][2]int{}
	for end, link := range watchNet.links {
		if !link.from.isDown && !watchNet.enabled[end] && link.from.me != link.to {
			cut = append(cut, [2]int{link.from.me, link.to})
		}
	}
	watchWriteLine(watchRecord{"is": "network", "t": watchMs(watchNet.changed), "cut": cut})
	watchNet.changed = time.Time{}
}

// Call records a request and its reply. The request's number travels to the handler after the method's name.
func (e *ClientEnd) Call(method string, args interface{}, reply interface{}) bool {
	at := watchCaller(0)
	watch.Lock()
	link := watchNet.links[e.endname]
	link.from.stopIfCrashed()
	watchNet.calls++
	id, isWatched := watchNet.calls, link.from != nil && !link.from.isDown
	if isWatched {
		record := watchRecord{"is": "call", "id": id, "to": link.to, "method": method, "body": watchBody(reflect.ValueOf(args)), "at": at.position()}
		link.from.record(func() watchRecord { return record })
	}
	watch.Unlock()
	if watch.isVirtual {
		// Without any latency, virtual time would stand still while two servers answer each other.
		watchSleepBetween(100*time.Microsecond, 500*time.Microsecond)
	}
	if !isWatched {
		return e.unwatchedCall(method, args, reply)
	}
	ok := e.unwatchedCall(method+" "+strconv.Itoa(id), args, reply)
	if ok {
		watch.Lock()
		link.from.record(func() watchRecord { return watchRecord{"is": "returned", "id": id} })
		watch.Unlock()
	}
	return ok
}

// watchTakeID removes the request's number from method, and returns it or 0.
func watchTakeID(method *string) (id int) {
	if space := strings.IndexByte(*method, ' '); space >= 0 {
		id, _ = strconv.Atoi((*method)[space+1:])
		*method = (*method)[:space]
	}
	return id
}

// watchHandle calls an RPC handler. args are its receiver, the request and the reply.
func watchHandle(id int, handler reflect.Value, args []reflect.Value) []reflect.Value {
	reply := args[2].Interface()
	watch.Lock()
	n := watchNodeOf(args[0].Interface())
	if id == 0 || n == nil {
		watch.Unlock()
		return handler.Call(args)
	}
	n.record(func() watchRecord { return watchRecord{"is": "handle", "id": id} })
	watchNet.returns[reply] = watchStack{}
	watch.Unlock()
	results := handler.Call(args)
	watch.Lock()
	defer watch.Unlock()
	record := watchRecord{"is": "reply", "id": id, "body": watchBody(args[2]), "at": watchNet.returns[reply].position()}
	delete(watchNet.returns, reply)
	n.record(func() watchRecord { return record })
	return results
}

// WatchReturn is called before a method that may be an RPC handler returns.
func WatchReturn(reply interface{}, line int) {
	at := watchCaller(line)
	watch.Lock()
	defer watch.Unlock()
	if _, ok := watchNet.returns[reply]; ok {
		watchNet.returns[reply] = at
	}
}

// watchBody returns a message's numbers and booleans by name, and the length of each slice.
func watchBody(message reflect.Value) watchRecord {
	body := watchRecord{}
	message = watchDeref(message)
	for i := 0; message.Kind() == reflect.Struct && i < message.NumField(); i++ {
		field, value := message.Type().Field(i), message.Field(i)
		if field.Anonymous {
			for name, inner := range watchBody(value) {
				body[name] = inner
			}
		} else if value.Kind() == reflect.Slice {
			body[field.Name] = value.Len()
		} else if value.Kind() <= reflect.Uintptr {
			body[field.Name] = watchScalar(value)
		}
	}
	return body
}
