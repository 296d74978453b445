// The two parts of sm-crypto that the phone uses; the whole would bring SM4 along.
declare module 'sm-crypto/src/sm2/index.js' {
  interface Options {
    der: boolean
    hash: boolean
    userId: string
  }
  const sm2: { doVerifySignature(text: string, signatureHex: string, keyHex: string, options: Options): boolean }
  export default sm2
}
declare module 'sm-crypto/src/sm3/index.js' {
  export default function sm3(input: string | number[]): string
}
