package cmd

import (
	"gongdi/config"
	"gongdi/internal/sms"
)

// newSMSClient returns the SMS client for the settings. Only production uses the real provider, so that no demo, test
// or trial with a real owners' list sends real messages.
func newSMSClient(settings config.Settings) (sms.Client, error) {
	switch {
	case settings.SMSBaseURL != "":
		return sms.NewLocal(settings.SMSBaseURL)
	case settings.Env == config.Production:
		return sms.NewTencent(), nil
	}
	return sms.Client{}, nil
}
