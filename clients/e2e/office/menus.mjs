// What stands under 打印 and 更多 in a page's head, and under 更多 in the main menu.

/** Opens 新建, 打印 or 更多 in the page's head or `within` a card, and returns the list of its entries. */
export async function openMenu(page, menu, within = page.locator('main')) {
  const toggle = within.locator('.menu-button > button').filter({ hasText: menu }).first()
  if ((await toggle.getAttribute('aria-expanded')) !== 'true') await toggle.click()
  return page.locator('main .menu-button > .entries.open')
}

/** Presses the button or link of that name under 打印 or 更多. */
export async function choose(page, menu, name, within) {
  const entries = await openMenu(page, menu, within)
  const named = { name, exact: true }
  await entries.getByRole('button', named).or(entries.getByRole('link', named)).click()
}

/** Returns the card 工程 of an estate's page. */
export const findWorks = (page) => page.getByRole('region', { name: '工程', exact: true })

/** Presses an entry under 更多 of the card 工程. */
export const chooseInWorks = (page, name) => choose(page, '更多', name, findWorks(page))

/** Opens 更多 in the main menu where the role has it, and returns the links of all entries. */
export async function openMainMenu(page) {
  const menu = page.getByRole('navigation', { name: '主菜单' })
  await menu.waitFor()
  const closed = menu.getByRole('button', { name: '更多', expanded: false })
  if (await closed.count()) await closed.click()
  return menu.getByRole('link')
}

/** Opens the main menu's entry of that name, in front or under 更多. */
export async function goTo(page, name) {
  const named = { hasText: new RegExp(`^\\s*${name}\\d*\\s*$`) } // a count may follow
  await (await openMainMenu(page)).filter(named).click()
}

/** Unfolds 更多设置 in the draft of a poll, a vote or an assembly. */
export async function openSettings(page) {
  const fold = page.locator('details.settings')
  if ((await fold.getAttribute('open')) === null) await fold.locator('summary').click()
}
