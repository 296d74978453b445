package reach_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/registry"
	"gongdi/service/voting/reach"
	. "gongdi/service/voting/votingtest"
)

func TestTheCallListFollowsTheRegistry(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		d := openDesk(o, Flats(5)...)
		homes := d.Estate.Properties
		// The homes have: a further number, an heir, a buyer, a deceased owner, an invalid number.
		o.Exec("UPDATE properties SET occupancy = 'let', spare_phones = ? WHERE id = ?",
			o.Vault.Encrypt("property.spare_phones", phonePrefix+"7"), homes["1-1-1"])
		o.Insert([]model.SmsRefusal{{PhoneIndex: o.Vault.Index(registry.OwnerPhoneField, phonePrefix+"7"), At: o.Now()}})
		d.Estate.Sell("1-1-2", "heir")
		o.Exec("UPDATE former_owners SET heir_ids = (SELECT id FROM owners WHERE property_id = ?)", homes["1-1-2"])
		givePhone(o, "heir", "8")
		d.Estate.Sell("1-1-3", "buyer")
		givePhone(o, "buyer", "9")
		o.Exec(`INSERT INTO deaths (owner_id, ending_id, died_on)
SELECT id, id, '2026-01-01' FROM owners WHERE property_id = ?`, homes["1-1-4"])
		givePhone(o, "owner of 1-1-5", "555")

		list := d.wantNext("1")
		if list.Counts != (reach.CallCounts{Due: 2, NoNumber: 3, MissingHeads: 4, MissingArea: 26667}) {
			t.Errorf("%+v", list.Counts)
		}
		home := reach.HomeRow{PropertyID: homes["1-1-1"], Label: "1栋1单元1", Occupancy: "let"}
		if c := list.Call; c.Name != "测试1" || c.Homes[0] != home || !c.Bound || c.NoSMS {
			t.Errorf("%+v", c)
		}
		d.ring("1", model.CallWrongNumber)
		o.Exec("DELETE FROM bindings WHERE property_id = ?", homes["1-1-1"])
		if c := d.wantNext("7").Call; c.Bound || !c.NoSMS {
			t.Errorf("%+v", c)
		}
		d.ring("7", model.CallWrongNumber)
		d.ring("8", model.CallReminded)
		d.wantNext("")

		draft, err := o.Reach.ReadCallList(o.Ctx, Clerk, o.Draft(d.Estate))
		if err != nil || draft.Counts.Due != 2 || draft.Counts.NoNumber != 3 {
			t.Errorf("a draft's roll has the heir and the buyer: %+v, %v", draft, err)
		}
	})
}

// describeForCalls prints what the call list uses of a voter.
func describeForCalls(v reach.Voter) string {
	text := fmt.Sprintln(v.ID, v.Area, v.Choice, v.Unconfirmed)
	for _, h := range v.Homes {
		text += fmt.Sprintln("home", h.PropertyID, h.Label)
	}
	var owners []string
	for _, c := range v.Contacts {
		owners = append(owners, c.OwnerID)
		if c.Phone != "" && !c.WrongNumber {
			text += fmt.Sprintln("number", c.PropertyID, c.OwnerID, c.Phone)
		}
	}
	return text + fmt.Sprint("owners", slices.Compact(owners))
}

func TestTheFastRollAgreesWithTheGeneralOne(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		random := rand.New(rand.NewPCG(1, 2))
		homes := Flats(40)
		for i := range homes {
			homes[i].Area = quantity.Area(5000 + random.IntN(5000))
			homes[i].Owners = [][]string{nil, {"?unnumbered"}, {fmt.Sprint("landlord", i%3)},
				{fmt.Sprint("wife", i), fmt.Sprint("husband", i)}, Nobody}[i%5]
		}
		b := o.Open(o.Build(homes...), Twice)
		db := o.Store.Read(o.Ctx)
		compare := func(after string) {
			want, err := reach.Read(db, o.Vault, b.Motion, o.Now())
			o.Must(err)
			got, err := reach.ReadCallRoll(o.Reach, db, b.Motion)
			if err != nil || len(got) != len(want) || len(got) == 0 {
				t.Fatalf("after %s: %d voters, want %d: %v", after, len(got), len(want), err)
			}
			for i := range want {
				if describeForCalls(got[i]) != describeForCalls(want[i]) {
					t.Fatalf("after %s:\n%s\nwant\n%s", after, describeForCalls(got[i]), describeForCalls(want[i]))
				}
			}
		}
		b.Cast("1-1-1", vote.Agree)
		b.Enter("1-1-2", vote.Oppose)
		b.Same("1-1-6", "landlord0")
		b.Correct("1-1-6")
		compare("two ballots and a correction")
		for round := range 10 {
			for _, h := range homes {
				changeContacts(b, h.At, random)
			}
			compare(fmt.Sprint("round ", round))
		}
	})
}

// changeContacts changes a home's owners and numbers at random.
func changeContacts(b *Meeting, at string, random *rand.Rand) {
	phones := []string{phonePrefix + "1", phonePrefix + "2", "199 0000 0001", "0857-7200000", "555", ""}
	pickPhone := func() string { return phones[random.IntN(len(phones))] }
	home := b.Estate.Properties[at]
	const ofOwner = " WHERE property_id = ? AND position = ?"
	position := 1 + random.IntN(2)
	switch random.IntN(12) {
	case 0:
		b.Estate.Sell(at, "buyer of "+at)
	case 1:
		b.Estate.Sell(at, "heir of "+at)
		b.Exec("UPDATE former_owners SET heir_ids = (SELECT id FROM owners WHERE property_id = ?) WHERE property_id = ?",
			home, home)
	case 2:
		b.Exec("REPLACE INTO deaths (owner_id, ending_id, died_on) SELECT id, id, '2026-01-01' FROM owners"+ofOwner,
			home, position)
	case 3: // one share changes hands
		b.Exec("UPDATE owners SET id = ?"+ofOwner, store.NewID(), home, position)
	case 4, 5:
		spare := b.Vault.Encrypt("property.spare_phones", pickPhone()+" "+pickPhone())
		b.Exec("UPDATE properties SET spare_phones = ? WHERE id = ?", spare, home)
	default:
		b.Exec("REPLACE INTO wrong_numbers (owner_id, phone_index, at) SELECT id, ?, ? FROM owners"+ofOwner,
			b.Vault.Index(registry.OwnerPhoneField, pickPhone()), b.Now(), home, position)
	}
	b.Exec("UPDATE owners SET phone = ?"+ofOwner, b.Vault.Encrypt(registry.OwnerPhoneField, pickPhone()), home, position)
}
