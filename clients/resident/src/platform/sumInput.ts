/** Returns the type of a field for money. A browser's number field would drop 万 unseen, and make 12万 into 12. */
export function sumInputType(): 'digit' | 'text' {
  let type: 'digit' | 'text' = 'digit'
  // #ifdef H5
  type = 'text'
  // #endif
  return type
}
