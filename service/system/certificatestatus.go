package system

import (
	"errors"
	"time"

	"gongdi/internal/acme"
	"gongdi/model"
	"gongdi/model/quantity"
)

// Errors that Host.Certificate returns when the TLS certificate is for another domain. Each raises a system alarm with
// its own text.
var (
	ErrOtherDomain      = errors.New("GONGDI_TLS_CERT is for another domain")
	ErrOtherDomainInUse = errors.New("the certificate in use does not cover GONGDI_PUBLIC_URL")
)

func explainCertificateFiles(problem error) string {
	switch {
	case errors.Is(problem, ErrOtherDomainInUse):
		return "正在使用的 HTTPS 证书不含居民访问地址的域名，浏览器和微信会拒绝连接，请立即更换"
	case errors.Is(problem, ErrOtherDomain):
		return "新的证书属于其他域名，仍在使用原证书，请在重启服务前更正"
	}
	return "新的证书文件无法使用，仍在使用原证书，请在重启服务前更正，原因见服务器日志"
}

// checkACME returns the status of an automatically renewed certificate. It does not warn of an approaching expiry while
// renewals work, because a short-lived certificate always expires soon.
func (s *Service) checkACME(end time.Time, failure error) Check {
	c := Check{Level: model.CheckOK, Summary: "有效期至 " + quantity.InstantWords(end), Detail: "自动申请和续期（ACME）"}
	state := "现有证书" + c.Summary
	if end.IsZero() {
		c.Level = model.CheckUnset
		c.Summary = "正在申请证书"
		state = "目前没有证书，居民无法访问"
	} else if s.Now().After(end) {
		c.addAlarm(CertificateExpiry, "HTTPS 证书已于 "+quantity.InstantWords(end)+" 到期，居民无法访问")
	}
	if failure != nil {
		c.addAlarm(CertificateRenewal,
			"HTTPS 证书自动申请失败："+explainACME(failure)+"。"+state+"。系统会自动重试，详情见服务器日志")
	}
	return c
}

func explainACME(failure error) string {
	switch {
	case errors.Is(failure, acme.ErrValidation):
		return "证书机构无法验证域名，请确认域名解析到本机，且 443 端口可从互联网直接访问"
	case errors.Is(failure, acme.ErrRefused):
		return "证书机构拒绝了申请"
	case errors.Is(failure, acme.ErrStorage):
		return "证书目录无法读写，请检查磁盘空间和权限"
	}
	return "未能与证书机构完成通信，请核对其地址，并确认服务器可访问外网"
}
