package roster

import (
	"maps"
	"slices"
)

// A Code is the machine-readable identifier of an error or warning about a row or column of an owners' list.
type Code string

// The codes of errors in an imported owners' list. Most concern one row; firstFault chooses which of a row's errors is
// reported. A row that names no home or repeats one is never imported. A row with another error can be stored as an
// incomplete home.
const (
	RoomMissing       Code = "room_missing"       // the room is missing, so the row names no home
	DuplicateProperty Code = "duplicate_property" // the later of two rows for one home
	AreaMissing       Code = "area_missing"
	AreaInvalid       Code = "area_invalid" // the floor area is not a number
	AreaNotPositive   Code = "area_not_positive"
	OwnerMissing      Code = "owner_missing"
	IDNumberInvalid   Code = "id_number_invalid" // the ID number conforms to neither GB 11643 nor GB 32100
	OwnerIDMismatch   Code = "owner_id_mismatch" // the row has different numbers of owner names and ID numbers
	CellIsDate        Code = "cell_is_date"      // the spreadsheet program turned an entry such as 1-1 or 5-6 into a date
	NumberCut         Code = "number_cut"        // a long number lost digits, because a numeric cell holds only 15
	AreaDiffers       Code = "area_differs"      // the rows of one home's co-owners give different floor areas
	EstateUnknown     Code = "estate_unknown"    // nothing names the estate; reported once for each sheet
	AreaUnchosen      Code = "area_unchosen"     // the table has both 建筑面积 and 专有建筑面积; reported at both headings
	AreaUnitUnknown   Code = "area_unit_unknown"
	RowOverflows      Code = "row_overflows" // a line of a text file has more fields than the header
	OwnerStateUnknown Code = "owner_state_unknown"
	NamePartlyStruck  Code = "name_partly_struck"
)

// Error codes for a worksheet that lacks a required column. The worksheet gets one such error instead of an error for
// each row.
const (
	RoomColumnMissing  Code = "room_column_missing"
	AreaColumnMissing  Code = "area_column_missing"
	OwnerColumnMissing Code = "owner_column_missing"
)

// The codes of warnings about an imported owners' list. Unlike an error, a warning does not make a row invalid.
const (
	PhoneInvalid        Code = "phone_invalid"
	BuiltYearOutOfScope Code = "built_year_out_of_scope"
	ColumnUnknown       Code = "column_unknown"
	// OwnerFromHouseholdHead warns that owners' names were read from a column with a heading such as 户主 (head of
	// household) or 住户 (occupant). Such a person may not be the owner.
	OwnerFromHouseholdHead Code = "owner_from_household_head"
	AreaKindMixed          Code = "area_kind_mixed" // the list mixes kinds of area, such as 建筑面积 and 套内面积
	// AreaAddedUp warns that a home's floor area was computed as the sum of its inner (套内) and shared (分摊) areas.
	AreaAddedUp Code = "area_added_up"
	// AreaRounded warns that a floor area had more than two decimals and was rounded. It is reported once for each file.
	AreaRounded Code = "area_rounded"
	// AreaFromCharges warns that the imported floor area is the billing area (计费面积), which may differ from the registered
	// floor area.
	AreaFromCharges Code = "area_from_charges"
	OwnerUncertain  Code = "owner_uncertain" // the column is headed 户名 or 客户名称, who may not be the owner
	OwnersUnnamed   Code = "owners_unnamed"  // not all owners are named, as in 李四等3人
	// OwnerNameAside warns that a note beside an owner's name, as in 张三（李四代）, was moved to the home's remark (备注).
	OwnerNameAside Code = "owner_name_aside"
	// OwnersTogether warns that an owner's name may be several names written without a separator, as in 赵甲钱乙孙丙.
	OwnersTogether Code = "owners_together"
	RoomsTogether  Code = "rooms_together" // one cell names several rooms, as in 101、102
	// CoOwnerAssumed warns that a row has a floor area but no room number. The import took the row to name a co-owner of
	// the home in the row above.
	CoOwnerAssumed Code = "co_owner_assumed"
	EstateInferred Code = "estate_reckoned" // the estate was inferred, as from the name of the sheet or file
	LineUnknown    Code = "line_unknown"
	// OthersLeftOut warns that some people in the owners' list were not imported as owners, because a column such as 身份
	// or 与业主关系 calls them tenants, relatives or the like.
	OthersLeftOut Code = "others_left_out"
	// FormerLeftOut warns that the people in rows marked 历史 (former) or 已注销 (cancelled) were not imported as owners. It is
	// reported once for each sheet.
	FormerLeftOut Code = "former_left_out"
	NameStruck    Code = "name_struck"
	// UseUnclear means that a text such as the worksheet's name, its title or the file's name mentions parking spaces
	// or cellars, but no column says what each property is used for.
	UseUnclear        Code = "use_unclear"
	ShareUnreadable   Code = "share_unreadable"
	NumberOfAccessory Code = "number_of_accessory" // a stored cellar or parking space has the home's number
	// OccupancyUnclear warns that the import does not understand a cell that says how a home is occupied. Each distinct
	// wording is reported once for a sheet.
	OccupancyUnclear Code = "occupancy_unclear"
	OccupancyDiffers Code = "occupancy_differs"
	// OccupancyOpen warns that a cell gives only a denial, such as 否 (no) or 未出租 (not let). That does not show whether
	// the home is owner-occupied, let or vacant. It is reported once for each sheet.
	OccupancyOpen Code = "occupancy_open"
	// OccupancyApart means that the homes' occupancy (居住情况) was not imported, because it is on a separate worksheet that
	// lists no owners or floor areas.
	OccupancyApart Code = "occupancy_apart"
	AddressUnclear Code = "address_unclear"
	RemarkDeath    Code = "remark_death" // the remark or a note next to a name mentions a death, such as 已故
	RemarkSale     Code = "remark_sale"  // the remark or a note next to a name mentions a sale, such as 已卖
	// RemarkTenant warns that the person named in a row may be a tenant. The row's remark mentions a tenant (租户已搬走), and
	// the heading of the name column does not say that it lists owners.
	RemarkTenant      Code = "remark_tenant"
	NameCharacterLost Code = "name_character_lost" // a name contains a question mark for a lost character, as in 吴试?
)

var messages = map[Code]string{
	RoomMissing:            "房号没有填写，本行没有计入",
	DuplicateProperty:      "与前面的一行是同一户，本行没有计入",
	AreaMissing:            "面积没有填写",
	RoomColumnMissing:      "没有房号一列，各行都没有计入：请加上这一列",
	AreaColumnMissing:      "没有面积一列：可以先存入、征询意愿，业主表决前再补",
	OwnerColumnMissing:     "没有产权人一列：可以先存入，以后再导入补上",
	AreaInvalid:            "面积不是有效的数字",
	AreaNotPositive:        "面积应当大于零",
	OwnerMissing:           "产权人没有填写",
	IDNumberInvalid:        "证件号码有误：位数、出生日期或者校验码不符",
	OwnerIDMismatch:        "产权人与证件号码的个数不一致",
	CellIsDate:             "单元格里是日期，不是原来填写的内容：请把单元格设为文本格式，再重新填写（如房号、楼层）",
	NumberCut:              "号码被表格软件当成数字，末尾几位已经丢失：请把单元格设为文本格式，再重新填写完整号码",
	AreaDiffers:            "同一户的几行面积不一致，请核对",
	EstateUnknown:          "名册没有写明是哪个小区，没有导入：请先选择小区再上传，或者在表格中加一列“小区名称”",
	PhoneInvalid:           "联系电话不是有效的手机或者固定电话号码",
	BuiltYearOutOfScope:    "建成年份晚于改造范围，请核实",
	ColumnUnknown:          "不认识这一列的列名，这一列没有导入",
	OwnerFromHouseholdHead: "这一列是户主或住户，不一定是产权人，请核对",
	AreaKindMixed:          "面积的口径不一致（专有部分面积、建筑面积、套内面积），请核对",
	AreaAddedUp:            "没有建筑面积合计一列，已经按套内面积加分摊面积计算，请核对",
	AreaRounded:            "面积的小数超过两位，这一格和其他这样的格子已经四舍五入到两位小数，请核对",
	AreaFromCharges:        "这一列是收费用的面积，不一定与登记的面积相同，请核对",
	OwnerUncertain:         "这一列是户名或客户，不一定是产权人，请核对",
	OwnersUnnamed:          "产权人没有写全（等几人、夫妇），请补充其他共有人的姓名",
	OwnerNameAside:         "姓名旁边的说明没有当作产权人，已经写入备注，请核对",
	OwnersTogether:         "姓名很长，可能是几个人的姓名写在一起，请核对，并用顿号分开",
	RoomsTogether:          "房号一栏写了几户，已经按一户计入；如果是几户，请每户写一行，并填写各自的面积",
	CoOwnerAssumed:         "下面有一行没有填写房号，按本户的共有人计入，请核对",
	EstateInferred:         "小区是按工作表或文件的名称判断的，请核对",
	LineUnknown:            "没有看懂这一行，没有计入：如果是小区、楼栋或单元的名称，请在每行单独填写",
	OthersLeftOut:          "这一列写明是租客、家属等的人没有当作产权人，请核对",
	AreaUnchosen:           "表中既有建筑面积又有专有建筑面积，请选择按哪一列计算表决面积",
	AreaUnitUnknown:        "面积的单位无法识别或换算，请改为平方米",
	RowOverflows:           "这一行的列数比表头多，内容可能已经错位（数字或文字中有逗号），面积和产权人没有导入；请核对后另存为 Excel 格式",
	OwnerStateUnknown:      "看不出这一行是现在的产权人还是原产权人，没有当作产权人；请填写“现势”或“历史”",
	NamePartlyStruck:       "姓名的一部分划了删除线，本行没有当作产权人；请删去原产权人，只保留现在的产权人",
	FormerLeftOut:          "写明是历史或已注销的行没有当作产权人，请核对",
	NameStruck:             "姓名划了删除线，没有当作产权人，请核对",
	UseUnclear:             "名称中提到车位或储藏室，但没有“用途”一列，已按住宅计入表决；如有车位、储藏室，请加一列“用途”",
	ShareUnreadable:        "份额无法识别、与产权人对不上或者合计超过全部，没有录入份额，请核对",
	NumberOfAccessory:      "名册中已有同一房号的车位或储藏室，会被本行覆盖；如果本行是住宅，请填写用途，并把车位或储藏室写在同一份名册中",
	OccupancyUnclear:       "看不出是自住、出租还是空置，这一格和同样写法的格子没有录入；房屋照常导入",
	OccupancyDiffers:       "同一户的居住情况前后不一致，没有录入；房屋照常导入",
	OccupancyOpen:          "只填“否”的行看不出是自住、出租还是空置，居住情况保持原样；请直接填写自住、出租或空置",
	OccupancyApart:         "这张工作表的居住情况没有录入，请把这一列放到有产权人的工作表中",
	RemarkDeath:            "产权人可能已故：房屋照常导入；尚未登记的，请核实后到房屋页面登记去世",
	RemarkSale:             "房屋可能已卖或已过户：照常导入；名册上仍是原产权人的，请核实后到房屋页面登记过户",
	RemarkTenant:           "备注提到租住，这一行的人已按产权人导入；如果是租户，请在姓名后写上“（租户）”再导入",
	NameCharacterLost:      "姓名里有问号，可能是导出时丢了生僻字；名册里已有这个人的，保留原来的姓名，否则请照证件补全",
	AddressUnclear:         "不像一个能收到信的完整地址，没有录入；房屋照常导入",
}

// LeavesOut reports whether a row with this error is excluded from the import altogether, because it names no home or
// repeats one. A row with another error can be stored as incomplete, if its room is readable.
func (c Code) LeavesOut() bool { return c == RoomMissing || c == DuplicateProperty }

var warnings = []Code{
	PhoneInvalid, BuiltYearOutOfScope, ColumnUnknown, OwnerFromHouseholdHead, AreaKindMixed, AreaAddedUp,
	AreaRounded, AreaFromCharges,
	OwnerUncertain, OwnersUnnamed, OwnerNameAside, CoOwnerAssumed, EstateInferred, LineUnknown,
	OthersLeftOut, OwnersTogether, RoomsTogether, FormerLeftOut, NameStruck, UseUnclear, ShareUnreadable,
	NumberOfAccessory, OccupancyUnclear, OccupancyDiffers, OccupancyOpen, OccupancyApart, AddressUnclear,
	RemarkDeath, RemarkSale, RemarkTenant, NameCharacterLost,
}

// isError reports whether the code is an error and not a warning.
func (c Code) isError() bool { return !slices.Contains(warnings, c) }

// Message returns the Chinese message for the code. It never contains the content of a cell.
func (c Code) Message() string { return messages[c] }

// Messages returns the Chinese message of every error and warning code.
func Messages() map[Code]string { return maps.Clone(messages) }

// A Finding is one error or warning with its position in the workbook. Row is the spreadsheet's row number, from 1.
// Column holds the column's letters. It is empty if the column is missing or the finding concerns no single column.
type Finding struct {
	Sheet   string
	Row     int
	Column  string
	Code    Code
	Message string

	Heading  string // the column's heading as written in the list
	Value    string // the content of the faulty cell, masked if it is personal data
	Estate   string
	Label    string // the building, stairwell and room of the home concerned
	Probably string // for an unknown column: its likely meaning, as a name accepted by Options.Columns
}
