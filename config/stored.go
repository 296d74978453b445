package config

import (
	"path/filepath"
	"strings"

	"gongdi/service/support/settings"
)

// storable returns pointers to the settings that can be set in the console, by name. The backup folder is not among
// them, because the backup service reads it itself.
func (s *Settings) storable() map[string]*string {
	return map[string]*string{
		"GONGDI_COUNTY": &s.County, "GONGDI_AREA": &s.Area, "GONGDI_OFFICE_CONTACT": &s.OfficeContact,
		"GONGDI_PUBLIC_URL": &s.PublicURL, "GONGDI_WECHAT_APPID": &s.Wechat.AppID,
		"GONGDI_WECHAT_SECRET": &s.Wechat.Secret, "GONGDI_WECHAT_TOKEN": &s.Wechat.Token,
		"GONGDI_WECHAT_AES_KEY": &s.Wechat.AESKey,
		"GONGDI_WEB_APPID":      &s.Web.AppID, "GONGDI_WEB_SECRET": &s.Web.Secret,
		"GONGDI_WEB_VERIFY_FILE": &s.Web.VerifyFile, "GONGDI_SPONSOR": &s.Site.Sponsor,
		"GONGDI_DATA_HANDLER": &s.Site.DataHandler, "GONGDI_ICP_FILING": &s.Site.ICPFiling,
		"GONGDI_POLICE_FILING": &s.Site.PoliceFiling, "GONGDI_APP_FILING": &s.Site.AppFiling,
	}
}

// Value returns the value of a setting that can be set in the console. It returns "" for the backup folder, which the
// backup service reads itself, and for any other name.
func (s Settings) Value(name string) string {
	if value := s.storable()[name]; value != nil {
		return *value
	}
	return ""
}

// IsFixed reports whether the environment or the settings file sets the named setting, which the console then cannot
// change. If GONGDI_WECHAT_APPID is set there, all GONGDI_WECHAT_ settings count as fixed; GONGDI_WEB_APPID does the
// same for GONGDI_WEB_. If s was built in code rather than read from those sources, every setting counts as fixed.
func (s Settings) IsFixed(name string) bool {
	if s.given == nil || strings.HasPrefix(name, "GONGDI_WECHAT_") && s.given["GONGDI_WECHAT_APPID"] != "" {
		return true
	}
	return s.given[name] != "" || strings.HasPrefix(name, "GONGDI_WEB_") && s.given["GONGDI_WEB_APPID"] != ""
}

// WithStored returns the settings merged with the values stored from the console. Values from the environment or the
// settings file take precedence over those. After a restore, it may also raise the retention periods; see
// keepLongerRetention.
func (s Settings) WithStored(stored map[string]string) Settings {
	for name, value := range s.storable() {
		if stored[name] != "" && !s.IsFixed(name) {
			*value = stored[name]
		}
	}
	released, known := stored[settings.ReleasedAppID]
	s.Wechat.unreleased = known && released != s.Wechat.AppID
	s.Wechat.chosenTemplate = ""
	if !s.TemplatesFixed() && stored[settings.MessageTemplateAppID] == s.Wechat.AppID {
		s.Wechat.chosenTemplate = stored[settings.MessageTemplate]
	}
	s.restored = settings.FindRestored(stored)
	s.isRehearsal = stored[settings.Rehearsal] != ""
	s.keepLongerRetention()
	return s
}

// IsRehearsal reports whether this server was restored as a rehearsal (演练) and has not been made the real one.
func (s Settings) IsRehearsal() bool { return s.isRehearsal }

// MiniProgramReleased reports whether there is a mini-program that residents can open.
func (s Settings) MiniProgramReleased() bool { return s.Wechat.AppID != "" && !s.Wechat.unreleased }

// TemplatesFixed reports whether GONGDI_WECHAT_TEMPLATES is set, in which case the console cannot choose the WeChat
// message template. It differs from IsFixed, which also treats the templates as fixed when just the AppID is set.
func (s Settings) TemplatesFixed() bool { return s.Wechat.Templates != "" }

// ChosenTemplate returns the WeChat message template (订阅消息) that was chosen in the console. It is empty if
// GONGDI_WECHAT_TEMPLATES is set, or if the template was chosen for another AppID.
func (s Settings) ChosenTemplate() string { return s.Wechat.chosenTemplate }

// BackupFolder returns GONGDI_BACKUP_DIR, or by default "backups" beside a SQLite database or else beside the data key.
// A folder chosen in the console overrides that default, but not GONGDI_BACKUP_DIR; the backup service applies it.
// Settings built in code, such as the demo's, have no default: BackupFolder returns "", and no automatic backups are
// made.
func (s Settings) BackupFolder() string {
	folder := s.BackupDir
	if folder == "" {
		if s.given == nil {
			return ""
		}
		folder = filepath.Join(s.dataFolder(), "backups")
	}
	if whole, err := filepath.Abs(folder); err == nil {
		return whole
	}
	return folder
}

// dataFolder returns the folder of the SQLite database, or else the folder of the data key.
func (s Settings) dataFolder() string {
	if database, isFile := strings.CutPrefix(s.Database, "sqlite:"); isFile {
		return filepath.Dir(database)
	}
	return filepath.Dir(s.DataKeyFile)
}

// HasRelativePath reports whether the SQLite database, the uploads folder or the data key file has a relative path.
func (s Settings) HasRelativePath() bool {
	uploads, isFolder := strings.CutPrefix(s.Files, "file:")
	return !filepath.IsAbs(s.dataFolder()) || !filepath.IsAbs(s.DataKeyFile) || isFolder && !filepath.IsAbs(uploads)
}
