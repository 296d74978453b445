package cmd

import (
	"gongdi/config"
	"gongdi/internal/sms"
)

// newSMSClient chooses where SMS go. Only production reaches the provider, so that no demo, test or trial
// with a real owners' list does.
func newSMSClient(settings config.Settings) (sms.Client, error) {
	switch {
	case settings.SMSBaseURL != "":
		return sms.NewLocal(settings.SMSBaseURL)
	case settings.Env == config.Production:
		return sms.NewTencent(), nil
	}
	return sms.Client{}, nil
}
