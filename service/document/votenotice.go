package document

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"gongdi/model/quantity"
)

// VoteNotice writes the notice by which a motion is announced before it is
// voted on (表决公告): A4, to be posted at the doors, with the ballot box, the
// telephone and, where there is a mini-program, its code. Of the result it takes
// what is known when the roll is frozen.
//
// Law: 物业管理条例 art. 14; Civil Code art. 278.
func VoteNotice(w io.Writer, r Result) error {
	if !r.Period.Cancelled.IsZero() {
		return cancelNotice(w, r)
	}
	a, err := newSheetOf(&r, "表决公告", "意愿调查公告")
	if err != nil {
		return fmt.Errorf("announce a motion: %w", err)
	}
	a.drawInvitation()
	a.whenAndWhere()
	a.drawMotion()
	a.drawChoices()
	a.howToVote()
	a.roll()
	a.drawLastNotes(sealHeight, r.fingerprints()...)
	a.drawSealPlace(r.Convener, dayText(quantity.DateOf(r.Period.Published)))
	return a.writeFile(w)
}

// cancelNotice tells at the doors that a motion was cancelled, and why (表决取消公告).
func cancelNotice(w io.Writer, r Result) error {
	a, err := newSheetOf(&r, "表决取消公告", "意愿调查取消公告")
	if err != nil {
		return fmt.Errorf("announce that a motion is cancelled: %w", err)
	}
	who, what, day := "业主", "表决", dayText(quantity.DateOf(r.Period.Cancelled))
	if r.isSurvey() {
		who, what = "居民", "意愿调查"
	}
	a.drawPlain(r.Scope + "全体" + who + "：")
	a.drawParagraph(fmt.Sprintf("%s在%s范围内组织的%s已于%s取消，没有结果，已经提交的意见不计票。", r.Convener, r.Scope, what, day))
	a.drawFacts(textWidth, fact{"取消原因", r.Period.CancelReason}, fact{"咨询电话", r.Telephone})
	a.drawMotion()
	a.drawSealPlace(r.Convener, day)
	return a.writeFile(w)
}

func (a *announcement) drawInvitation() {
	r := a.r
	if r.isSurvey() {
		a.drawPlain(r.Scope + "全体居民：")
		a.drawParagraph(fmt.Sprintf("%s就下列事项在%s范围内按户征询改造意愿，请各户在规定的时间内表示意见。", r.Convener, r.Scope))
		return
	}
	a.drawPlain(r.Scope + "全体业主：")
	a.drawParagraph(fmt.Sprintf("%s作为召集人，就下列事项组织%s范围内的业主表决，请各位业主在规定的时间内投票。", r.Convener, r.Scope))
}

func (a *announcement) whenAndWhere() {
	r := a.r
	a.drawHeading("时间和地点")
	a.drawBesideCode(a.newPictureSquare(r.Code), "微信扫一扫参加", func(width float64) {
		a.drawFacts(width,
			fact{"开始时间", instantText(r.Period.Opens)},
			fact{"截止时间", instantText(r.Period.Closes)},
			fact{"计票截止", instantText(r.Period.CountUntil)},
			fact{"票箱", r.BallotBox},
			fact{"咨询电话", r.Telephone})
	})
	a.drawFacts(textWidth, r.Period.extensionFacts()...)
}

func (a *announcement) drawChoices() {
	if len(a.r.Items) == 0 {
		return
	}
	a.drawPlain("可以选择的改造内容（可多选）：")
	labels := make([]string, 0, len(a.r.Items))
	for _, item := range a.r.Items {
		labels = append(labels, item.Label)
	}
	a.drawListing(labels)
}

func (a *announcement) howToVote() {
	a.drawHeading("怎样投票")
	lines := []string{
		"纸质：填写社区送达的表决票，由产权人签名并写明日期，于截止以前投入票箱或交给入户人员。截止以前收到的纸质票，可以在截止之后录入。",
		"委托：可以委托他人代为投票，须有载明代理人姓名、代理事项、权限和期限并由委托人签名的授权委托书（《民法典》第一百六十五条）。",
		"共有的房屋由一名共有人投票即可；其他共有人有异议的，请在截止以前提出。",
		"弃权计入参与；未投票的不计入参与，也不视为同意。",
	}
	phone := "手机：用微信扫码，绑定房屋后，打开本事项，选择同意、不同意或弃权并提交。截止以前可以更改，以最后一次为准，每次提交都有回执。手机与纸质意见不一致的，以手机为准，直到本人确认。"
	if a.r.isAssembly() || a.r.Selection != nil {
		phone = strings.Replace(phone, "选择同意、不同意或弃权并提交", "逐项作答，核对后一并提交", 1)
		lines = append(lines, "纸质票上未填写的议题按弃权计；超选或者涂改不清的，仅该议题无效；未签名的，整张无效。")
	}
	if a.r.isSurvey() {
		lines = []string{
			"纸质：填写社区送达的征询意见表，签名并写明日期，于截止以前投入票箱或交给入户人员。",
			"每户一份；产权人、承租人或者家庭成员均可填写，产权人的意见优先。",
		}
		phone = "手机：用微信扫码，绑定房屋后，打开本事项，选择意见并提交。截止以前可以更改，以最后一次为准。"
	}
	if len(a.r.Code) > 0 {
		lines = append([]string{phone}, lines...)
	}
	for i, line := range lines {
		a.drawParagraph(fmt.Sprintf("%d. %s", i+1, line))
	}
}

// roll says who may vote, and how the list of them is put right.
func (a *announcement) roll() {
	r := a.r
	a.drawHeading("名册和计票")
	roll := fmt.Sprintf("名册共%d人，专有部分面积合计%s。", r.Roll.Heads, formatArea(r.Roll.Area))
	if r.isSurvey() {
		roll = fmt.Sprintf("名册共%d户。", r.Roll.Heads)
	}
	a.drawParagraph(roll + "对名册、面积或者产权人有异议的，请在截止以前向召集人提出，更正须经两人办理并在结果公告中写明。计票由监票人监督，结果封存后公告，每位参与人可以用回执核对。")
	if r.DoorList {
		a.drawParagraph(doorListNotice)
	}
	if len(r.Incomplete) > 0 {
		a.writeAnnotatedHomes(annotatedHomes{"名册中信息不完整的房屋", "，均计入名册，请产权人尽快到社区补全", r.Incomplete})
	}
}

// AuthorisationForm writes a power of attorney to be filled in and signed: A4,
// one page, with all that the law demands.
//
// Law: Civil Code art. 165.
func AuthorisationForm(w io.Writer, r Result) error {
	s, err := newSheet("授权委托书")
	if err != nil {
		return fmt.Errorf("prepare a power of attorney: %w", err)
	}
	matter := "“" + cmp.Or(SubjectOf(r.Title), r.Title) + "”的表决"
	instruction := "☐ 只投：☐同意　☐不同意　☐弃权"
	if r.isAssembly() || r.Selection != nil {
		instruction = "☐ 按委托人另附的书面意见投票"
	}
	s.drawTitle("授权委托书")
	s.drawPlain(r.Convener + "：")
	s.drawParagraph("委托人是下列房屋的产权人，现委托下列代理人，在" + matter + "中代为投票。")
	s.drawTable(table{
		columns: []column{{"", 2, centred}, {"姓名（名称）", 3, flushLeft}, {"证件号码", 5, flushLeft}, {"手机号", 3, flushLeft}},
		rows:    [][]string{{"委托人\n", "", "", ""}, {"代理人\n", "", "", ""}},
	})
	s.drawFacts(textWidth,
		fact{"房屋", r.Scope + "＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿＿"},
		fact{"代理事项", matter},
		fact{"代理权限", "☐ 按代理人的判断投票　　" + instruction},
		fact{"代理期限", "自签署之日起至" + instantText(r.Period.Closes) + "止，另定的：＿＿＿＿＿＿＿＿"})
	s.skipHeight(bodyLead / 2)
	s.drawNote("代理人须为完全民事行为能力人，不得转委托；社区、街道的工作人员和本小区物业服务企业的人员不得担任代理人；一名代理人至多代理的委托人数以召集人的规定为准。委托人自己的投票总是优先，委托在使用以前可以撤销。")
	s.drawLastNotes(3*signatureLead+bodyLead, "请附委托人、代理人身份证件的复印件或者照片。所填信息仅用于本次表决的身份核实、计票与存档。")
	s.drawSignatures(fact{"委托人（签名或盖章）", ""}, fact{"代理人（签名）", ""}, fact{"见证人（可不填）", ""})
	s.drawPlain("签署日期：＿＿＿＿年＿＿月＿＿日")
	return s.writeFile(w)
}
