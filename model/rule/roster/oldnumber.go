package roster

const oldNumberLength = 15

// ExpandOldNumber converts a first-generation 15-digit resident ID number to 18 characters, by inserting 19 before the
// year and adding the check character. It returns any other number unchanged, with false. That includes a number with
// an impossible birthday, and an organisation's, because old business licences have 15 digits too.
func ExpandOldNumber(kind DocumentKind, number, name string) (_ string, wasOld bool) {
	if len(number) != oldNumberLength || !allDigits(number) {
		return number, false
	}
	isCard := kind == IDCard || kind == "" && NameKind(name) == Person
	isMainland := number[0] >= '1' && number[0] <= '6'
	digits := number[:6] + "19" + number[6:]
	expanded := digits + string(residentCheck(digits))
	if !isCard || !isMainland || !IsValidResidentID(expanded, "1999-12-31") {
		return number, false
	}
	return expanded, true
}

// OldNumberTail returns the last six digits of the original 15-digit ID number, given its 18-character form.
func OldNumberTail(expanded string) string {
	if len(expanded) != numberLength {
		return ""
	}
	return expanded[11:17]
}
