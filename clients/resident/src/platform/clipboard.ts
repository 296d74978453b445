// The clipboard is only written. WeChat allows even that only if the privacy statement declares it.
import { explainFailure, type Failure } from './failure'

const explain = (failure: Failure): void => explainFailure(failure, '复制', '也可以照着屏幕抄下来。')

/** copyText must run inside the tap. By default it explains a failure itself. */
export function copyText(text: string, copied: () => void, fail = explain): void {
  uni.setClipboardData({
    data: text,
    showToast: false,
    success: copied,
    fail,
    // #ifdef H5
    complete: () => document.getElementById('#clipboard')?.remove(), // uni-app leaves this unlabelled field behind
    // #endif
  })
}
