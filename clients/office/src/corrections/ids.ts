import { computed, type Ref } from 'vue'

export const splitIds = (value: string) => value.split(' ').filter(Boolean)

/** Lets checkboxes edit a value that holds ids separated by spaces. */
export const useIds = (value: Ref<string>) =>
  computed({ get: () => splitIds(value.value), set: (ids) => (value.value = ids.join(' ')) })
