// Typing and checking papers on a vote's page.

export const findStep = (page, name) => page.getByRole('region', { name, exact: true })

/** Waits until the door can be typed. */
export const waitForDoorField = (page) => page.locator('input.code:focus').waitFor()

/** Puts off the batch's line of the receipt log, which an owners' vote asks for first. */
export async function skipBatch(page, words = '先录入，以后补登') {
  await page.getByRole('button', { name: words }).click()
  await page.locator('input.code').waitFor()
}

/** Types a door, and waits for its paper. */
export async function openDoor(page, label) {
  await waitForDoorField(page)
  await page.keyboard.type(label + '\n')
  await page.locator('.asked :focus').waitFor()
}

/** Presses the green button of the paper: 录入 or 核对. */
export const pressEnterButton = (page, deed) => page.getByRole('button', { name: deed + ' 回车' }).click()

/** Waits until the opened step has counted so many papers. */
export const waitForTyped = (page, papers) =>
  page.locator('.poll-step.opened header', { hasText: new RegExp(`已录入\\s+${papers}\\s+[张户]`) }).waitFor()
