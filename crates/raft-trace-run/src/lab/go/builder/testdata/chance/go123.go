//go:build go1.23

package chance

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"time"
)

func init() {
	newer = append(newer, func() {
		fmt.Println("maps.Keys", slices.Collect(maps.Keys(numbers)))
		fmt.Println("math/rand/v2", rand.Uint64(), rand.N(time.Hour))
	})
}
