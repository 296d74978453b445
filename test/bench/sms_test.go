package bench

import (
	"fmt"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/sms/standin"
)

// BenchmarkConfirmSMS confirms a vote's SMS to 3,000 homes while an owner casts again and again. The aim on MariaDB
// is that the slowest ballot takes a third of the confirmation's time.
func BenchmarkConfirmSMS(b *testing.B) {
	compareWithBaseline(b, 5, func(b *testing.B, path, database string) func() figures {
		p := startProgram(b, wrapForSMS(b, path), database)
		p.enableSMS()
		estate := p.importLargeEstate()
		motion := p.publishVoteIn(estate)
		cast := p.prepareBallot(estate, motion)
		cast() // an owner's first ballot would make the preview stale
		route := "POST /staff" + motion + "/sms"
		return func() figures {
			var preview struct{ Digest string }
			var run struct{ ID string }
			apitest.Check(b, p.call(route+"/preview", p.clerk, object{"kind": "notice"}, &preview))
			spent, wait := p.sampleDuring(route, object{"kind": "notice", "digest": preview.Digest}, &run, cast)
			apitest.Check(b, p.call(route+"/"+run.ID+"/cancel", p.clerk, nil, nil))
			return figures{"confirm-ms": spent, "ballot-ms": wait, "ballot/confirm": wait / spent}
		}
	})
}

// wrapForSMS returns a script that runs a program with an administrator and a stand-in for the SMS provider.
func wrapForSMS(b *testing.B, path string) string {
	provider := httptest.NewServer(standin.New(time.Now))
	b.Cleanup(provider.Close)
	const script = `#!/bin/sh -e
[ "$1" != serve ] || %[1]q staff create --username admin --role admin --area %[2]s
export GONGDI_SMS_BASE_URL=%[3]s GONGDI_SMS_ANY_HOUR=true
exec %[1]q "$@"
`
	wrapper := filepath.Join(b.TempDir(), "gongdi")
	apitest.Check(b, os.WriteFile(wrapper, fmt.Appendf(nil, script, path, apitest.Street[:6], provider.URL), 0o700))
	return wrapper
}

// enableSMS sets a daily limit of one, so that each round has nearly all numbers left.
func (p *program) enableSMS() {
	const path = "/staff/system/sms"
	var admin struct{ Token string }
	var setup struct{ Settings object }
	apitest.Check(p.b, p.call("POST /staff/session", "", object{"username": "admin", "password": apitest.Password}, &admin))
	apitest.Check(p.b, p.call("GET "+path, admin.Token, nil, &setup))
	values := setup.Settings
	values["secret_id"] = standin.Account.SecretID
	values["secret_key"] = standin.Account.SecretKey
	values["app_id"] = standin.Account.AppID
	values["sign_name"] = standin.Account.SignName
	values["daily_limit"] = 1
	values["notice"].(object)["id"] = "1001"
	values["reminder"].(object)["id"] = "1002"
	apitest.Check(p.b, p.call("PUT "+path, admin.Token, values, nil))
	apitest.Check(p.b, p.call("POST "+path+"/test", admin.Token, object{"phone": "19907779999"}, nil))
	apitest.Check(p.b, p.call("POST "+path+"/enable", admin.Token, nil, nil))
}

// prepareBallot binds the estate's first owner. cast sends that owner's ballot and returns its milliseconds.
func (p *program) prepareBallot(estate, motion string) (cast func() float64) {
	o := inventOwner(0, 0)
	var session struct{ Token string }
	var privacy struct{ Version string }
	var doors struct{ Items []struct{ ID string } }
	var page struct {
		MyBallots []struct {
			VoterID string `json:"voter_id"`
		} `json:"my_ballots"`
	}
	unit := url.Values{"building": {o.building}, "unit": {o.unit}}.Encode()
	apitest.Check(p.b, p.call("POST /auth/wechat", "", object{"code": p.wechat.LoginCode("owner")}, &session))
	apitest.Check(p.b, p.call("GET /public/privacy", "", nil, &privacy))
	apitest.Check(p.b, p.call("GET /estates/"+estate+"/properties?"+unit, session.Token, nil, &doors))
	apitest.Check(p.b, p.call("POST /me/bindings", session.Token, object{"property_id": doors.Items[0].ID, "name": o.name,
		"id_last6": o.document[12:], "relation": "owner", "privacy_version": privacy.Version}, nil))
	apitest.Check(p.b, p.call("GET "+motion, session.Token, nil, &page))
	return func() float64 {
		return p.timeCall("PUT "+motion+"/ballots/"+page.MyBallots[0].VoterID, session.Token, object{"choice": "agree"}, nil)
	}
}
