package model

import "gongdi/model/rule/vote"

// Policy is the document by which a county renews its estates, and which its papers cite.
type Policy struct {
	Title  string // without 《》
	Number string // 发文字号; may be empty
}

// DefaultCounty is the county whose departments and policy the migrations bring.
const DefaultCounty = "520523"

// The policies that the program knows. A county other than the default one starts with the national one.
var (
	DefaultPolicy  = Policy{Title: "金沙县2021-2022年度城镇老旧小区改造工作方案", Number: "金府办〔2021〕140号"}
	NationalPolicy = Policy{Title: "国务院办公厅关于全面推进城镇老旧小区改造工作的指导意见", Number: "国办发〔2020〕23号"}
)

// Cite returns the title in book-title marks, followed by the number.
func (p Policy) Cite() string {
	if p.Number == "" {
		return "《" + p.Title + "》"
	}
	return "《" + p.Title + "》（" + p.Number + "）"
}

// CiteSection returns the number with a section of the default policy. The sections of any other
// policy are not known, so that it is cited as a whole.
func (p Policy) CiteSection(section string) string {
	if p != DefaultPolicy {
		return p.Cite()
	}
	return p.Number + section
}

// citePolicy makes the rule of a survey of wishes cite the motion's policy. One that stores none
// cites what its county began with.
func (m *Motion) citePolicy(rule vote.Rule) vote.Rule {
	policy := m.Policy
	if policy == "" && m.AreaCode != "" && !Within(m.AreaCode, DefaultCounty) {
		policy = NationalPolicy.Cite()
	}
	if policy != "" && policy != DefaultPolicy.Cite() {
		rule.Citation = policy + "；" + vote.WillingnessTerms
	}
	return rule
}
