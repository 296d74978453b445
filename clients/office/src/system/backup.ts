import type { Schema } from '../api/client'

export type Disk = Schema['StaffBackupFolderBody']

/** What the backup form holds. */
export interface BackupForm {
  folder: string
  passphrase: string
  lastFour: string // typed from the printed sheet
}

const ALPHABET = 'ABCDEFGHJKLMNPQRSTUVWXYZ23456789' // 32 signs, none of which is read as another

/** Six groups of four: 120 random bits. */
export function newPassphrase(): string {
  const signs = Array.from(crypto.getRandomValues(new Uint8Array(24)), (byte) => ALPHABET[byte % ALPHABET.length])
  return signs.join('').replace(/(.{4})(?!$)/g, '$1-')
}

export const isConfirmed = (form: BackupForm): boolean =>
  form.lastFour.normalize('NFKC').trim().toUpperCase() === form.passphrase.slice(-4)

export const NOT_CONFIRMED = '与备份口令的最后 4 位不一致，请对照恢复单重新输入'

export function formatBytes(bytes: number): string {
  if (bytes < 2 ** 20) return `${Math.ceil(bytes / 2 ** 10)} KB`
  return bytes < 2 ** 30 ? `${(bytes / 2 ** 20).toFixed(1)} MB` : `${(bytes / 2 ** 30).toFixed(1)} GB`
}
