// The files in this folder are added to the lab's package labrpc. They record one run of a test as lines of JSON, whose types are in
// ../../recording.ts. They record raw values only, and leave it to the command to interpret and check them.
//
// The student's go.mod chooses the language version, so these files use no generics.
package labrpc

import (
	"encoding/json"
	"io"
	"math/rand"
	"os"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

type watchRecord = map[string]interface{}

// watch guards all state of the recorder, including that of the student's locks.
var watch struct {
	sync.Mutex
	file      *os.File
	lines     int
	isVirtual bool
	start     time.Time
	ended     bool
	// stopsCrashedServers is true if a crash stands for the end of a process.
	stopsCrashedServers bool
	// studentFiles has true for the base name of each file that the student wrote.
	studentFiles map[string]bool
}

// watchTicks counts the ticks of the test's clock.
var watchTicks int64

const (
	watchTick     = 50 * time.Millisecond
	watchMaxLines = 400000
	// watchFrozenSeconds is how long virtual time may stand still, in real time.
	watchFrozenSeconds = 20
)

// WatchStart opens the recording and returns the name of the test to run. It is called outside of virtual time.
func WatchStart(isVirtual bool) string {
	file, err := os.Create(os.Getenv("LABWATCH_RECORDING"))
	if err != nil {
		panic(err)
	}
	watch.file, watch.isVirtual = file, isVirtual
	go func() {
		// Standard input closes when the command ends, however it ends.
		io.Copy(io.Discard, os.Stdin)
		os.Exit(1)
	}()
	go func() {
		for still := 0; isVirtual; {
			ticks := atomic.LoadInt64(&watchTicks)
			time.Sleep(time.Second)
			if still++; atomic.LoadInt64(&watchTicks) != ticks {
				still = 0
			} else if still == watchFrozenSeconds {
				file.WriteString(`{"is":"end","t":0,"result":"frozen","locks":[]}` + "\n")
				os.Exit(0)
			}
		}
	}()
	return os.Getenv("LABWATCH_TEST")
}

// WatchTest runs a test and ends the process, because the goroutines of a lab's Raft may never return.
func WatchTest(t interface {
	Failed() bool
	Skipped() bool
}, test func()) {
	watch.start = time.Now()
	seconds, _ := strconv.Atoi(os.Getenv("LABWATCH_TIMEOUT"))
	var isPanicking int32
	go func() {
		for failed := false; ; failed = t.Failed() && atomic.LoadInt32(&isPanicking) == 0 {
			time.Sleep(watchTick)
			atomic.AddInt64(&watchTicks, 1)
			if failed { // The test hangs in its cleanup, or has failed in another goroutine.
				watchExit("failed")
			} else if time.Since(watch.start) > time.Duration(seconds)*time.Second {
				watchExit("timeout")
			}
		}
	}()
	returned := false
	defer func() {
		if t.Failed() {
			watchExit("failed")
		} else if t.Skipped() {
			watchExit("skipped")
		} else if returned {
			watchExit("passed")
		}
		atomic.StoreInt32(&isPanicking, 1) // Go prints the panic, and ends the process.
	}()
	test()
	returned = true
}

// WatchFatal is called before the tester ends the process with log.Fatal.
func WatchFatal() {
	time.Sleep(time.Millisecond) // Lets the servers finish their current steps.
	watch.Lock()
	defer watch.Unlock()
	watchEnd("failed")
}

func watchExit(result string) {
	watch.Lock()
	if watch.lines > watchMaxLines && (result == "passed" || result == "skipped") {
		watchWriteLine(watchRecord{"is": "end", "t": watchMs(time.Now()), "result": result, "locks": []watchRecord{}})
	} else if watch.ended { // The tester may be about to print why it failed.
		watch.Unlock()
		time.Sleep(time.Second)
	} else {
		watchEnd(result)
	}
	os.Exit(0)
}

func watchEnd(result string) {
	locks := []watchRecord{}
	for _, node := range watchNodes {
		node.abandonPending()
		locks = append(locks, node.heldLocks()...)
	}
	watchWrite(watchRecord{"is": "end", "result": result, "locks": locks})
	watch.ended = true
}

// watchWrite appends a record. It doesn't buffer, because a panic ends the process without warning.
func watchWrite(record watchRecord) {
	if watch.ended || watch.file == nil {
		return
	}
	watchWritePartitions()
	record["t"] = watchMs(time.Now())
	watchWriteLine(record)
	if watch.lines++; watch.lines == watchMaxLines {
		// The test goes on, because a correct solution may send this many messages too.
		watchEnd("flood")
	}
}

func watchWriteLine(record watchRecord) {
	line, _ := json.Marshal(record)
	watch.file.Write(append(line, '\n'))
}

func watchMs(t time.Time) float64 {
	return float64(t.Sub(watch.start)/time.Microsecond) / 1000
}

// watchSleepBetween sleeps for a random number of nanoseconds. Some solutions take their random numbers or their seed from the clock,
// and virtual time would otherwise show only round values, and the same ones in every run.
func watchSleepBetween(least, most time.Duration) {
	time.Sleep(least + time.Duration(rand.Int63n(int64(most-least))))
}

// watchStack is a call stack, starting at the caller of a hook.
type watchStack struct {
	pcs [5]uintptr
	// line replaces the line of the first frame, unless it is 0.
	line int
}

// watchCaller must be called by the hook itself.
func watchCaller(line int) (stack watchStack) {
	runtime.Callers(3, stack.pcs[:])
	stack.line = line
	return stack
}

var watchPositions = map[watchStack]string{}

// position formats the frames in the student's files, such as "raft.go:90 stepDown < raft.go:147 RequestVote".
func (stack watchStack) position() string {
	text, ok := watchPositions[stack]
	if ok || stack.pcs[0] == 0 {
		return text
	}
	var parts []string
	frames := runtime.CallersFrames(stack.pcs[:])
	for line, more := stack.line, true; more && len(parts) < 3; line = 0 {
		var frame runtime.Frame
		frame, more = frames.Next()
		if line == 0 {
			line = frame.Line
		}
		file := frame.File[strings.LastIndex(frame.File, "/")+1:]
		if name := watchFunctionName(frame.Function); watch.studentFiles[file] && name != "" {
			parts = append(parts, file+":"+strconv.Itoa(line)+" "+name)
		}
	}
	watchPositions[stack] = strings.Join(parts, " < ")
	return watchPositions[stack]
}

// watchFunctionName turns "6.5840/raft.(*Raft).ticker.func1" into "ticker".
func watchFunctionName(name string) string {
	parts := strings.Split(name[strings.LastIndex(name, "/")+1:], ".")
	for i := len(parts) - 1; i > 0; i-- {
		if word := strings.TrimRight(parts[i], "0123456789"); word != "" && word != "func" && word != "gowrap" && word != "deferwrap" {
			return parts[i]
		}
	}
	return ""
}

// WatchLoop counts the iterations of a loop at one instant of virtual time.
type WatchLoop struct {
	at    time.Time
	count int
}

// watchBusyLoops has the loops that have been seen to spin.
var watchBusyLoops sync.Map

// Next lets virtual time pass if the loop is waiting for it without sleeping.
func (l *WatchLoop) Next(loop int) {
	if l.count++; l.count%8 != 0 {
		return
	}
	if now := time.Now(); !now.Equal(l.at) {
		l.at, l.count = now, 0
	} else if _, isBusy := watchBusyLoops.Load(loop); isBusy || l.count > 50000 {
		watchBusyLoops.Store(loop, true)
		time.Sleep(2 * time.Millisecond)
	}
}
