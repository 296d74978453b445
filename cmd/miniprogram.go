package cmd

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"gongdi/clients"
	"gongdi/internal/fault"
	"gongdi/internal/miniprogram"
)

type miniProgramCommand struct {
	File    string `arg:"" help:"The .zip to write; it must not exist." type:"path"`
	AppID   string `name:"appid" required:"" placeholder:"ID" help:"The mini-program's AppID."`
	URL     string `name:"url" required:"" placeholder:"https://HOST" help:"The server's address, as phones reach it."`
	Speech  string `placeholder:"VERSION" help:"Version of the speech plugin, if the account has added it."`
	Preview bool   `help:"For a preview only: skip WeChat's domain check, and allow HTTP and IP addresses."`
}

// Help returns the extra text that "gongdi miniprogram --help" prints.
func (miniProgramCommand) Help() string {
	return "Example:\n  gongdi miniprogram gongdi.zip --appid wx0123456789abcdef --url https://gongdi.example.cn\n" +
		"  gongdi miniprogram try.zip --appid wx0123456789abcdef --url http://192.168.1.20:8080 --preview"
}

// Run writes the mini-program project as a zip file. It reads no settings.
func (c miniProgramCommand) Run(s *environment) error {
	if !strings.EqualFold(filepath.Ext(c.File), ".zip") {
		return fmt.Errorf("%s: the file's name must end in .zip", c.File)
	}
	template := miniprogram.Template(clients.MiniProgram)
	project, err := template.Fill(miniprogram.Options{AppID: c.AppID, URL: c.URL, Speech: c.Speech, Preview: c.Preview})
	if refused, ok := errors.AsType[*fault.Error](err); ok {
		field := refused.Fields[0]
		return fmt.Errorf("--%s: %s\n%s", strings.TrimPrefix(field.Location, "body."), field.Message, c.Help())
	} else if err != nil {
		return err
	}
	file, err := os.OpenFile(c.File, os.O_CREATE|os.O_WRONLY|os.O_EXCL, 0o644) //nolint:gosec // it holds no secret
	if err != nil {
		return fmt.Errorf("write the mini-program: %w", err)
	}
	_, err = file.Write(project)
	if err = errors.Join(err, file.Close()); err != nil {
		return fmt.Errorf("write the mini-program: %w", errors.Join(err, os.Remove(c.File)))
	}
	next := "上传时版本号填 " + template.Version()
	if c.Preview {
		next = "仅供预览，手机上须打开调试"
	}
	_, err = fmt.Fprintf(s.out, "已生成 %s\n解压到空文件夹，用微信开发者工具导入；%s。\n", c.File, next)
	return err
}
