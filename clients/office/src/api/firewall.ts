import { isProblem, overrideMethod, OWN_HEADER } from '../../../resident/src/platform/firewall'
import { Refusal } from './refusal'

/** Sends a request as a GET or a POST. A response that a firewall made in the server's place is thrown as none. */
export async function fetchFromServer(request: Request): Promise<Response> {
  const answer = await fetch(await withOverriddenMethod(request))
  if (await isOurs(answer)) return answer
  const cause = answer.status >= 500 ? '服务器可能正在重启' : '请求可能被防火墙拦截'
  const advice = '您填写的内容还在，请再试一次；仍然不行，请联系管理员。'
  throw new Refusal(0, 'not_reached', `系统没有回应，${cause}（HTTP ${answer.status}）。${advice}`)
}

async function withOverriddenMethod(request: Request): Promise<Request> {
  const { method, url } = overrideMethod(request.method, request.url)
  if (method === request.method) return request
  return new Request(url, {
    method,
    headers: request.headers,
    body: await request.arrayBuffer(),
    signal: request.signal,
  })
}

async function isOurs(answer: Response): Promise<boolean> {
  if (answer.headers.has(OWN_HEADER)) return true
  if (answer.ok) return false
  const body = answer.clone().json()
  return body.then(isProblem, () => false)
}
