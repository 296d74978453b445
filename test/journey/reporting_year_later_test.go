package journey

import "gongdi/model"

// wantLaterEntries goes on with the year after its other figures are checked. 7号院 turns out to have been finished in
// 2025, and 西社区 merges two reports and answers them.
func (y *ordinaryYear) wantLaterEntries() {
	west := y.Staff(model.RoleCommunity, y.column("SELECT area_code FROM estates WHERE name = '7号院'")[0])
	y.enterFinished(west, "7号院", "2025-11-20", "2025-12-01").Want(200)
	y.wantTable("reports/monthly.xlsx", "小区与户数",
		"东社区|5|5|30|2,250.00|5|30|100.00%",
		"西社区|5|5|34|2,520.00|1|6|17.64%",   // 6/34
		"合计|10|10|64|4,770.00|6|36|56.25%") // 36/64
	y.wantPaper("reports/monthly.pdf", "56.25%")

	report := fields{"text": "下水道堵了", "estate_id": y.estates["7号院"]}
	host := y.Post(west, staffAPI+"complaints", report).Want(201).Text("id")
	second := y.Post(west, staffAPI+"complaints", report).Want(201).Text("id")
	y.Post(west, cases+second+"/merge", word("into", host)).Want(200)
	y.Post(west, cases+host+"/answer", word("direct", true)).Want(200)
	y.wantRows("西社区 in the bulletin", y.readShown("reports/departments.xlsx", "诉求办理")[2:3],
		"西社区|2|2|0|0|0|0|0|0|0|—|100.00%")
	// Of 15 + 10. The late case of 住建 in 7号院 is not the community's, but its call-back is.
	y.wantRows("西社区 in August", y.listAssessed("2027-08")[:1],
		"西社区|1|16.11|64.44|cases_in_time 2/2 15|cases_called_back 1/9 1.11")
}
