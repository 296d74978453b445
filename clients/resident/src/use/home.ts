// The answer that fills the home screen. Other pages read the resident's homes and next steps from it.
import { call, type Schema } from '../api/call'
import { readSeen, useQuery } from './query'

type Home = Schema['ResidentHomeBody']

const NAME = 'home'

export const loadHome = (): Promise<Home> => call('get', '/api/v1/me/home', {})

export const useHome = () => useQuery(() => NAME, loadHome)

/** readSeenHome returns the answer that a page showed last, without a request. */
export const readSeenHome = (): Home | undefined => readSeen<Home>(NAME)
