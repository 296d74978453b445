package cmd

import (
	"bufio"
	"context"
	"errors"
	"time"
)

// How long the restore command waits after asking whether the restore replaces the original server or is a rehearsal.
// There is a limit because a script may hold its input open without answering, even on a terminal.
const (
	terminalPatience = time.Minute
	pipePatience     = 2 * time.Second
)

var errNoPurpose = errors.New("give --replace or --rehearse, or answer the question")

// askWhetherReplacing asks the user whether the restore replaces the old server or is a rehearsal (演练), and reports
// whether it replaces. Without an answer it returns errNoPurpose.
func askWhetherReplacing(ctx context.Context, in *bufio.Reader, out *printer, onTerminal bool) (bool, error) {
	patience := pipePatience
	if onTerminal {
		patience = terminalPatience
	}
	out.printLine("这次恢复是替换原服务器，还是演练？")
	out.printLine("  1 替换（--replace）：原服务器不再使用，它的备份目录和备份副本由本机接着写入")
	out.printLine("  2 演练（--rehearse）：本机不发消息和短信，不删除文件，原服务器的备份保持原样")
	for range 3 {
		out.printLine("请输入 1 或 2 并回车，按 Ctrl+C 放弃；%d 秒内不回答，不恢复。", patience/time.Second)
		line := awaitLine(ctx, in, patience)
		if ctx.Err() != nil {
			return false, ctx.Err()
		}
		switch normalizeAnswer(line) {
		case "1", "替换", "replace":
			return true, nil
		case "2", "演练", "rehearse":
			return false, nil
		}
		if line == "" || !onTerminal {
			break
		}
	}
	return false, errNoPurpose
}
