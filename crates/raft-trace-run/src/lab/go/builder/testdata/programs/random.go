package programs

import "math/rand"

func init() { add(seeds) }

func seeds() {
	own := rand.New(rand.NewSource(42))
	rand.Seed(42)
	say("a fixed seed counts before Go 1.24", rand.Int63() == own.Int63(), own.Intn(1_000))
	rand.Seed(1 << 60)
	number := rand.Int63()
	rand.Seed(1 << 60)
	say("so does a large one", rand.Int63() == number)
	draw := rand.Intn
	say(draw(1), len(rand.Perm(3)), panicOf(func() { draw(0) }))
}
