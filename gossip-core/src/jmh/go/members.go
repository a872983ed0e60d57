// Runs members of HashiCorp's memberlist in one process, for MemberlistComparison.
// Its arguments, input and output are those of the Java class MemberProcess.
package main

import (
	"bufio"
	"fmt"
	"io"
	"log"
	"os"
	"runtime"
	"strconv"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"
)

var members []*memberlist.Memberlist
var began time.Time

func main() {
	fmt.Println(beginCluster())
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		switch lines.Text() {
		case "again":
			fmt.Println(beginCluster())
		case "heap":
			fmt.Println(heapOfOneMember())
		default:
			fmt.Println(awaitSize(number(lines.Text())))
		}
	}
}

func beginCluster() string {
	stopAll()
	began = time.Now()
	members = make([]*memberlist.Memberlist, number(os.Args[3]))
	members[0] = start(0, os.Args[5:])
	seed := members[0].LocalNode().Address()

	var started sync.WaitGroup
	for i := 1; i < len(members); i++ {
		started.Add(1)
		go func(index int) {
			defer started.Done()
			members[index] = start(index, []string{seed})
		}(i)
	}
	started.Wait()
	return seed
}

func awaitSize(size int) float64 {
	for _, member := range members {
		for member.NumMembers() != size {
			time.Sleep(time.Millisecond)
		}
	}
	return time.Since(began).Seconds()
}

func heapOfOneMember() int64 {
	count := int64(len(members))
	running := liveHeap()
	stopAll()
	return (running - liveHeap()) / count
}

func liveHeap() int64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}

func stopAll() {
	if len(members) > 0 {
		for _, member := range members {
			member.Shutdown()
		}
		members = nil
		time.Sleep(500 * time.Millisecond)
	}
}

func start(index int, seeds []string) *memberlist.Memberlist {
	config := memberlist.DefaultLANConfig()
	config.Name = fmt.Sprintf("%s-%d", os.Args[1], index)
	config.BindAddr = os.Args[2]
	config.BindPort = 0
	config.LogOutput = io.Discard
	if os.Args[4] == "true" {
		config.SecretKey = make([]byte, 32)
	}
	member, err := memberlist.Create(config)
	if err == nil && len(seeds) > 0 {
		_, err = member.Join(seeds)
	}
	if err != nil {
		log.Fatal(err)
	}
	return member
}

func number(text string) int {
	value, err := strconv.Atoi(text)
	if err != nil {
		log.Fatal(err)
	}
	return value
}
