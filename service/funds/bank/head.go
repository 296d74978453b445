package bank

import (
	"regexp"
	"strings"

	"gongdi/internal/workbook"
)

// bankColumn identifies the meaning of a column in a bank statement.
type bankColumn int

const (
	dayColumn bankColumn = iota
	inColumn
	outColumn
	amountColumn
	signColumn
	payerColumn
	wordsColumn
	referenceColumn
	partyColumn   // the other party, perhaps with its account number
	nameColumn    // 户名: the payer, or the account's own name
	payeeColumn   // the payee, in a statement that also has a payer column
	accountColumn // the number of the statement's own account
	goodsColumn   // the payer's remark, as payment apps label it (商品)
	remarkColumn  // a remark under any other heading that contains a word such as 附言
	balanceColumn
	feeColumn
	stateColumn
	currencyColumn
	unitColumn
)

// bankLists describes the column headings by which bank statements are recognised, with the preferred headings first.
// Several remark columns are read together.
var bankLists = workbook.List[bankColumn]{
	Needed:  [][]bankColumn{{dayColumn}, {inColumn, amountColumn}},
	Guess:   guessBankColumn,
	Grouped: true,
	Headings: map[bankColumn][]string{
		dayColumn: strings.Fields(`交易日期 交易日 交易时间 交易日期时间 交易日期/时间 记账日期 记账日 入账日期 入账时间 记账时间 到账日期 到账时间 账务日期 发生日期 业务日期 ` +
			`清算日期 收款日期 收款时间 日期 时间 date 发生时间 ` +
			`付款时间 支付时间 交易创建时间 完成时间 缴款日期 缴款时间 缴费日期 缴费时间 交款日期 汇款日期 转账日期 转账时间 付款日期`),
		inColumn: strings.Fields(`收入金额 收入 收入额 贷方发生额 贷方金额 贷方 贷方发生额/收入 贷方(收入) 贷 存入金额 存入 存入额 转入金额 转入 进账金额 入账金额 ` +
			`到账金额 收款金额 收方金额 收方发生额 来账金额 存款 credit`),
		outColumn: strings.Fields(`支出金额 支出 支出额 借方发生额 借方金额 借方 借方发生额/支出 借 取出金额 支取金额 支取 转出金额 转出 付款金额 付方金额 付方发生额 ` +
			`往账金额 取款 debit`),
		amountColumn: strings.Fields(`交易金额 金额 发生额 交易发生额 发生金额 汇款金额 缴款金额 amount`),
		signColumn:   strings.Fields(`借贷标志 借贷 借/贷 借贷方向 借贷标识 借贷类型 收支 收/支 收支标志 收支类型 收支方向 交易方向 资金流向 往来标志 往账/来账 来往账标志 方向 dc`),
		payerColumn: strings.Fields(`对方户名 对方名称 对方账户名称 对方账户名 对方单位名称 对方单位 对方姓名 对方 对手户名 对手名称 对手方名称
交易对手 交易对手名称 交易对手户名 交易对方 交易对方名称 交易对方户名
付款人 付款人名称 付款人户名 付款人姓名 付款方 付款方名称 付款方户名 付款户名 付款账户名称 付款单位 汇款人 汇款人姓名 汇款人名称 缴款人 缴款人姓名 交款人 缴费人 payer`),
		nameColumn:     strings.Fields(`客户名称 客户姓名 姓名 户名 账户名称 账户名 本方户名 本方名称`),
		payeeColumn:    strings.Fields(`收款人 收款人名称 收款人户名 收款人姓名 收款方 收款方名称 收款方户名 收款户名 收款单位 收款账户名称`),
		accountColumn:  strings.Fields(`账号 帐号 本方账号 本方帐号 我方账号 交易账号 查询账号 账户 账户号 卡号`),
		goodsColumn:    strings.Fields(`商品 商品说明 商品名称 收款备注 付款备注 付款方备注 付款方留言`),
		balanceColumn:  strings.Fields(`余额 账户余额 帐户余额 交易后余额 本次余额 联机余额 当前余额 账面余额 结余 结存 balance`),
		feeColumn:      strings.Fields(`手续费 服务费 手续费金额`),
		currencyColumn: strings.Fields(`币种 币别 货币 交易币种 交易货币 currency`),
		unitColumn:     strings.Fields(`金额单位 单位`),
		wordsColumn: strings.Fields(`摘要 交易摘要 摘要说明 摘要信息 附言 交易附言 客户附言 转账附言 汇款附言 附言信息 用途 交易用途 汇款用途 款项用途 备注 交易备注 备注信息 ` +
			`说明 交易说明 留言 转账留言 资金用途 个性化信息 remark`),
		referenceColumn: strings.Fields(`交易流水号 流水号 银行流水号 核心流水号 业务流水号 账户明细编号-交易流水号 明细编号 交易参考号 参考号
业务参考号 系统参考号 交易编号 交易单号 交易号 业务编号 回单编号 回单号 电子回单号 回单号码 电子回单号码 业务单号
订单号 企业流水号 柜员流水号 主机流水号 平台流水号 凭证号 凭证号码 凭证编号 reference`),
	},
}

// bankForms lists patterns for the column headings that banks compose from the same few words. The first matching
// pattern decides the column.
var bankForms = []struct {
	column bankColumn
	form   *regexp.Regexp
}{
	{stateColumn, regexp.MustCompile(`^(?:交易|当前|订单|支付|付款|收款|入账|到账|处理|资金|转账|汇款|缴费|退款|业务|记账|流水)?(?:状态|结果)$|` +
		`^(?:是否)?被?(?:冲正|冲销|冲账|抹账|红冲|撤销|作废)(?:标[志记识]|状态)?$|^是否(?:成功|到账|退款|支付)$|^成功退款$|^退款金额$|^status$`)},
	{signColumn, regexp.MustCompile(`^(?:交易|资金|记账)?(?:借/?贷|收/?支|收/?付|收入/?支出|支出/?收入|进/?出|出/?入账?|d/?c)` +
		`(?:标[志记识]|方向|类[型别]|状态)?$`)},
	{partyColumn, regexp.MustCompile(`^(?:交易)?(?:对方|对手方?)(?:[账帐]?[号户]/?[与及和]?)?(?:信息|户名|名称?|姓名)(?:[/与及和][账帐]号)?$|` +
		`^(?:收/?付|付/?收)款?(?:方|人|单位)(?:名称|户名|姓名)?$`)},
	{inColumn, regexp.MustCompile(`^(?:本[期次笔]|交易|实际)?(?:收入|贷方|贷记|存入|转入|汇入|实收|实缴|已收|来账)(?:发生|交易)?(?:金额|额)?$`)},
	{outColumn, regexp.MustCompile(`^(?:本[期次笔]|交易|实际)?(?:支出|借方|借记|支取|转出|汇出|付出|出账|往账)(?:发生|交易)?(?:金额|额)?$`)},
	{amountColumn, regexp.MustCompile(`^(?:收/?支|收入/支出|本次|本笔|记账|转账|缴费|交款|订单|人民币|本币)(?:金额|发生额)$`)},
	{balanceColumn, regexp.MustCompile(`^(?:交易|账户|可用|实时|即时|本笔|最新|人民币)+余额$`)},
}

var (
	aboutDirection = regexp.MustCompile(`借/?贷|收/?支|方向|进出|出入`)
	aboutRemark    = regexp.MustCompile(`附言|备注|摘要|用途|留言`)
	aboutCode      = regexp.MustCompile(`(?:附言|备注|摘要|用途)(?:[代编]?码|编号)$`)
	notDirection   = regexp.MustCompile(`额|名|号|摘要|说明|项目|明细|日期|时间|备注|用途|不计`)
)

// guessBankColumn identifies a column by matching its heading against patterns. The heading is also tried with its
// bracketed text kept, as in 收(付)方名称.
func guessBankColumn(heading string) (bankColumn, bool) {
	name, _ := workbook.NormalizeHeading(heading)
	whole := strings.NewReplacer("(", "", ")", "").Replace(heading)
	for _, f := range bankForms {
		if f.form.MatchString(name) || f.form.MatchString(whole) {
			return f.column, true
		}
	}
	if aboutRemark.MatchString(whole) && !aboutCode.MatchString(whole) {
		return remarkColumn, true
	}
	return signColumn, aboutDirection.MatchString(name) && !notDirection.MatchString(name)
}
