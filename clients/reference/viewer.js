// Shows one audience's part of the API description in Swagger UI.
/* global SwaggerUIBundle */

/** @typedef {{ operationId: string, tags: string[] }} Operation */
/** @typedef {{ audience: string, name: string, description: string, operations: string[] }} Task */
/** @typedef {{ schemas: Record<string, object>, responses: object }} Components */
/** @typedef {{ paths: Record<string, Record<string, Operation>>, components: Components, 'x-tasks': Task[] }} Description */
/** @typedef {(description: Description, path: string[], options: object) => unknown} Resolver */

const audience = new URLSearchParams(location.search).get('for') === 'staff' ? 'staff' : 'resident'

/** @param {string} id */
const findElement = (id) => /** @type {HTMLElement} */ (document.getElementById(id))

/** @param {string} text */
const showStatus = (text) => (findElement('status').textContent = text)

/**
 * @param {string} path
 * @param {object} [body] makes it a POST
 */
async function request(path, body) {
  const headers = { 'Content-Type': 'application/json' }
  const response = await fetch(path, body && { method: 'POST', headers, body: JSON.stringify(body) })
  if (!response.ok) throw new Error(`${path} 返回 ${response.status}`)
  return response.json()
}

/**
 * Keeps the audience's operations, and tags them with their tasks.
 * @param {Description} description
 */
function selectOperations(description) {
  const paths = Object.entries(description.paths).filter(
    ([path]) => path.startsWith('/api/v1/staff/') === (audience === 'staff'),
  )
  const tasks = description['x-tasks'].filter((task) => task.audience === audience)
  for (const operation of paths.flatMap(([, item]) => Object.values(item))) {
    const task = tasks.find((task) => task.operations.includes(operation.operationId))
    if (task) operation.tags = [task.name]
  }
  return { ...description, paths: Object.fromEntries(paths), tags: tasks }
}

/**
 * @param {{ staff: { username: string, password: string }[], resident: object }} logins
 * @returns {Promise<{ token: string }>}
 */
async function logInToDemo({ staff: [{ username, password }], resident }) {
  if (audience === 'staff') return request('/api/v1/staff/session', { username, password })
  const { code } = await request('/_standin/codes', resident)
  return request('/api/v1/auth/wechat', { code })
}

/**
 * Mounts a body's tabs anew at "Try it out", so that they switch from the schema to the editor.
 * @param {unknown} Tabs
 * @param {{ React: { createElement(type: unknown, props: object): unknown } }} system
 * @returns {(props: { isExecute?: boolean }) => unknown}
 */
function openEditorOnTry(Tabs, { React }) {
  return (props) => React.createElement(Tabs, { ...props, key: String(props.isExecute) })
}

/**
 * Gives the resolver only the opened path and its schemas. It takes many seconds to parse the whole description.
 * @param {{ fn: { resolveSubtree: Resolver } }} system
 */
function resolveOnePath({ fn: { resolveSubtree: resolve } }) {
  /** @type {Resolver} */
  const resolveSubtree = (description, path, options) => {
    const paths = path[0] === 'paths' ? { [path[1]]: description.paths[path[1]] } : {}
    /** @type {Components} */
    const components = { ...description.components, schemas: {} }
    const parts = [paths, components.responses]
    for (const part of parts) {
      for (const [, name] of JSON.stringify(part).matchAll(/#\/components\/schemas\/([\w-]+)/g)) {
        if (!components.schemas[name]) parts.push((components.schemas[name] = description.components.schemas[name]))
      }
    }
    return resolve({ ...description, paths, components }, path, options)
  }
  return { fn: { resolveSubtree } }
}

async function start() {
  findElement(audience).setAttribute('aria-current', 'page')
  const spec = selectOperations(await request(audience === 'staff' ? '/openapi.json' : '/openapi-resident.json'))
  const order = spec.tags.flatMap((task) => task.operations)
  /** @param {SwaggerEntry} entry whose own operationId is rewritten once it is opened */
  const rank = (entry) => order.indexOf(spec.paths[entry.get('path')][entry.get('method')].operationId)
  const viewer = SwaggerUIBundle({
    domNode: findElement('viewer'),
    spec,
    plugins: [resolveOnePath, { wrapComponents: { modelExample: openEditorOnTry } }],
    operationsSorter: (a, b) => rank(a) - rank(b),
    docExpansion: audience === 'staff' ? 'none' : 'list',
    deepLinking: true,
    defaultModelRendering: 'model',
    defaultModelExpandDepth: 2,
    defaultModelsExpandDepth: -1,
    validatorUrl: null, // otherwise an outside host
  })
  if (audience === 'staff') viewer.layoutActions.show(['operations-tag', spec.tags[0].name], true)
  showStatus('')

  const demo = await fetch('/_demo/logins')
  if (!demo.ok) return
  const logins = await demo.json()
  findElement('demo').hidden = false
  findElement('demo').onclick = () =>
    logInToDemo(logins).then(
      ({ token }) => {
        viewer.preauthorizeApiKey('bearer', token)
        showStatus('已登录。展开一个接口，点 Try it out，再点 Execute。')
      },
      (error) => showStatus(`登录失败：${error.message}`),
    )
}

start().catch((error) => showStatus(`文档加载失败，请刷新：${error.message}`))
