// Runs members of HashiCorp's memberlist in one process, for MemberlistComparison.
// Its arguments, input and output are those of the Java class MemberProcess.
package main

import (
	"bufio"
	"fmt"
	"io"
	"log"
	"os"
	"strconv"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"
)

func main() {
	began := time.Now()
	seeds := os.Args[5:]
	members := make([]*memberlist.Memberlist, number(os.Args[3]))
	members[0] = start(0, seeds)
	seed := members[0].LocalNode().Address()
	fmt.Println(seed)

	var started sync.WaitGroup
	for i := 1; i < len(members); i++ {
		started.Add(1)
		go func(index int) {
			defer started.Done()
			members[index] = start(index, []string{seed})
		}(i)
	}
	started.Wait()

	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		size := number(lines.Text())
		for _, member := range members {
			for member.NumMembers() != size {
				time.Sleep(time.Millisecond)
			}
		}
		fmt.Println(time.Since(began).Seconds())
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
