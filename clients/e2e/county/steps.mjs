import { fill } from '../office/tasks.mjs'

/** Takes a step of the open case in two clicks; check sees the filled form. */
export async function takeStep(page, name, values = {}, check = () => {}) {
  await page.getByRole('button', { name, exact: true }).click()
  const form = page.locator('form.step')
  await fill(form, values)
  await check(form)
  await form.getByRole('button', { name, exact: true }).click()
  await form.waitFor({ state: 'detached' })
}
