package roster

const oldNumberLength = 15

// ExpandOldNumber returns the 18 characters of a first-generation resident number of 15 digits: 19 goes before the
// year, and the check character is added. It returns any other clean number unchanged, with false. That includes
// one with an impossible birthday, and an organisation's, because old business licences have 15 digits too.
func ExpandOldNumber(kind DocumentKind, number, name string) (_ string, wasOld bool) {
	if len(number) != oldNumberLength || !allDigits(number) {
		return number, false
	}
	isCard := kind == IDCard || kind == "" && NameKind(name) == Person
	isMainland := number[0] >= '1' && number[0] <= '6'
	digits := number[:6] + "19" + number[6:]
	expanded := digits + string(residentCheck(digits))
	if !isCard || !isMainland || !SoundResident(expanded, "1999-12-31") {
		return number, false
	}
	return expanded, true
}

// OldNumberTail returns the last six of the 15 digits from which a number was expanded.
func OldNumberTail(expanded string) string {
	if len(expanded) != numberLength {
		return ""
	}
	return expanded[11:17]
}
