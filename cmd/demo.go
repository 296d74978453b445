package cmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"gongdi/cmd/demo"
	"gongdi/config"
	smsstandin "gongdi/internal/sms/standin"
	"gongdi/internal/wechat/standin"
	"gongdi/model/quantity"
	"gongdi/service/support/identity"
)

type demoCommand struct {
	Listen     string `help:"Address; a busy port is replaced by a free one." default:"127.0.0.1:8080" env:"GONGDI_LISTEN"`
	RateLimit  int    `help:"Requests a second of one session; 0 for no limit." default:"50" env:"GONGDI_RATE_LIMIT"`
	SMSAnyHour bool   `help:"Send SMS to the stand-in at night too." env:"GONGDI_SMS_ANY_HOUR"`
}

// Help returns the extra text that "gongdi demo --help" prints.
func (demoCommand) Help() string {
	return "Example:\n  go run . demo\n\nEverything lies in a temporary folder and is gone when the demo ends."
}

// Run fills a temporary database with the data of a made-up street office (街道) and serves it until the context ends.
//
// If GONGDI_TEST_DEMO names a folder, the data is kept there instead, so that browser tests need to generate it only
// once. The first run writes the data to that folder and exits. Later runs serve it.
func (c demoCommand) Run(s *environment) (err error) {
	if err := startLog("error"); err != nil {
		return err
	}
	folder := os.Getenv("GONGDI_TEST_DEMO")
	temporary := folder == ""
	if temporary {
		if folder, err = os.MkdirTemp("", "gongdi-demo"); err != nil {
			return fmt.Errorf("make the demo's folder: %w", err)
		}
		defer func() { err = errors.Join(err, os.RemoveAll(folder)) }() //nolint:gosec // the folder made above
	}
	platform, platformAddress, stop, err := startStandins(s)
	if err != nil {
		return err
	}
	defer stop()
	clock := demo.NewClock(s.now)
	settings := demoSettings(folder, platformAddress, c.RateLimit)
	settings.SMSBaseURL, settings.SMSAnyHour = platformAddress, c.SMSAnyHour
	h, err := openApp(s, settings, true, clock.Now)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, h.closeAll()) }()
	h.Identity.Cost = identity.Cost{MemoryKiB: 8 << 10, Passes: 1, Lanes: 1} // the passwords are printed below
	if err := h.db.DisableSync(s); err != nil {
		return err
	}
	street := demo.New(h.Server, platform, clock)
	loaded, err := street.LoadOrSeed(s, folder)
	if err != nil {
		return fmt.Errorf("seed the demo: %w", explainRefusal(err))
	}
	if !temporary && !loaded {
		return street.Save(s, folder)
	}
	listener, err := listenNear(s, c.Listen)
	if err != nil {
		return err
	}
	office := "http://" + listener.Addr().String()
	platform.PushToWhenReady(office + pushPath)
	cost := h.Identity.Cost
	h.adjust = func() {
		h.Identity.Cost, h.Safety.Public = cost, office
		staff, resident := street.Logins()
		h.ShowLogins(staff, resident, street.Trial, street.LiftOwners)
	}
	h.adjust()
	if err := printWelcome(s.out, street, platform, clock.Now(), listener.Addr().String(), platformAddress); err != nil {
		return err
	}
	past, forget := context.WithCancel(s)
	remembered := make(chan struct{})
	go func() {
		defer close(remembered)
		if !loaded {
			street.SeedPastYear(past)
		}
	}()
	err = newWebServer(listener, settings).serveApp(s, h, settings)
	forget()
	<-remembered
	return err
}

func demoSettings(folder, platform string, rateLimit int) config.Settings {
	return config.Settings{
		Env: config.Development, Database: "sqlite:" + filepath.Join(folder, "gongdi.db"),
		DataKeyFile: filepath.Join(folder, "data.key"), Files: "file:" + filepath.Join(folder, "files"),
		Area: "520523001 鼓场街道", County: "520523 金沙县", RateLimit: rateLimit, StaffTOTP: config.TOTPOptional,
		StaffSession: 12 * time.Hour, StaffIdle: 12 * time.Hour, NoticeDays: 15, CountingDays: 3, BuiltUntil: 2000,
		Wechat: config.Wechat{AppID: "wx-demo", Secret: "demo", Token: "demo", AESKey: demoAESKey, BaseURL: platform},
	}
}

// demoAESKey decrypts the messages that the demo's WeChat stand-in pushes.
//
//nolint:gosec // of a platform that lives as long as the demo
const demoAESKey = "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY"

// startStandins starts local stand-ins for WeChat and the SMS provider. It returns the WeChat stand-in, their base URL
// and a function that stops them.
func startStandins(s *environment) (*standin.Platform, string, func(), error) {
	platform := standin.New(standin.Config{AppID: "wx-demo", Secret: "demo", Token: "demo", AESKey: demoAESKey,
		Now: s.now})
	listener, err := (&net.ListenConfig{}).Listen(s, "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, "", nil, fmt.Errorf("listen: %w", err)
	}
	server := &http.Server{Handler: smsstandin.New(s.now).Mount(platform), ReadHeaderTimeout: headerTimeout}
	done := make(chan struct{})
	go func() {
		defer close(done)
		if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
			slog.Error("the stand-in ended", "error", err)
		}
	}()
	stop := func() {
		if err := server.Close(); err != nil {
			slog.Error("the stand-in did not close", "error", err)
		}
		<-done
		platform.Close()
	}
	return platform, "http://" + listener.Addr().String(), stop, nil
}

// listenNear listens on address, or on any free port of the same host if that fails.
func listenNear(ctx context.Context, address string) (net.Listener, error) {
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", address)
	if err == nil {
		return listener, nil
	}
	host, _, splitErr := net.SplitHostPort(address)
	if splitErr != nil {
		return nil, fmt.Errorf("listen: %w", err)
	}
	return (&net.ListenConfig{}).Listen(ctx, "tcp", net.JoinHostPort(host, "0"))
}

// printWelcome prints the demo's addresses, logins and first steps.
func printWelcome(w io.Writer, street *demo.Street, wechat *standin.Platform, now time.Time,
	api, platform string) error {
	logins, first := street.Logins()
	out := &printer{to: w}
	out.printLine("Gongdi 共缔 demo")
	out.printLine("  console          http://%s/office/", api)
	out.printLine("  phone            http://%s/phone/", api)
	out.printLine("  API              http://%s", api)
	out.printLine("  description      http://%s/docs", api)
	out.printLine("  WeChat stand-in  %s/_standin/", platform)
	out.printLine("  SMS stand-in     %s/_sms/", platform)
	out.printLine("")
	out.printLine("Press 试一试 in the console and on the phone. Answer, and return to the console: door 301 is green.")
	out.printLine("")
	out.printLine("A resident, an owner in 临江花园 who has yet to vote and to sign for a lift (the code serves once, for " +
		"five minutes):")
	out.printLine("  code             %s", wechat.LoginCode(first))
	out.printLine("  another code     curl -s %s/_standin/codes -d '{\"openid\":\"%s\"}'", platform, first)
	out.printLine("")
	out.printLine("The office:")
	for _, l := range logins {
		name := strings.TrimPrefix(l.Username, "demo-")
		out.printLine("  %-12s     %s  %s  http://%s/office/?demo=%s", name, l.Username, l.Password, api, name)
	}
	out.printLine("")
	out.printLine("Seeded at %s; Ctrl-C ends the demo and deletes its data.",
		now.In(quantity.Shanghai).Format(time.DateTime))
	return out.err
}
