/** Runs in the page. Lists what scrolls sideways, lies beyond the window, or has one character on each line. */
export function findSideways() {
  const faults = []
  const { clientWidth, scrollWidth } = document.documentElement
  if (scrollWidth > clientWidth) faults.push('the page scrolls')
  for (const element of document.querySelectorAll('body *:not(svg *, input, select, textarea)')) {
    if (!element.checkVisibility({ visibilityProperty: true })) continue
    const name = `${element.tagName}.${element.getAttribute('class')} ${element.textContent.trim().slice(0, 20)}`
    const { left, right } = element.getBoundingClientRect()
    const { overflowX, fontSize } = getComputedStyle(element)
    if (left < -1 || right > clientWidth + 1) faults.push('beyond the window: ' + name)
    if (overflowX !== 'visible' && element.scrollWidth > element.clientWidth + 1) faults.push('overflows: ' + name)
    if (element.children.length) continue
    const text = document.createRange()
    text.selectNodeContents(element)
    const { width, height } = text.getBoundingClientRect()
    if (width < 2 * parseFloat(fontSize) && height > 2.5 * parseFloat(fontSize)) faults.push('squeezed: ' + name)
  }
  return faults.slice(0, 5)
}
