// What a share shows. Without a picture WeChat sends a screenshot of the page, with the sender's choice and home.

/**
 * shareCard is the answer of every `onShareAppMessage`. The page itself must name that hook:
 * the compiler enables sharing only for pages in whose source it finds the word.
 */
export function shareCard(title: string, path: string): { title: string; path: string; imageUrl: string } {
  return { title: title || '小区的事，大家一起定', path, imageUrl: '/static/share-card.png' }
}
