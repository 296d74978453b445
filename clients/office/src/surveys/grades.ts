/** The name of a scale by its number of grades. */
export const SCALE_WORDS: Record<number, string> = { 2: '两级', 3: '三级', 4: '四级', 5: '五级' }
