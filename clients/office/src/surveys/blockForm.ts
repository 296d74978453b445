import { Refusal } from '../api/refusal'
import { CODES } from '../words'
import { choicesOf, MOST_COLUMNS, takesSeveral, type Question } from './answers'
import { headingOf, lineOf, type Block } from './blocks'

// The fields of the dialog that edits one block, and the questions that they stand for.
export type BlockForm = ReturnType<typeof formOf>
type Coded = { code: string; label: string }

export const linesOf = (text: string) =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean)
export const hasOptions = (form: BlockForm) => form.type === 'single' || takesSeveral(form)
export const fitsMatrix = (form: BlockForm) => ['satisfaction', 'scale', 'single', 'yesno'].includes(form.type)
export const hasRange = (form: BlockForm) => form.type === 'scale' || form.type === 'number'
export const isMatrix = (form: BlockForm) => form.matrix && fitsMatrix(form)
export const fitsConsent = (form: BlockForm) => (form.type === 'single' || form.type === 'yesno') && !isMatrix(form)
export const isConsent = (form: BlockForm) => form.consent && fitsConsent(form)
/** The code of the option that means yes in a consent question. */
export const AGREE = 'agree'
/** Omitted holds the codes of the grades left out, parted by commas. */
export const gradesWithout = (omitted: string): Coded[] =>
  Object.entries(CODES.grade)
    .map(([code, label]) => ({ code, label }))
    .filter(({ code }) => !omitted.split(',').includes(code))

const toField = (n?: number): number | '' => n ?? ''
const fromField = (n: number | '') => (n === '' ? undefined : n)
const labelsOf = (list: Coded[]) => list.map((item) => item.label)

export function formOf(block: Block = [{ code: '', type: 'single', label: '' }]) {
  const [q] = block
  const options = q.options ?? []
  const omitted = Object.keys(CODES.grade).filter((code) => !options.some((o) => o.code === code))
  return {
    type: q.type,
    label: headingOf(block),
    section: q.section ?? '',
    required: !!q.required,
    sensitive: !!q.sensitive,
    wish: !!q.wish,
    consent: !!q.consent,
    overall: block.some((row) => row.overall) || q.overall, // undefined leaves it to the publication
    overallRow: block.find((row) => row.overall)?.label ?? '',
    agreeLabel: options.find((o) => o.code === AGREE)?.label ?? '同意',
    matrix: !!q.matrix,
    rows: q.matrix ? labelsOf(block).join('\n') : '',
    options: q.type === 'satisfaction' ? '' : labelsOf(options).join('\n'),
    exclusive: labelsOf(options.filter((o) => o.exclusive)),
    lineAfter: options.find((o) => o.code === lineOf(block)?.show_if?.equals)?.label ?? '',
    omittedGrade: q.grades ? omitted.join() : '',
    least: toField(q.least),
    most: toField(q.most),
    min: toField(q.min),
    max: toField(q.max),
    unit: q.unit ?? '',
    after: q.show_if?.question ?? '',
    equals: q.show_if ? [q.show_if.equals].flat() : [],
  }
}

/** Returns a source of codes that none of a list has. */
export function codesBeside(list: Coded[], letter: string) {
  let n = 0
  return () => {
    do n++
    while (list.some(({ code }) => code === letter + n))
    return letter + n
  }
}

/** Only an unchanged label keeps its code, so that no condition comes to mean another answer. */
const withCodes = (labels: string[], before: Coded[], newCode: () => string): Coded[] =>
  labels.map((label) => ({ code: before.find((item) => item.label === label)?.code ?? newCode(), label }))

function optionsOf(form: BlockForm, before: Coded[]): Question['options'] {
  if (form.type === 'satisfaction')
    return gradesWithout(form.omittedGrade).map((grade) => before.find((o) => o.code === grade.code) ?? grade)
  if (!hasOptions(form)) return undefined
  const kept = isConsent(form)
    ? [{ code: AGREE, label: form.agreeLabel }, ...before.filter((o) => o.code !== AGREE)]
    : before
  return withCodes(linesOf(form.options), kept, codesBeside(before, 'o')).map((option) => ({
    ...option,
    exclusive: takesSeveral(form) && form.exclusive.includes(option.label),
  }))
}

function findMistake(form: BlockForm, q: Question): string | undefined {
  const options = hasOptions(form) ? linesOf(form.options) : []
  const rows = isMatrix(form) ? linesOf(form.rows) : []
  const span = (q.max ?? 10) - (q.min ?? 0)
  if (!q.label) return '请填写题目。'
  if (hasOptions(form) && options.length < 2) return '请至少写两个选项，每行一个。'
  if ([options, rows].some((list) => new Set(list).size < list.length)) return '有两行写得一样，请删去一行。'
  if (q.type === 'scale' && (span < 1 || span > 100)) return '最高分应大于最低分，最多相差 100 分。'
  if (isMatrix(form) && !rows.length) return '请填写评价项目，每行一个。'
  if (isMatrix(form) && choicesOf(q).length > MOST_COLUMNS) return `矩阵题最多 ${MOST_COLUMNS} 个选项或分值。`
  if (q.sensitive && (q.required || isMatrix(form))) return '涉及敏感个人信息的题不能设为必答，也不能做成矩阵题。'
  if (q.consent && hasOptions(form) && !options.includes(form.agreeLabel)) return '请选择哪一项算作同意改造。'
  if (q.consent && (q.sensitive || form.after)) return '改造意愿题每户都要问，不能有显示条件，也不能设为敏感信息。'
  if (q.overall && isMatrix(form) && !rows.includes(form.overallRow)) return '请选择哪一行是总体评价。'
  if (form.after && !form.equals.length) return '请勾选答了什么才问本题。'
}

/** Turns the form into questions, or throws what is wrong with it. The server checks the rest on publishing. */
export function blockOf(form: BlockForm, all: Question[], before?: Block): Block {
  const newCode = codesBeside(all, 'q')
  // By its code the server knows the template's consent question, even without the mark.
  const isUnmarked = before?.[0].code === AGREE && before[0].consent && !isConsent(form)
  const q: Question = {
    code: before && !before[0].matrix && !isUnmarked ? before[0].code : '',
    type: form.type,
    label: form.label.trim(),
    section: form.section.trim(),
    required: form.required,
    sensitive: form.sensitive,
    options: optionsOf(form, before?.[0].options ?? []),
    ...(isConsent(form) && { consent: true }),
    ...(form.type === 'satisfaction' && { overall: form.overall }),
    ...(form.type === 'satisfaction' && form.omittedGrade && { grades: gradesWithout(form.omittedGrade).length }),
    ...(takesSeveral(form) && { least: fromField(form.least), most: fromField(form.most), wish: form.wish }),
    ...(hasRange(form) && { min: fromField(form.min), max: fromField(form.max) }),
    ...(form.type === 'number' && { unit: form.unit.trim() }),
    ...(form.after && {
      show_if: { question: form.after, equals: form.equals.length > 1 ? [...form.equals] : form.equals[0] },
    }),
  }
  // For the preview; the server decides again when it stores the question.
  if (hasOptions(form))
    q.unknown_option = q.options!.find((o) => /^[^一-龥]*(不清楚|不知道|说不清)$/.test(o.label))?.code
  const mistake = findMistake(form, q)
  if (mistake) throw new Refusal(422, 'invalid', mistake)
  if (isMatrix(form))
    return withCodes(linesOf(form.rows), before ?? [], newCode).map((row) => ({
      ...q,
      ...row,
      matrix: q.label,
      overall: q.overall && row.label === form.overallRow,
    })) as Block
  q.code ||= newCode()
  const option = hasOptions(form) && q.options!.find((o) => o.label === form.lineAfter)
  if (!option) return [q]
  const line = (before && lineOf(before)) ?? { code: newCode(), label: '请写明' }
  return [q, { ...line, type: 'text', inline: true, show_if: { question: q.code, equals: option.code } }]
}
