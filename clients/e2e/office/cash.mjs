// Cash by door and Enter, and the colleague's check.
import { choose } from './menus.mjs'

export const BOOK = '复核无误，入账'

/** Returns the form 登记交款 of a collection or a lift. */
export const findEntry = (page) => page.getByRole('form', { name: '登记交款' })

/** Opens that form on a lift's page, where it is not the next step. */
export async function openTill(page) {
  await choose(page, '更多', '登记交款')
  await findEntry(page).getByLabel('门牌').and(page.locator(':focus')).waitFor()
}

/** Types a door and Enter, and waits until its sum is filled in and has the focus. */
export async function typeDoor(page, door) {
  await findEntry(page).getByLabel('门牌').fill(door)
  await page.keyboard.press('Enter')
  await findEntry(page).getByLabel('金额').and(page.locator(':focus')).waitFor()
}

/** Enters a home's payment with the keyboard: what is still open, unless an amount is given. */
export async function takeCash(page, door, { amount, reference } = {}) {
  await typeDoor(page, door)
  if (amount) await page.keyboard.type(amount)
  if (reference) await findEntry(page).getByLabel('收据号').fill(reference)
  await page.keyboard.press('Enter')
  await findEntry(page).getByText('已登记 ').waitFor()
}

/** Books the waiting vouchers with these references, and no others. */
export async function bookOnly(page, ...references) {
  const boxes = references.map((reference) => page.getByRole('checkbox', { name: new RegExp(`^入账 .*${reference}$`) }))
  await page.getByRole('checkbox', { name: '全选' }).uncheck()
  for (const box of boxes) await box.check()
  await page.getByRole('button', { name: BOOK }).click()
  for (const box of boxes) await box.waitFor({ state: 'detached' })
}

/** Returns the card 资金 of an estate's page. */
export const findMoneyCard = (page) => page.getByRole('region', { name: '资金', exact: true })

/** Opens 登记收支 or 更多 in that card. */
export const openMoneyMenu = (page, menu) =>
  findMoneyCard(page).getByRole('button', { name: menu, exact: true }).click()

/** Presses the entry of that name under one of the card's menus. */
export async function chooseForMoney(page, menu, name) {
  await openMoneyMenu(page, menu)
  await findMoneyCard(page).locator('.entries.open').getByText(name, { exact: true }).click()
}
