// The clipboard is only written. WeChat allows even that only if the privacy statement declares it.
import { explainFailure } from './failure'

/** copyText must run inside the tap. It explains a failure itself. */
export function copyText(text: string, copied: () => void): void {
  uni.setClipboardData({
    data: text,
    showToast: false,
    success: copied,
    fail: (failure) => explainFailure(failure, '复制', '也可以照着屏幕抄下来。'),
  })
}
