package system

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"gongdi/internal/store"
	"gongdi/model"
)

const lowerPools = "请安装人员调高数据库的连接数上限，或调低 GONGDI_DATABASE_CONNECTIONS"

func (s *Service) checkDatabase(ctx context.Context) (Check, error) {
	info, err := s.DB.ReadServerInfo(ctx)
	if err != nil {
		return Check{}, err
	}
	c := Check{Level: model.CheckOK, Summary: "读写正常", Detail: describeServer(info)}
	writing, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	if err := s.DB.CheckWritable(writing); err != nil {
		c.addWarning(describeWriteFailure(err)) // WriteWatch raises the alarm.
	}
	if len(info.Unsynced) > 0 {
		c.addWarning("数据库提交后不立即写盘（" + strings.Join(info.Unsynced, "，") +
			"），宕机时可能丢失已出具回执的选票，请安装人员将参数改为 1")
	}
	if s.DB.WasCappedWithin(time.Hour) {
		c.addAlarm(DatabaseCapped, "最近一小时内数据库连接数曾达到上限，部分操作未能完成，"+lowerPools)
	} else if info.ConnectionLimit > 0 && info.ConnectionLimit < info.PoolSize {
		c.addWarning(fmt.Sprintf("数据库只允许 %d 个连接，投票高峰时不够用，%s", info.ConnectionLimit, lowerPools))
	}
	return c, nil
}

func describeServer(info store.ServerInfo) string {
	if info.Version == "" {
		return "内置数据库"
	}
	transport := "连接未加密"
	if info.Encrypted {
		transport = "连接已加密"
	}
	return fmt.Sprintf("版本 %s，%s，本机最多使用 %d 个连接", info.Version, transport, info.PoolSize)
}

// describeWriteFailure returns a Chinese explanation of a failed database write. It never quotes the error, which may
// name hosts and accounts.
func describeWriteFailure(err error) string {
	reason := "请安装人员查看服务器日志"
	switch kind := store.FaultOf(err); {
	case kind == store.ErrReadOnly:
		reason = "数据库为只读或已被锁定，请检查是否欠费、磁盘已满或损坏、连到了备库、账号没有写入权限"
	case kind == store.ErrFull:
		reason = "数据库的磁盘已满，请扩容或清理"
	case kind == store.ErrConnectionLimit:
		reason = "连接数已达上限，" + lowerPools
	case errors.Is(err, store.ErrWriteTimeout), errors.Is(err, context.DeadlineExceeded):
		reason = "写入长时间没有完成，请检查磁盘是否已满、数据库是否被其他程序锁住"
	case kind == store.ErrUnavailable:
		reason = "请检查数据库是否在运行，网络和磁盘是否正常"
	}
	return "数据库无法写入，居民不能投票，工作人员不能登录和保存。" + reason
}
