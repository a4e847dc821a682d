// Prints what Go's runtime leaves to chance. Two runs under the library must print the same.
package main

import (
	"crypto/rand"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"syscall"
	"time"
)

var garbage []byte

// Each goroutine ends while it is locked to its thread, which ends that thread too.
func race() (order []int) {
	done := make(chan int)
	for i := 0; i < 20; i++ {
		go func(number int) {
			runtime.LockOSThread()
			for round := 0; round < 100; round++ {
				garbage = make([]byte, 20000)
				runtime.Gosched()
			}
			done <- number
		}(i)
	}
	for i := 0; i < 20; i++ {
		order = append(order, <-done)
	}
	return order
}

func fault() (cause any) {
	defer func() { cause = recover() }()
	var nowhere *int
	return *nowhere
}

// The timer's goroutine runs only if Go preempts this loop by a signal.
func spin() (rounds int) {
	stop := make(chan bool, 1)
	time.AfterFunc(time.Millisecond, func() { stop <- true })
	for ; len(stop) == 0; rounds++ {
		time.Now()
	}
	return rounds
}

func main() {
	key := make([]byte, 8)
	if _, err := rand.Read(key); err != nil {
		panic(err)
	}
	for each := range map[int]bool{1: true, 2: true, 3: true, 4: true, 5: true} {
		fmt.Print(each)
	}
	fmt.Printf(" %x %p %v %v %d\n", key, &key[0], race(), fault(), spin())
	if len(os.Args) > 1 {
		return
	}
	self, _ := os.Executable()
	output, err := exec.Command(self, "child").Output()
	fmt.Printf("%schild: %v\n", output, err)
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGUSR1)
	err = syscall.Kill(os.Getpid(), syscall.SIGUSR1)
	fmt.Println(<-signals, err, "in", time.Now().Year())
}
