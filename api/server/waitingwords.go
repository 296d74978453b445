package server

// waitingWords returns the code lists and Chinese labels for answers from unverified residents, which wait for staff to
// accept them.
func waitingWords() map[string]WordList {
	return map[string]WordList{
		"answer_state": listOf([]word[string]{{"waiting", "待核对"}, {"accepted", "已计入"}, {"not_counted", "没有计入"}}),
		"answer_group": listOf([]word[string]{{"ticked", "对得上"}, {"unconfirmed", "无从对照"}, {"look", "请看一下"}}),
		"answer_outcome": listOf([]word[string]{
			{"accepted", "已计入"}, {"refused", "不计入"}, {"home_has_answered", "这户已有回答"},
			{"not_on_roll", "不在名册上"}, {"too_late", "已过期"}, {"gone", "不用再核对"},
		}),
		"verify_for": listOf([]word[string]{{"vote", "业主表决"}, {"lift", "加装电梯"}, {"collection", "筹资"}}),
	}
}
