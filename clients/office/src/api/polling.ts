import { onScopeDispose } from 'vue'
import { session } from './session'

/** Repeats work while its component is shown. It rests during a log-out, or its requests would pile up. */
export function usePolling(work: () => unknown, milliseconds: number): void {
  const timer = window.setInterval(() => session.ended || work(), milliseconds)
  onScopeDispose(() => clearInterval(timer))
}
