package complaints

import (
	"strings"
	"testing"

	"gongdi/model"
	"gongdi/model/quantity"
)

func TestABlockIsFoundInAPlace(t *testing.T) {
	for place, want := range map[string]string{
		"3栋2单元": "3栋", "０３幢门口": "3栋", "12号楼顶": "12栋", "7#楼": "7栋", "第 5 栋旁边": "5栋", "大门口": "", "": "", "3单元": "",
		"1234567": "",
	} {
		if got := buildingIn(place); got != want {
			t.Errorf("%q: %q, want %q", place, got, want)
		}
	}
}

func TestTheHeaviestWordSuggestsFirst(t *testing.T) {
	r := &routing{
		departments: map[string]model.Department{"street": {Code: "street", Clause: "协调"},
			"market": {Code: "market", Clause: "电梯"}},
		categories: []model.Category{{Code: "lift", DepartmentCode: "market", ClauseOf: "market"},
			{Code: "dispute", DepartmentCode: "gone", ClauseOf: "gone"}},
	}
	p := r.suggestCategories("楼上邻居困在电梯里")
	got := p.Categories
	if len(got) != 2 || !strings.Contains(got[0].Word, "电梯") || p.Danger != model.TrappedInLift ||
		got[1].Category.Code != "dispute" {
		t.Fatalf("%+v", got)
	}
	if got[1].Department.Code != model.StreetDepartment || got[1].Clause != "协调" {
		t.Errorf("a duty that nobody has any more falls to the street, not %+v", got[1])
	}
	if p := r.suggestCategories("楼道里有煤气味"); p.Danger != model.GasDanger {
		t.Errorf("a danger counts though its category has ended: %+v", p)
	}
	if got := r.suggestCategories("别的事").Categories; len(got) != 0 {
		t.Errorf("%+v", got)
	}
}

func TestAWarrantyEndsWithItsAnniversary(t *testing.T) {
	five := model.Category{WarrantyYears: 5}
	for day, want := range map[quantity.Date]bool{"2020-02-28": false, "2020-02-29": true, "2025-02-28": true,
		"2025-03-01": true, "2025-03-02": false} {
		if got := underWarranty(five, "2020-02-29", day); got != want {
			t.Errorf("accepted on 29 February 2020, %s: %v", day, got)
		}
	}
	if underWarranty(model.Category{}, "2020-01-01", "2020-01-02") || underWarranty(five, "", "2020-01-02") {
		t.Error("a warranty without years or without an acceptance")
	}
}
