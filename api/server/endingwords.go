package server

import (
	"gongdi/model"
	"gongdi/model/rule/way"
	"gongdi/service/events"
	"gongdi/service/projects"
	"gongdi/service/support/endings"
)

// endingWords returns the code lists and Chinese labels for change records (变更登记, such as a sale or an annulment),
// disputed acts (存疑事项) and related topics.
func endingWords() map[string]WordList {
	return map[string]WordList{
		"binding_cause":  sortWords(events.BindingCauses, "not_the_person", "phone_changed"),
		"decision_ended": sortWords(model.EndedWords),
		"caveat":         sortWords(model.CaveatWords),
		"doubted_act":    sortWords(model.ActWords),
		"doubt_cause": listOf([]word[model.DoubtCause]{
			{model.DoubtDenied, "业主否认"}, {model.DoubtNotEntitled, "当时无权"}, {model.DoubtImpostor, "账号被冒用"},
		}),
		"doubt_status": listOf([]word[model.DoubtStatus]{
			{model.DoubtOpen, "待核实"}, {model.DoubtStruck, "已作废"}, {model.DoubtStands, "认定有效"},
			{model.DoubtUnneeded, "表决已取消"},
		}),
		"ending_action": sortWords(endings.Actions),
		"ending_status": listOf([]word[model.EndingStatus]{
			{model.EndingProposed, "待复核"}, {model.EndingEffective, "已生效"}, {model.EndingDeclined, "未生效"},
			{model.EndingReverted, "已撤回"},
		}),
		"home_change": listOf([]word[string]{
			{"created", "新增"}, {"updated", "变更"}, {"missing", "表格里没有"}, {"kept", "保留手工登记"},
			{"removed", "删除"},
		}),
		"outside_kind": sortWords(way.RecordNames),
		"place_type":   listOf([]word[string]{{"estate", "小区"}, {"building", "楼栋"}, {"unit", "单元"}, {"property", "房屋"}}),
		"retire_cause": sortWords(events.RetireCauses),
		"sale_cause":   sortWords(events.SaleCauses),
		"stop_cause":   sortWords(projects.StopCauses, "residents", "funds", "planning", "contract"),
	}
}
