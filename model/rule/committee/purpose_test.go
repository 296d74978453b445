package committee_test

import (
	"testing"

	"gongdi/model/rule/committee"
)

func TestGuessPurpose(t *testing.T) {
	type known = committee.Circumstances
	partly := committee.Slate{}.Add(committee.Round{Seats: 7, Elected: []committee.Candidate{{Name: "甲"}}})
	for _, c := range []struct {
		name string
		known
		want committee.Purpose
	}{
		{"the first election founds a committee", known{Seats: 5}, committee.NewCommittee},
		{"every seat is a new committee, even if all have left", known{Seats: 5, Size: 5, Vacancies: 5}, committee.NewCommittee},
		{"some vacant seats are a by-election", known{Seats: 5, Size: 9, Vacancies: 5}, committee.ByElection},
		{"more than are vacant are a smaller committee", known{Seats: 5, Size: 9, Vacancies: 4}, committee.NewCommittee},
		{"too few for a committee are a by-election", known{Seats: 4, Size: 5}, committee.ByElection},
		{"换届 outweighs the vacancies", known{Title: "换届选举", Seats: 5, Size: 9, Vacancies: 9}, committee.NewCommittee},
		{"补选 outweighs the seats", known{Title: "补选委员", Seats: 5, Size: 5}, committee.ByElection},
		{"a second round fills the first", known{Title: "换届选举", Seats: 6, Pending: partly}, committee.ByElection},
		{"a 监事会 is another body", known{Title: "监事会换届", Seats: 3, Size: 5, Vacancies: 3}, committee.OtherBody},
		{"a supervised election is not", known{Title: "在街道监督下选举业委会委员", Seats: 5}, committee.NewCommittee},
	} {
		if got := committee.Defaults.GuessPurpose(c.known); got != c.want {
			t.Errorf("%s: %s", c.name, got)
		}
	}
}

func TestFillVacanciesNeverSplitsATie(t *testing.T) {
	winners := []committee.Candidate{{Heads: 9, Area: 9}, {Heads: 8, Area: 8}, {Heads: 8, Area: 8}, {Heads: 8, Area: 7}}
	for vacancies, want := range []int{0, 1, 1, 3, 4, 4} {
		if seated, unseated := committee.FillVacancies(winners, vacancies); len(seated) != want || len(unseated) != 4-want {
			t.Errorf("%d vacancies seat %d and leave %d", vacancies, len(seated), len(unseated))
		}
	}
}
