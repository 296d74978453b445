// What follows an act: the next one, or the way home if none waits.
import { computed, type ComputedRef } from 'vue'
import { answered } from '../api/write'
import { goHome, replaceBy } from '../platform/navigate'
import { useHome } from '../use/home'
import { findPlace, listParams, listSteps, type Step } from './steps'

interface NextAct {
  step: ComputedRef<Step | undefined>
  label: ComputedRef<string>
  load: () => Promise<void>
  proceed: () => void
}

/** useNextAct offers the first step. If the target `after` is still a step (a sum to pay), it offers the following. */
export function useNextAct(after: () => string | undefined): NextAct {
  const home = useHome()
  const step = computed<Step | undefined>(() => {
    if (home.at.value < answered.value) return undefined // it may still list what was just done
    const steps = listSteps(home.data.value)
    return steps[steps.map((s) => s.target_id).lastIndexOf(after() ?? '') + 1]
  })
  const label = computed(() => (step.value ? `下一件：${step.value.button}` : '好了'))
  function proceed(): void {
    if (step.value) replaceBy(findPlace(step.value).page, listParams(step.value))
    else goHome()
  }
  return { step, label, load: home.show, proceed }
}
