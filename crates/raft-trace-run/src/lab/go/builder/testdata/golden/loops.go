package golden

func init() {
	votes := map[int]bool{}
again:
	for peer, granted := range votes {
		if granted {
			continue again
		}
		println(peer)
	}
	for i := 0; i < 3; i++ {
		votes[i] = true
	}
	for len(votes) < 3 {
		goto again
	}
	for range []int{1} {
	}
}
