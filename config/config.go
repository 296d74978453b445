// Package config holds the settings: their names, defaults, checks, and how
// they are shown without their secrets.
package config

import (
	"errors"
	"fmt"
	"maps"
	"net"
	"net/netip"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/caarlos0/env/v11"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"gongdi/service/support/settings"
)

// Settings holds the server's configuration. It is read from environment variables, or from a settings file that uses
// the same variable names. WithStored adds the values that were set in the console.
type Settings struct {
	Env           Environment `env:"GONGDI_ENV" envDefault:"development"`
	Listen        string      `env:"GONGDI_LISTEN" envDefault:"127.0.0.1:8080"`
	MetricsListen string      `env:"GONGDI_METRICS_LISTEN"`
	// MetricsUnpublished declares that MetricsListen cannot be reached from outside, as in a container that does not
	// publish the port.
	MetricsUnpublished bool   `env:"GONGDI_METRICS_UNPUBLISHED"`
	Database           string `env:"GONGDI_DATABASE" envDefault:"sqlite:data/gongdi.db" secret:"true"`
	Area               string `env:"GONGDI_AREA" envDefault:"520523001 鼓场街道"`
	County             string `env:"GONGDI_COUNTY" envDefault:"520523 金沙县"`
	Redis              string `env:"GONGDI_REDIS" secret:"true"`
	Files              string `env:"GONGDI_FILES" envDefault:"file:data/files"`
	FilesAccessKey     string `env:"GONGDI_FILES_ACCESS_KEY" secret:"true"` // the S3 access key, if Files is a bucket
	FilesSecretKey     string `env:"GONGDI_FILES_SECRET_KEY" secret:"true"`
	DataKeyFile        string `env:"GONGDI_DATA_KEY_FILE" envDefault:"data/data.key"`
	// DataKeyCreate lets the server create a missing data encryption key if the database is empty, even in production.
	DataKeyCreate bool   `env:"GONGDI_DATA_KEY_CREATE"`
	BackupDir     string `env:"GONGDI_BACKUP_DIR"`
	// BackupAutostart lets the server generate a backup passphrase if no administrator has set one.
	BackupAutostart bool `env:"GONGDI_BACKUP_AUTOSTART" envDefault:"true"`
	// PublicURL is the server's address on the internet. It is used, for example, in plain QR codes, for pictures sent
	// to moderation, and for WeChat's pushes.
	PublicURL      string   `env:"GONGDI_PUBLIC_URL"`
	RateLimit      int      `env:"GONGDI_RATE_LIMIT" envDefault:"50"`
	TrustedProxies []string `env:"GONGDI_TRUSTED_PROXIES"`
	LogLevel       string   `env:"GONGDI_LOG_LEVEL" envDefault:"info"`

	// TLSCert and TLSKey name two PEM files. If they are set, the server serves HTTPS on Listen.
	TLSCert string `env:"GONGDI_TLS_CERT"`
	TLSKey  string `env:"GONGDI_TLS_KEY"`
	// TLSACME is the URL of an ACME directory that issues the certificate for PublicURL's domain. It replaces TLSCert and
	// TLSKey.
	TLSACME string `env:"GONGDI_TLS_ACME"`

	// BackupCopy is the address of the folder or bucket that holds a second copy of the backups. It is written like the
	// address in Files. See BackupCopyKeys for its credentials.
	BackupCopy          string `env:"GONGDI_BACKUP_COPY"`
	BackupCopyAccessKey string `env:"GONGDI_BACKUP_COPY_ACCESS_KEY" secret:"true"`
	BackupCopySecretKey string `env:"GONGDI_BACKUP_COPY_SECRET_KEY" secret:"true"`

	// AlarmWebhook is the URL of the group chat robot (群机器人) to which alarms are sent. The URL contains the robot's secret
	// key.
	AlarmWebhook string `env:"GONGDI_ALARM_WEBHOOK" secret:"true"`
	AlarmSecret  string `env:"GONGDI_ALARM_SECRET" secret:"true"` // DingTalk's signing secret (加签)
	// AlarmDaily is the time of day (HH:MM, Beijing time) at which the group chat robot for alarms posts a daily status
	// message.
	AlarmDaily string `env:"GONGDI_ALARM_DAILY"`

	// DatabaseConnections and DatabaseBatchConnections are the sizes of one process's connection pools to a MySQL server.
	// DatabaseCA is a PEM file with that server's certificate authority.
	DatabaseConnections      int    `env:"GONGDI_DATABASE_CONNECTIONS" envDefault:"32"`
	DatabaseBatchConnections int    `env:"GONGDI_DATABASE_BATCH_CONNECTIONS" envDefault:"8"`
	DatabaseCA               string `env:"GONGDI_DATABASE_CA"`

	SMSBaseURL string `env:"GONGDI_SMS_BASE_URL"` // URL of a stand-in for the SMS provider; not allowed in production
	SMSAnyHour bool   `env:"GONGDI_SMS_ANY_HOUR"` // send SMS to a stand-in at night too

	Wechat Wechat `envPrefix:"GONGDI_WECHAT_"`
	Web    Web    `envPrefix:"GONGDI_WEB_"`
	Site   Site   `envPrefix:"GONGDI_"`

	StaffNetworks []string `env:"GONGDI_STAFF_NETWORKS"`
	AccessLog     string   `env:"GONGDI_ACCESS_LOG"` // the folder for access logs; empty turns them off
	AccessLogDays int      `env:"GONGDI_ACCESS_LOG_DAYS" envDefault:"366"`

	StaffTOTP    TOTP          `env:"GONGDI_STAFF_TOTP" envDefault:"optional"`
	StaffSession time.Duration `env:"GONGDI_STAFF_SESSION" envDefault:"12h"`
	StaffIdle    time.Duration `env:"GONGDI_STAFF_IDLE" envDefault:"30m"`
	// StaffPasswordDays is the number of days after which a staff password must be changed. With 0, passwords do not
	// expire.
	StaffPasswordDays int `env:"GONGDI_STAFF_PASSWORD_DAYS" envDefault:"0"`
	// StaffSecondAdmin requires a second administrator to confirm a new or reset staff account that may reveal personal
	// data in full or manage accounts. An account that is created on the command line needs no confirmation.
	StaffSecondAdmin bool   `env:"GONGDI_STAFF_SECOND_ADMIN"`
	OfficeContact    string `env:"GONGDI_OFFICE_CONTACT"`

	NoticeDays   int `env:"GONGDI_VOTE_NOTICE_DAYS" envDefault:"15"`
	CountingDays int `env:"GONGDI_VOTE_COUNTING_DAYS" envDefault:"3"`
	// VersionsADay limits how many times a day a resident may cast or change one ballot; 0 means the default.
	VersionsADay int `env:"GONGDI_VOTE_VERSIONS_A_DAY" envDefault:"30"`
	BuiltUntil   int `env:"GONGDI_BUILT_UNTIL" envDefault:"2000"`
	// StrongCases is the threshold for the renewal criterion "residents complain strongly" (群众反映强烈). An estate meets it
	// with at least this many complaints and requests for help in the past year, not counting refused or merged ones. 0
	// means the default.
	StrongCases int `env:"GONGDI_STRONG_CASES" envDefault:"3"`

	RetentionDays int `env:"GONGDI_RETENTION_DAYS" envDefault:"1095"`
	// Principals is the maximum number of owners (委托人) for whom one agent may vote at a time. For proxy ballots that
	// staff enter from paper, exceeding it only causes a warning.
	Principals int `env:"GONGDI_AGENT_PRINCIPALS" envDefault:"3"`

	// NoticeReview lists the kinds of notice that a second person must review.
	NoticeReview []string `env:"GONGDI_NOTICE_REVIEW"`
	// ObjectionDays is the number of working days allowed for answering an objection (异议) to a notice.
	ObjectionDays int `env:"GONGDI_OBJECTION_DAYS" envDefault:"5"`

	// LiftObjectionsPass lets the installation of a lift (加装电梯) proceed although written objections to it are unresolved.
	LiftObjectionsPass bool `env:"GONGDI_LIFT_OBJECTIONS_PASS"`

	given    map[string]string // the raw values from the environment and the settings file
	exported map[string]string // the values that Export returns
	restored map[string]string // the settings that came with a restored backup

	isRehearsal bool
	repeated    []string // names that the file sets more than once
}

// Wechat holds the settings of the WeChat mini-program.
type Wechat struct {
	AppID   string `env:"APPID"`
	Secret  string `env:"SECRET" secret:"true"`
	Token   string `env:"TOKEN" secret:"true"`
	AESKey  string `env:"AES_KEY" secret:"true"`
	BaseURL string `env:"BASE_URL"`

	Templates string `env:"TEMPLATES"` // the templates of subscribe messages (订阅消息), as JSON
	// Quiet is the range of hours in which no message is pushed: "22-8" means from 22:00 until 08:00. "none" means no
	// quiet hours. Empty means 22-8, or no quiet hours if WeChat is simulated.
	Quiet string `env:"QUIET_HOURS"`

	unreleased     bool   // the mini-program is not released yet; see Settings.MiniProgramReleased
	chosenTemplate string // the message template chosen in the console; see Settings.ChosenTemplate
}

// Environment is the kind of deployment: development or production.
type Environment string

// The environments in which the server can run.
const (
	Development Environment = "development"
	Production  Environment = "production"
)

// TOTP is the setting for whether staff must log in with a second factor.
type TOTP string

// The values of the setting that says whether staff must log in with a one-time code (TOTP) as a second factor.
const (
	TOTPOptional TOTP = "optional"
	TOTPRequired TOTP = "required"
)

// ErrKeyMissing is returned by Read when the data key file is missing in production, unless DataKeyCreate is set.
var ErrKeyMissing = errors.New("GONGDI_DATA_KEY_FILE is missing: for a new database make it once with " +
	"gongdi create-key; for one in use put your copy back, or run gongdi restore: every backup holds the key")

// Read reads and validates the settings. The environment overrides the settings file, if one is named. The file has one
// NAME=VALUE per line, and lines that begin with # are comments.
func Read(file string) (Settings, error) {
	s, err := ReadWithoutKey(file)
	if _, missing := os.Stat(s.DataKeyFile); s.Env == Production && missing != nil && !s.DataKeyCreate {
		err = errors.Join(err, ErrKeyMissing)
	}
	return s, err
}

// ReadWithoutKey is like Read, but does not require the data key file. A restore uses it, because the backup contains
// the key.
func ReadWithoutKey(file string) (Settings, error) {
	s, unknown, err := parse(file)
	if err != nil {
		return s, err
	}
	return s, errors.Join(s.checkSettings(), unknown)
}

// Parse reads the settings without checking them, for commands that need only a few.
func Parse(file string) (Settings, error) {
	s, _, err := parse(file)
	return s, err
}

// parse reads the settings without validating them. Its second result is an error that names every unrecognised GONGDI_
// variable, because a misspelt name would leave a default in effect. That check is made only in production, and ignores
// GONGDI_TEST_*.
func parse(file string) (s Settings, unknown, err error) {
	values := env.ToMap(os.Environ())
	if file != "" {
		fromFile, repeated, err := readFile(file)
		if err != nil {
			return s, nil, err
		}
		s.repeated = repeated
		for name, value := range fromFile {
			if _, set := values[name]; !set {
				values[name] = value
			}
		}
	}
	if err := env.ParseWithOptions(&s, env.Options{Environment: values}); err != nil {
		return s, nil, fmt.Errorf("read the settings: %w", err)
	}
	s.given = values
	s.exported = s.exportValues()
	if s.Env != Production {
		return s, nil, nil
	}
	fields, err := env.GetFieldParams(&Settings{})
	if err != nil {
		return s, nil, fmt.Errorf("list the settings: %w", err)
	}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		known := slices.ContainsFunc(fields, func(f env.FieldParams) bool { return f.Key == name })
		if strings.HasPrefix(name, "GONGDI_") && !strings.HasPrefix(name, "GONGDI_TEST_") && !known {
			unknown = errors.Join(unknown, fmt.Errorf("%s is no setting of this program", name))
		}
	}
	return s, unknown, nil
}

func readFile(path string) (values map[string]string, repeated []string, _ error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return nil, nil, fmt.Errorf("read the settings' file: %w", err)
	}
	// Notepad may write a byte order mark, and Windows PowerShell writes UTF-16.
	content, _, err = transform.Bytes(unicode.BOMOverride(transform.Nop), content)
	if err != nil {
		return nil, nil, fmt.Errorf("decode the settings' file: %w", err)
	}
	values = map[string]string{}
	for number, line := range strings.Split(string(content), "\n") {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		name, value, ok := strings.Cut(strings.TrimPrefix(line, "export "), "=")
		if !ok {
			return nil, nil, fmt.Errorf("settings' file, line %d: expected NAME=VALUE", number+1)
		}
		name = strings.TrimSpace(name)
		if _, isSet := values[name]; isSet && !slices.Contains(repeated, name) {
			repeated = append(repeated, name)
		}
		values[name] = unquoteValue(strings.TrimSpace(value))
	}
	return values, repeated, nil
}

// ListRepeated returns the names that the settings' file sets more than once.
func (s Settings) ListRepeated() []string { return s.repeated }

// InspectFile reads a settings file only to record the names that it sets more than once. It is for a file that systemd
// has already loaded into the environment. It ignores a file that cannot be read, or that does not set GONGDI_DATABASE
// to s.Database.
func (s *Settings) InspectFile(path string) {
	if values, repeated, err := readFile(path); err == nil && values["GONGDI_DATABASE"] == s.Database {
		s.repeated = repeated
	}
}

func (s *Settings) checkSettings() error {
	_, err := s.ParseStaffNetworks()
	wrong := []error{err}
	refuse := func(bad bool, text string) {
		if bad {
			wrong = append(wrong, errors.New(text))
		}
	}
	s.checkAccessSettings(refuse)
	refuse(s.Env != Development && s.Env != Production, "GONGDI_ENV must be development or production")
	refuse(s.StaffTOTP != TOTPOptional && s.StaffTOTP != TOTPRequired, "GONGDI_STAFF_TOTP must be optional or required")
	refuse(s.RateLimit < 0, "GONGDI_RATE_LIMIT cannot be negative")
	refuse(s.DatabaseConnections < 4, "GONGDI_DATABASE_CONNECTIONS must be at least 4")
	refuse(s.DatabaseBatchConnections < 1, "GONGDI_DATABASE_BATCH_CONNECTIONS must be at least 1")
	refuse(s.NoticeDays < 0 || s.NoticeDays > 365, "GONGDI_VOTE_NOTICE_DAYS must be 0 to 365")
	refuse(s.Principals < 1 || s.Principals > 50, "GONGDI_AGENT_PRINCIPALS must be 1 to 50")
	refuse(s.ObjectionDays < 1 || s.ObjectionDays > 60, "GONGDI_OBJECTION_DAYS must be 1 to 60")
	refuse(s.RetentionDays < 30, "GONGDI_RETENTION_DAYS must be at least 30")
	refuse(s.CountingDays < 0 || s.CountingDays > 60, "GONGDI_VOTE_COUNTING_DAYS must be 0 to 60")
	refuse(s.VersionsADay < 0 || s.VersionsADay > 100_000, "GONGDI_VOTE_VERSIONS_A_DAY must be 0 to 100000")
	if _, _, err := ParseDivision(s.County, 6); err != nil {
		wrong = append(wrong, fmt.Errorf("GONGDI_COUNTY: %w", err))
	}
	if code, _, err := ParseDivision(s.Area, 9); err != nil {
		wrong = append(wrong, fmt.Errorf("GONGDI_AREA: %w", err))
	} else {
		county, _, _ := strings.Cut(s.County, " ")
		refuse(!strings.HasPrefix(code, county), "GONGDI_AREA must lie in GONGDI_COUNTY")
	}
	s.checkUnattended(refuse)
	if s.Env == Production {
		s.checkProduction(refuse)
	}
	return errors.Join(wrong...)
}

// Warnings returns a message for each setting that is accepted but needs attention.
func (s Settings) Warnings() (warnings []string) {
	for _, name := range s.repeated {
		warnings = append(warnings, name+" is set twice in the settings' file, and the last line prevails（重复填写，最后一行生效）")
	}
	if s.Env == Production && s.MetricsListen != "" && !s.MetricsUnpublished && !isInside(s.MetricsListen) {
		warnings = append(warnings, "GONGDI_METRICS_LISTEN can be reached from outside; where its port is not "+
			"published set GONGDI_METRICS_UNPUBLISHED=true")
	}
	if len(s.StaffNetworks) > 0 && len(s.TrustedProxies) == 0 && !s.ServesTLS() {
		warnings = append(warnings, "GONGDI_STAFF_NETWORKS without GONGDI_TRUSTED_PROXIES: behind a proxy every "+
			"request is judged by the proxy's own address")
	}
	if s.ServesTLS() && strings.HasPrefix(s.PublicURL, "http:") {
		warnings = append(warnings, "GONGDI_PUBLIC_URL begins with http://, but this server speaks only HTTPS")
	}
	if settings.HasPath(s.PublicURL) {
		warnings = append(warnings, "GONGDI_PUBLIC_URL has a path, under which the pages stay blank: Gongdi needs a "+
			"domain or port of its own, such as https://HOST（不能带路径，否则页面空白）")
	}
	return warnings
}

// checkProduction rejects settings that are unsafe or invalid in production.
func (s *Settings) checkProduction(refuse func(bad bool, text string)) {
	refuse(s.Wechat.BaseURL != "",
		"GONGDI_WECHAT_BASE_URL must be empty in production: log-ins would be taken from a stand-in")
	refuse(s.SMSBaseURL != "" || s.SMSAnyHour,
		"GONGDI_SMS_BASE_URL and GONGDI_SMS_ANY_HOUR must be empty in production: they are for a stand-in")
	begun := s.Wechat.AppID+s.Wechat.Secret+s.Wechat.Token+s.Wechat.AESKey+s.Wechat.BaseURL != ""
	refuse(begun && (s.Wechat.AppID == "" || s.Wechat.Secret == ""),
		"GONGDI_WECHAT_APPID and GONGDI_WECHAT_SECRET belong together; leave all of GONGDI_WECHAT_ empty until there is a "+
			"mini-program")
	refuse(s.Wechat.AESKey != "" && len(s.Wechat.AESKey) != 43, "GONGDI_WECHAT_AES_KEY must have 43 characters")
	refuse(s.RateLimit == 0, "GONGDI_RATE_LIMIT must be set in production")
	if info, err := os.Stat(s.DataKeyFile); err == nil {
		refuse(info.Mode().Perm()&0o077 != 0, "GONGDI_DATA_KEY_FILE may be read by others: chmod 600")
	}
	if dsn, ok := strings.CutPrefix(s.Database, "mysql:"); ok {
		user, _, _ := strings.Cut(dsn, "@")
		_, password, _ := strings.Cut(user, ":")
		refuse(password == "", "GONGDI_DATABASE has no password")
	}
	for _, proxy := range s.TrustedProxies {
		refuse(!isProxy(proxy), "GONGDI_TRUSTED_PROXIES must name the proxy, or its own network: "+proxy+
			" would let anybody pretend any address")
	}
	refuse(s.PublicURL != "" && !isPublic(s.PublicURL),
		"GONGDI_PUBLIC_URL must be the office's address on the internet, https://HOST")
	if s.Redis != "" {
		u, err := url.Parse(s.Redis)
		refuse(err != nil || u.Host == "", "GONGDI_REDIS must be redis://host:port/db")
	}
}

// isProxy reports whether an address or network is plausible as a trusted proxy. It rejects the unspecified address,
// and networks larger than /8 in IPv4 or /32 in IPv6.
func isProxy(text string) bool {
	if !strings.Contains(text, "/") {
		ip, err := netip.ParseAddr(text)
		return err == nil && !ip.IsUnspecified()
	}
	network, err := netip.ParsePrefix(text)
	return err == nil && (network.Addr().Is4() && network.Bits() >= 8 || network.Addr().Is6() && network.Bits() >= 32)
}

// isInside reports whether a listen address is localhost, a loopback address or a private one.
func isInside(listen string) bool {
	host, _, err := net.SplitHostPort(listen)
	if err != nil || host == "localhost" {
		return err == nil
	}
	ip, err := netip.ParseAddr(host)
	return err == nil && (ip.IsLoopback() || ip.IsPrivate())
}

func isPublic(text string) bool {
	u, err := url.Parse(text)
	if err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Hostname() == "" || u.User != nil {
		return false
	}
	ip, err := netip.ParseAddr(u.Hostname())
	if err != nil {
		return strings.Contains(u.Hostname(), ".")
	}
	return !ip.IsUnspecified() && !ip.IsLoopback() && !ip.IsPrivate() && !ip.IsLinkLocalUnicast()
}

// ParseDivision parses an administrative division such as "520523001 鼓场街道" into its code, which must have the given
// number of digits, and its name.
func ParseDivision(text string, digits int) (code, name string, err error) {
	code, name, _ = strings.Cut(strings.TrimSpace(text), " ")
	name = strings.TrimSpace(name)
	bad := strings.IndexFunc(code, func(r rune) bool { return r < '0' || r > '9' }) >= 0
	if bad || len(code) != digits || name == "" {
		return "", "", fmt.Errorf("expected a code of %d digits and a name", digits)
	}
	return code, name, nil
}
