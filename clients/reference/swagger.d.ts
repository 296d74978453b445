// The part of Swagger UI's bundle that the viewer uses.
interface SwaggerEntry {
  get(key: 'path' | 'method'): string
}

declare function SwaggerUIBundle(options: {
  operationsSorter(a: SwaggerEntry, b: SwaggerEntry): number
  [option: string]: unknown
}): {
  preauthorizeApiKey(scheme: string, token: string): void
  layoutActions: { show(part: string[], shown: boolean): void }
}
