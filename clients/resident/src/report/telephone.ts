// The server refuses a report with a wrong number, and a report that is sent later cannot be corrected.
const mobile = /^1[3-9]\d{9}$/
const landline = /^(0(10|2\d|[3-9]\d\d))?[2-9]\d{6,7}$/

/** readTelephone returns the digits of a number that the server accepts, or nothing. */
export function readTelephone(typed: string): string | undefined {
  const digits = typed.replace(/\D/g, '').replace(/^(00)?86(?=\d{11})/, '')
  return mobile.test(digits) || landline.test(digits) ? digits : undefined
}
