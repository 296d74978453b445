import { shallowRef } from 'vue'
import { api, want, writeCount, type Schema } from '../api/client'

type Todo = Schema['StaffTodoBody']

/** The day's work as the menu or 今日待办 last read it. */
export const lastTodo = shallowRef<Todo>()
let writesAtLoad = 0
let loadedAt = Date.now()
const FRESH_FOR = 3 * 60_000 // milliseconds

export async function loadTodo(): Promise<Todo> {
  lastTodo.value = await want(api.GET('/api/v1/staff/todo'))
  writesAtLoad = writeCount.value
  loadedAt = Date.now()
  return lastTodo.value
}

export const isTodoStale = (): boolean => writeCount.value !== writesAtLoad || Date.now() - loadedAt > FRESH_FOR
