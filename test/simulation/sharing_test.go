package simulation

import (
	"cmp"
	"maps"
	"slices"
)

// This file is the model's arithmetic. Like the rest of the model it imports nothing of the program.

func sumOf[T any](things []T, value func(T) int) (sum int) {
	for _, thing := range things {
		sum += value(thing)
	}
	return sum
}

// divide shares whole fen by largest remainder. Of equal remainders the earlier one wins.
func divide[T comparable](total int, among []T, weight func(T) int) map[T]int {
	parts := map[T]int{}
	weights := sumOf(among, weight)
	if weights == 0 {
		return parts
	}
	left := total
	for _, one := range among {
		parts[one] = total * weight(one) / weights
		left -= parts[one]
	}
	byRemainder := slices.SortedStableFunc(slices.Values(among), func(a, b T) int {
		return cmp.Compare(total*weight(b)%weights, total*weight(a)%weights)
	})
	for _, one := range byRemainder[:left] {
		parts[one]++
	}
	return parts
}

// divideWithin is divide where bound moves some parts, all in one direction. The others share the rest.
func divideWithin(total int, among []*stake, weight func(*stake) int, bound func(*stake, int) int) map[*stake]int {
	parts := divide(total, among, weight)
	var free []*stake
	for _, s := range among {
		if bound(s, parts[s]) == parts[s] {
			free = append(free, s)
			continue
		}
		parts[s] = bound(s, parts[s])
		total -= parts[s]
	}
	if len(free) < len(among) {
		maps.Copy(parts, divideWithin(total, free, weight, bound))
	}
	return parts
}

// shareRefunds gives all claims the same fraction: it adds the refunds made on them back to claims and money, shares,
// and subtracts what each has received. Nobody pays back.
func shareRefunds(money int, claimants []*stake, open, made func(*stake) int) map[*stake]int {
	total := min(max(money, 0), sumOf(claimants, open)) + sumOf(claimants, made)
	due := divideWithin(total, claimants,
		func(s *stake) int { return open(s) + made(s) },
		func(s *stake, part int) int { return max(part, made(s)) })
	for s := range due {
		due[s] -= made(s)
	}
	return due
}

// sortByDoor orders homes by the numbers of building and room.
func sortByDoor(homes []*home) []*home {
	byNumber := func(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }
	return slices.SortedFunc(slices.Values(homes), func(a, b *home) int {
		return cmp.Or(byNumber(a.building, b.building), byNumber(a.room, b.room))
	})
}
