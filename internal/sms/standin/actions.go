package standin

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"regexp"
	"strings"
	"time"
	"unicode/utf16"
	"unicode/utf8"

	"gongdi/model/quantity"
)

var (
	mobile   = regexp.MustCompile(`^\+861[3-9][0-9]{9}$`)
	variable = regexp.MustCompile(`\{[0-9]+\}`)
	link     = regexp.MustCompile(`(?i)https?:|www\.|\w\.[a-z]{2}`)
)

func (p *Provider) sendMessages(body []byte) object {
	var numbers, params []string
	var signName, templateID, label string
	code := decodeParams(body, object{"PhoneNumberSet": &numbers, "TemplateParamSet": &params, "SignName": &signName,
		"TemplateId": &templateID, "SessionContext": &label}, "TemplateId")
	switch {
	case code != "":
		return newError(code)
	case len(numbers) == 0:
		return newError("MissingParameter.EmptyPhoneNumberSet")
	case len(numbers) > 200:
		return newError("LimitExceeded.PhoneNumberCountLimit")
	case signName != Account.SignName:
		return newError("FailedOperation.SignatureIncorrectOrUnapproved")
	}
	text, code := fillTemplate(p.templates[templateID], params)
	if code != "" {
		return newError(code)
	}
	m := Message{Text: "【" + signName + "】" + text, Parts: 1, At: p.now(), label: label, blocked: p.blocked}
	if length := len(utf16.Encode([]rune(m.Text))); length > 500 {
		return newError("InvalidParameterValue.ContentLengthLimit")
	} else if length > 70 {
		m.Parts += (length - 1) / 67
	}
	var statuses []object
	for _, number := range numbers {
		m.Number, m.serialNo = strings.TrimPrefix(number, "+86"), "99:"+rand.Text()
		status := object{"PhoneNumber": number, "Code": p.checkRecipient(number, m), "SerialNo": "", "Fee": 0,
			"SessionContext": label, "IsoCode": "CN"}
		if status["Code"] == "Ok" {
			p.sent, p.balance = append(p.sent, m), p.balance-m.Parts
			status["SerialNo"], status["Fee"] = m.serialNo, m.Parts
		}
		statuses = append(statuses, status)
	}
	return object{"SendStatusSet": statuses}
}

func fillTemplate(template string, params []string) (text, code string) {
	values := map[string]string{}
	for i, value := range params {
		if link.MatchString(value) {
			return "", "InvalidParameterValue.ProhibitedUseUrlInTemplateParameter"
		}
		if utf8.RuneCountInString(value) > 6 {
			return "", "InvalidParameterValue.TemplateParameterLengthLimit"
		}
		values[fmt.Sprintf("{%d}", i+1)] = value
	}
	filled, missing := 0, false
	text = variable.ReplaceAllStringFunc(template, func(name string) string {
		value, given := values[name]
		filled, missing = filled+1, missing || !given
		return value
	})
	if template == "" || missing || filled != len(params) || link.MatchString(text) {
		return "", "FailedOperation.TemplateIncorrectOrUnapproved"
	}
	return text, ""
}

// checkRecipient returns "Ok" or the error code for sending m to a phone number. It applies the provider's default
// limits per number: the same text once in 30 seconds, and two messages a day.
func (p *Provider) checkRecipient(number string, m Message) string {
	today, repeated := 0, false
	for _, earlier := range p.sent {
		if earlier.Number == m.Number && quantity.DateOf(earlier.At) == quantity.DateOf(m.At) {
			today++
			repeated = repeated || earlier.Text == m.Text && m.At.Sub(earlier.At) < 30*time.Second
		}
	}
	switch {
	case !mobile.MatchString(number):
		return "InvalidParameterValue.IncorrectPhoneNumber"
	case p.phones[m.Number] == Blacklisted:
		return "FailedOperation.PhoneNumberInBlacklist"
	case repeated:
		return "LimitExceeded.PhoneNumberThirtySecondLimit"
	case today >= 2:
		return "LimitExceeded.PhoneNumberDailyLimit"
	case p.balance < m.Parts:
		return "FailedOperation.InsufficientBalanceInSmsPackage"
	}
	return "Ok"
}

func (p *Provider) listReceipts(body []byte) object {
	var number string
	var begin int64
	var offset, limit int
	code := decodeParams(body, object{"PhoneNumber": &number, "BeginTime": &begin, "Offset": &offset, "Limit": &limit},
		"PhoneNumber", "BeginTime", "Offset", "Limit")
	switch age := p.now().Sub(time.Unix(begin, 0)); {
	case code != "":
		return newError(code)
	case !mobile.MatchString(number):
		return newError("InvalidParameterValue.IncorrectPhoneNumber")
	case age < 0 || age > 7*24*time.Hour:
		return newError("InvalidParameterValue.BeginTimeVerifyFail")
	case offset != 0:
		return newError("InvalidParameterValue.OffsetVerifyFail")
	case limit < 1 || limit > 100:
		return newError("InvalidParameterValue.LimitVerifyFail")
	}
	receipts := []object{}
	for _, m := range p.sent {
		if m.Number != number[3:] || m.At.Unix() < begin || p.phones[m.Number] == SwitchedOff {
			continue
		}
		receipt := object{"PhoneNumber": number, "SerialNo": m.serialNo, "UserReceiveTime": m.At.Unix(),
			"ReportStatus": "SUCCESS", "Description": "DELIVRD", "SessionContext": nil}
		if m.blocked != "" || p.phones[m.Number] == OutOfService {
			receipt["ReportStatus"] = "FAIL"
			receipt["Description"] = cmp.Or(m.blocked, "UNDELIV")
		}
		if p.withLabels {
			receipt["SessionContext"] = m.label
		}
		receipts = append(receipts, receipt)
	}
	return object{"PullSmsSendStatusSet": receipts[:min(limit, len(receipts))]}
}
