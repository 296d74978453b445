package complaints

import (
	"strings"
	"testing"
)

// The sentences are model-labelled.

func TestAWishForSecrecyCountsInAnyWording(t *testing.T) {
	for text := range strings.FieldsSeq(`楼顶搭棚（信息保密） 请勿泄露来电人信息 是否保密：是 请保密 麻烦替我保密 保密 【保密件】灯不亮
		市民要求对个人信息保密 能不能保密 能否保密 来电人信息需保密 匿名举报 不愿透露姓名 不要透露我的电话 别告诉他是我说的
		不要让楼上知道是我举报的 别说是我反映的 别把我的名字告诉物业 个人信息请不要对外公开 市民不同意公开个人信息 来电人信息不公开
		（信息不公开） 是否公开：否 请隐去我的姓名 请保护举报人 不愿留名 怕被打击报复 请勿向被投诉方透露其联系方式 不要公开电话
		电话不用保密，姓名要保密 物业不公开账目，请为我保密 不希望承办单位知道其身份 不要提我的名字 保密：是 请勿外传 别暴露我
		我的名字别让他知道`) {
		if !asksForSecrecy(text) {
			t.Errorf("%s is not read as a wish", text)
		}
	}
}

func TestOtherWordsOnSecretsAreNoWish(t *testing.T) {
	for text := range strings.FieldsSeq(`无需保密 不需要保密 不要求保密 不用保密 不必为我保密 （非保密） 是否保密：否 是否保密：否，灯不亮
		市民表示信息无须保密 未要求匿名 保密：不需要 物业不公开账目 物业不愿公开收支 物业不愿透露维修资金去向 业委会账目不公开，要求公开
		物业以保密为由不给看合同 物业说账目保密 公共收益信息不公开 物业不提供电话 物业不接我的电话 匿名问卷打不开 燃气泄漏了
		不知道找谁 垃圾不知道是谁 不知道他的电话 不要再拖了，请告诉我什么时候修 没带身份证 是否公开：是 路灯不亮`) {
		if asksForSecrecy(text) {
			t.Errorf("%s is read as a wish", text)
		}
	}
}
