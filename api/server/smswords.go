package server

import (
	"gongdi/service/support/sms"
	"gongdi/service/voting/texting"
)

// smsWords returns the code lists and Chinese labels for SMS. The labels avoid the word 送达, which in this project means
// the legally effective delivery of a ballot.
func smsWords() map[string]WordList {
	return map[string]WordList{
		"sms_kind":   sortWords(texting.KindWords),
		"sms_reason": sortWords(texting.ReasonWords, texting.Reasons...),
		"sms_run_state": listOf([]word[sms.RunState]{
			{sms.Running, "发送中"}, {sms.Stopped, "已暂停"}, {sms.Cancelled, "已取消"}, {sms.Done, "已结束"},
		}),
		"sms_state": listOf([]word[sms.State]{
			{sms.Queued, "待发送"}, {sms.Accepted, "已受理"}, {sms.Delivered, "已接收"}, {sms.Failed, "失败"},
			{sms.Unknown, "结果不明"}, {sms.Skipped, "未发送"},
		}),
	}
}
