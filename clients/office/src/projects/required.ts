import { onBeforeUnmount, onMounted } from 'vue'

/**
 * Marks the labels of a form's required fields with `data-required`, and puts the cursor into the first empty one.
 * CSS alone cannot do it: the oldest browser that we support has no `:has()`.
 */
export function useRequiredMarks(findForm: () => HTMLFormElement | null | undefined): void {
  function mark(): void {
    for (const field of findForm()?.querySelectorAll<HTMLInputElement>('input, select, textarea') ?? [])
      field.labels?.[0]?.toggleAttribute('data-required', field.required)
  }
  const observer = new MutationObserver(mark)
  onMounted(() => {
    const form = findForm()
    if (!form) return
    mark()
    observer.observe(form.parentElement!, { childList: true, subtree: true, attributeFilter: ['required'] })
    form.querySelector<HTMLElement>('[required]:invalid')?.focus()
  })
  onBeforeUnmount(() => observer.disconnect())
}
