// What stays on the phone. Everything here is wiped at log-out.
import { showFailure } from './failure'

const prefix = 'gongdi.'

export function readStored<T>(name: string): T | undefined {
  const text = uni.getStorageSync(prefix + name)
  if (!text) return undefined
  try {
    return JSON.parse(text) as T
  } catch {
    return undefined // written by an older version
  }
}

/** writeStored makes room when WeChat's 10 MB are full, by dropping what pages showed last. */
export function writeStored(name: string, value: unknown): void {
  if (tryWrite(name, value)) return
  for (const seen of storedNames('seen.')) removeStored(seen)
  if (!tryWrite(name, value) && !name.startsWith('seen.'))
    showFailure('手机存不下了', '请清理一下手机的空间。没有网的时候，填的内容可能留不住。')
}

function tryWrite(name: string, value: unknown): boolean {
  try {
    uni.setStorageSync(prefix + name, JSON.stringify(value))
    return true
  } catch {
    return false
  }
}

export function removeStored(name: string): void {
  uni.removeStorageSync(prefix + name)
}

export function storedNames(start: string): string[] {
  return uni
    .getStorageInfoSync()
    .keys.filter((k) => k.startsWith(prefix + start))
    .map((k) => k.slice(prefix.length))
}

/** wipeStored leaves only how large somebody reads. */
export function wipeStored(): void {
  for (const name of storedNames('')) if (name !== 'large') removeStored(name)
}
