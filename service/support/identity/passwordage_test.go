package identity_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"gongdi/model"
	"gongdi/service/support/identity"
)

func TestAnExpiredPasswordMustBeChangedAtTheNextLogIn(t *testing.T) {
	each(t, func(t *testing.T, b *bench) {
		b.PasswordDays = 90
		id := b.account("clerk", model.RoleStreet).ID
		b.pass(90*24*time.Hour - time.Minute)
		working, _ := b.staff("clerk")
		b.pass(2 * time.Minute)
		if caller, err := b.CallerOf(t.Context(), working.Token); err != nil || caller.MustChange {
			t.Errorf("a running session was interrupted: %+v, %v", caller, err)
		}
		next, caller := b.staff("clerk")
		account, err := b.Account(t.Context(), id)
		b.must(err)
		if !caller.MustChange || !account.MustChange || !account.PasswordExpired {
			t.Errorf("after 90 days: %+v, %+v", caller, account)
		}
		b.must(b.ChangePassword(t.Context(), caller, password, "Battery-staple-8"))
		if caller, err := b.CallerOf(t.Context(), next.Token); err != nil || caller.MustChange {
			t.Errorf("after the change: %+v, %v", caller, err)
		}
	})
}

func TestTheLastFivePasswordsAreRefusedOnlyWherePasswordsExpire(t *testing.T) {
	each(t, func(t *testing.T, b *bench) {
		b.account("clerk", model.RoleStreet)
		b.pass(1000 * 24 * time.Hour)
		_, caller := b.staff("clerk")
		if caller.MustChange {
			t.Error("a password expired without the setting")
		}
		present := password
		change := func(n int) error {
			next := fmt.Sprintf("Battery-staple-%d", n)
			err := b.ChangePassword(t.Context(), caller, present, next)
			if err == nil {
				present = next
			}
			return err
		}
		for _, n := range []int{1, 2, 1, 2, 3, 4, 5, 6} {
			b.must(change(n))
		}
		b.PasswordDays = 90
		for n := 2; n <= 5; n++ {
			if err := change(n); !errors.Is(err, identity.ErrPasswordReused) {
				t.Errorf("password %d: %v", n, err)
			}
		}
		b.must(change(1))
	})
}
