/** onLineBack calls when the phone has a network again, until the function that it gives is called. */
export function onLineBack(then: () => void): () => void {
  const listen = (r: { isConnected: boolean }) => void (r.isConnected && then())
  uni.onNetworkStatusChange(listen)
  return () => uni.offNetworkStatusChange(listen)
}

/** isOffline reports whether a request failed for want of a network, and not because the server was too slow. */
export async function isOffline(failure: { errMsg?: string }): Promise<boolean> {
  if (/time ?out|timed.out|超时/i.test(failure.errMsg ?? '')) return false
  // #ifdef MP-WEIXIN
  return new Promise((done) =>
    uni.getNetworkType({ success: (r) => done(r.networkType === 'none'), fail: () => done(false) }),
  )
  // #endif
  // #ifdef H5
  return !navigator.onLine
  // #endif
}
