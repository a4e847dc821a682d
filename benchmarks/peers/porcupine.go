// Checks histories with Porcupine, for `benchmarks/run porcupine`, and prints how many have each verdict.
// The argument is an EDN file of gets, puts and appends, or a folder with Jepsen's logs of a register.
// The parsers know only those files, and use no regular expressions, which would be slower.
package main

import (
	"fmt"
	"hash/maphash"
	"log"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/anishathalye/porcupine"
)

// A hard history takes hundreds of megabytes more in each second.
const budget = 5 * time.Second

// The result of an operation that has timed out.
const unknown = "?"

type call struct{ f, key, value string }

var seed = maphash.MakeSeed()

func hash(state any) uint64 { return maphash.String(seed, state.(string)) }

var store = porcupine.Model{
	Partition: byKey,
	Init:      func() any { return "" },
	Hash:      hash,
	Step: func(state, input, output any) (bool, any) {
		switch in := input.(call); in.f {
		case "get":
			return output == state, state
		case "put":
			return true, in.value
		default:
			return true, state.(string) + in.value
		}
	},
}

// A cas has the expected value as its key, and "ok" or "fail" as its result.
var register = porcupine.Model{
	Init: func() any { return "nil" },
	Hash: hash,
	Step: func(state, input, output any) (bool, any) {
		switch in := input.(call); {
		case in.f == "read":
			return output == state || output == unknown, state
		case in.f == "write":
			return true, in.value
		case in.key == state:
			return output != "fail", in.value
		default:
			return output != "ok", state
		}
	},
}

func byKey(history []porcupine.Operation) (parts [][]porcupine.Operation) {
	numbers := map[string]int{}
	for _, each := range history {
		key := each.Input.(call).key
		if _, known := numbers[key]; !known {
			numbers[key] = len(parts)
			parts = append(parts, nil)
		}
		parts[numbers[key]] = append(parts[numbers[key]], each)
	}
	return parts
}

// A line's process, whether it invokes, its call, and its result if it completes.
type parser func(line string) (process string, invokes bool, in call, result string)

func ednLine(line string) (string, bool, call, string) {
	field := func(name string) string {
		_, rest, _ := strings.Cut(line, name)
		return strings.Trim(rest[:strings.IndexAny(rest, ",}")], `":`)
	}
	value := field(":value ")
	return field(":process "), field(":type ") == "invoke", call{field(":f "), field(":key "), value}, value
}

func logLine(line string) (string, bool, call, string) {
	words := strings.Fields(line)[3:]
	in := call{f: words[2][1:], value: strings.Trim(words[len(words)-1], "]")}
	result := in.value
	if in.f == "cas" {
		in.key, result = strings.Trim(words[3], "["), words[1][1:]
	}
	if in.value == ":timed-out" {
		result = unknown
	}
	return words[0], words[1] == ":invoke", in, result
}

func read(file string, parse parser) (history []porcupine.Operation) {
	text, err := os.ReadFile(file)
	if err != nil {
		log.Fatal(err)
	}
	lines := strings.Split(strings.TrimSpace(string(text)), "\n")
	pending := map[string]int{}
	for at, line := range lines {
		process, invokes, in, result := parse(line)
		if invokes {
			pending[process] = len(history)
			history = append(history, porcupine.Operation{Input: in, Call: int64(at), Output: unknown, Return: int64(len(lines))})
		} else if op := &history[pending[process]]; result != unknown || in.f == "read" {
			op.Output, op.Return = result, int64(at)
		}
	}
	return history
}

func main() {
	verdicts := map[porcupine.CheckResult]int{}
	logs, _ := filepath.Glob(filepath.Join(os.Args[1], "*.log"))
	for _, file := range logs {
		verdicts[porcupine.CheckOperationsTimeout(register, read(file, logLine), budget)]++
	}
	if len(logs) == 0 {
		verdicts[porcupine.CheckOperationsTimeout(store, read(os.Args[1], ednLine), budget)]++
	}
	fmt.Printf("%d ok, %d illegal, %d unknown\n", verdicts[porcupine.Ok], verdicts[porcupine.Illegal], verdicts[porcupine.Unknown])
}
