package system

import (
	"context"
	"fmt"

	"gongdi/model"
)

// The checks in this file, with those of the staff networks and the access log, cover the settings that a 等保 (security
// protection level) review examines.

func (s *Service) checkSecondFactor(ctx context.Context) (Check, error) {
	counts, err := s.Identity.CountAccounts(ctx)
	if err != nil {
		return Check{}, err
	}
	enrolled := fmt.Sprintf("%d 个在用账号中，%d 个已启用", counts.Active, counts.WithTOTP)
	if !s.Identity.RequireTOTP {
		return Check{Level: model.CheckUnset, Summary: "未强制启用；" + enrolled,
			Detail: askInstaller + " GONGDI_STAFF_TOTP=required"}, nil
	}
	return Check{Level: model.CheckOK, Summary: "每个账号启用后才能使用", Detail: enrolled}, nil
}

func (s *Service) checkSecondAdmin(ctx context.Context) (Check, error) {
	counts, err := s.Identity.CountAccounts(ctx)
	if err != nil {
		return Check{}, err
	}
	waiting, err := s.Identity.CountUnconfirmed(ctx)
	if err != nil {
		return Check{}, err
	}
	admins := fmt.Sprintf("现有 %d 名管理员", counts.Admins)
	switch {
	case !s.Identity.SecondAdmin:
		return Check{Level: model.CheckUnset, Summary: "一名管理员即可开通账号、重置密码；" + admins,
			Detail: "配备两名管理员后，" + askInstaller + " GONGDI_STAFF_SECOND_ADMIN=true"}, nil
	case counts.Admins < 2:
		return Check{Level: model.CheckWarning, Summary: admins + "，新开通的账号无人确认",
			Detail: "请安装人员在服务器上用命令再建一名管理员"}, nil
	case waiting > 0:
		return Check{Level: model.CheckWarning, Summary: fmt.Sprintf("%d 个账号待另一名管理员确认", waiting),
			Detail: "请没有经手的管理员在“账号”中确认，此前不能登录"}, nil
	}
	return Check{Level: model.CheckOK, Summary: "能查看个人信息的账号，开通和重置须经另一名管理员确认", Detail: admins}, nil
}

func (s *Service) checkPasswordAge(context.Context) (Check, error) {
	if s.Identity.PasswordDays == 0 {
		return Check{Level: model.CheckUnset, Summary: "密码长期有效",
			Detail: askInstaller + " GONGDI_STAFF_PASSWORD_DAYS=90"}, nil
	}
	return Check{Level: model.CheckOK, Summary: fmt.Sprintf("每 %d 天须更换", s.Identity.PasswordDays),
		Detail: "不能与最近五次的密码相同"}, nil
}
