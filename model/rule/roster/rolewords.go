package roster

// The words for who a person is to a home (身份), as regular expressions on folded text.
const (
	PopulationWords = `非?(?:常住|常驻|暂住|流动|流[入出]|户籍|外来|外出|实有|[本外][地市省县籍]|境外|农业|非农|城镇|农村|重点|` +
		`特殊|留守|空巢|独居|孤寡|高龄|老年|残疾|特困|优抚|五保|脱贫|育龄|退役|空挂)+(?:务工)?(?:人[口员群]?|居民|老人|妇女|儿童|军人|对象|户[口籍]?$)?|` +
		`^[^租]{2,4}人[口群]$|人户(?:一致|分离)|[人户]不?在[人户]不?在|(?:一般|普通)(?:人员|居民|住?户$)`
	HomeUseWords  = `(?:房屋)?(?:已|对外|部分|未)?(?:出租|租出|外租)[中房屋人方]?|空置|空关|闲置|非?自住[户房]?|自[用购][房]?`
	TenantStems   = `租|借|寄[住宿居]|房客|tenant|renter`
	LodgerWords   = `租[户客住房]|承租人?|房客|借住|寄住`
	KinLetters    = `子女儿妻夫父母兄弟姐妹哥嫂媳婿婆爷奶爸妈侄甥叔伯姑舅姨` // without 孙, which is also a surname
	RelativeWords = `同住|[家眷]属|家人|成员|配偶|爱人|老[伴公]|公公|朋友|保姆|护工|员工|经营|spouse|family|relative`
	OwnerWords    = `业主|产权人?|房主|屋主|房东|权利人|共有权?人?|所有权?人|买受人|购房人|owner`
	HeadWords     = `户主|本人|自己`
	// PersonKindWords say what kind of person an owner is. The developer's words are apart, because they name one.
	PersonKindWords = `个人|私人|自然人|单位|企业|公司|法人|机构|组织|集体|机关|事业|个体|非?住宅|商业|` +
		`普通|一般|正式|重要|vip|中共|非?党员|团员|群众|干部|职工|工人|农民|在职|[离退]+休|低保户?|人员|自有|客户|无`
)

// The words for who lives in a home (居住情况).
const (
	OwnUseWords = `(?:业主|本人|产权人|自有)?自[住用居营][房中]?|(?:业主|本人|产权人|自己)居?住`
	LetWords    = `已?(?:出租|租赁|租出|外租|整租|合租|租住|已租|租[户客](?:居住)?)[中房屋]?`
	EmptyWords  = `(?:长期)?(?:空置|空关|闲置|空闲|空房|无人居?住)[中房]?`
)
