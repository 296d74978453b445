// The server knows this worker by its name, and lets it alone compile WebAssembly.
import 'virtual:polyfills'
import 'pdfjs-dist/legacy/build/pdf.worker.mjs'
