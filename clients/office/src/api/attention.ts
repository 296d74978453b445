// Whether somebody is at the console. Only a person's input counts, never a timer.

const ANSWERS_INPUT = 10_000 // milliseconds after an input in which a request is taken for its effect

export const attention = { lastInput: Date.now() }

/** A request that is sent now was not caused by a person, and must not prolong the session. */
export const isUnattended = (): boolean => Date.now() - attention.lastInput > ANSWERS_INPUT
