// Finds a receipt's ballot in a signed result, trusting nothing but the receipt: docs/integrate/evidence.md.
import sm2 from 'sm-crypto/src/sm2/index.js'
import sm3 from 'sm-crypto/src/sm3/index.js'
import type { Schema } from '../api/call'

type Receipt = Schema['Receipt']
type Proof = Schema['ResidentProofBody']
type Leaf = NonNullable<Proof['leaf']>
interface SignedResult {
  motion: { id: string }
  ballots: { root?: string }
}

/** Finding is what became of a ballot; `no_tree` is a result of an older format, in which a phone cannot look. */
export type Finding = 'found' | 'replaced' | 'invalid' | 'voided' | 'missing' | 'no_tree'

const SIGNER_ID = '1234567812345678'
const POINT_BYTES = 65 // the end of a SubjectPublicKeyInfo
const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'

// A mini-program has neither atob nor TextEncoder.
function fromBase64(text: string): number[] {
  const bits = (text.match(/[A-Za-z0-9+/]/g) ?? []).map((c) => BASE64.indexOf(c).toString(2).padStart(6, '0'))
  return (bits.join('').match(/.{8}/g) ?? []).map((byte) => parseInt(byte, 2))
}
const fromHex = (hex: string) => (hex.match(/../g) ?? []).map((byte) => parseInt(byte, 16))
const toHex = (bytes: number[]) => bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('')

/** readSigned gives the result if the key of the receipt signed it. */
export function readSigned(proof: Proof, fingerprint: string): SignedResult | undefined {
  const key = fromBase64(proof.public_key.replace(/-----[A-Z ]+-----/g, ''))
  if (sm3(key) !== fingerprint) return undefined
  const signature = toHex(fromBase64(proof.signature))
  const options = { der: true, hash: true, userId: SIGNER_ID }
  try {
    const signed = sm2.doVerifySignature(proof.result, signature, toHex(key.slice(-POINT_BYTES)), options)
    return signed ? (JSON.parse(proof.result) as SignedResult) : undefined
  } catch {
    return undefined // what cannot be read as a signature is none
  }
}

function rootOf(leaf: Leaf, path: Proof['path']): string {
  const names = ['motion_id', 'ref', 'state', 'version', 'digest', 'versions', 'voided_at'] as const
  const fields = names.map((name) => `${name} ${String(leaf[name]).length}:${leaf[name]}\n`) // all ASCII
  return (path ?? []).reduce(
    (hash, step) => sm3([1, ...fromHex(step.side === 'left' ? step.sm3 + hash : hash + step.sm3)]),
    sm3('\0gongdi-leaf/1\n' + fields.join('')),
  )
}

export function findBallot(receipt: Receipt, proof: Proof): Finding {
  const result = readSigned(proof, receipt.key)
  if (result?.motion.id !== receipt.motion_id) return 'missing'
  if (!result.ballots.root) return 'no_tree'
  const { leaf } = proof
  if (leaf?.motion_id !== receipt.motion_id || leaf.ref !== receipt.ref) return 'missing'
  if (rootOf(leaf, proof.path) !== result.ballots.root) return 'missing'
  if (leaf.state === 'counted' && leaf.digest === receipt.digest) return 'found'
  const voided = Date.parse(leaf.voided_at) >= Date.parse(receipt.cast_at)
  if (voided) return leaf.state === 'counted' ? 'replaced' : 'voided'
  if (leaf.version <= receipt.version) return 'missing'
  return leaf.state === 'counted' ? 'replaced' : 'invalid'
}
