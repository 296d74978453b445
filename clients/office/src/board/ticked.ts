import { ref, shallowRef, watch, type Ref } from 'vue'
import { useRoute } from 'vue-router'
import { asRefusal, type Refusal } from '../api/refusal'
import { loadRows, may, type Board, type BoardItem } from './board'

interface Ticked {
  ticked: Ref<BoardItem[] | undefined> // undefined for a reader who cannot act on estates
  refused: Ref<Refusal | undefined>
}

/** Holds the ticked rows, as fresh as the board also where they are on another page. ?ticked= names the first. */
export function useTicked(board: Ref<Board | undefined>): Ticked {
  const ticked = ref<BoardItem[] | undefined>(may('motions.conduct') ? [] : undefined)
  const refused = shallowRef<Refusal>()
  const named = useRoute().query.ticked
  let asked = typeof named === 'string' ? named.split(',').filter(Boolean) : []

  function replaceRows(fresh: BoardItem[]): void {
    const byId = new Map(fresh.map((row) => [row.estate_id, row]))
    const kept = ticked.value!.filter((row) => !asked.includes(row.estate_id) || !byId.has(row.estate_id))
    ticked.value = [...kept.map((row) => byId.get(row.estate_id) ?? row), ...asked.flatMap((id) => byId.get(id) ?? [])]
    asked = []
  }

  watch(board, async (shown) => {
    if (!shown || !ticked.value) return
    const ids = [...asked, ...ticked.value.map((row) => row.estate_id)]
    try {
      const elsewhere = await loadRows(ids.filter((id) => !shown.items.some((row) => row.estate_id === id)))
      if (shown === board.value) replaceRows([...shown.items, ...elsewhere])
      refused.value = undefined
    } catch (error) {
      refused.value = asRefusal(error)
    }
  })
  return { ticked, refused }
}
