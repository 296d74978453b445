// A browser pastes only plain text into a field. There, struck-out words are ordinary ones, and 10³ is 103.

const MAY_HAVE_MARKS = /<(sup|sub|s|strike|del)[\s>]|line-through|(vertical-align|variant-position):\s*su/i

/** Pastes formatted text into any text field as the notice editor would read it. */
export async function pasteIntoField(event: ClipboardEvent): Promise<void> {
  const field = event.target
  const isText = field instanceof HTMLInputElement && field.type === 'text'
  const isField = isText || field instanceof HTMLTextAreaElement
  const html = event.clipboardData?.getData('text/html') ?? ''
  if (!isField || event.defaultPrevented || !MAY_HAVE_MARKS.test(html)) return
  const plain = event.clipboardData!.getData('text/plain')
  event.preventDefault()
  const { readMarkedText } = await import('../notices/editor/pasted')
  field.focus()
  // Unlike setRangeText, this obeys maxlength and can be undone.
  document.execCommand('insertText', false, readMarkedText(html) || plain)
}
