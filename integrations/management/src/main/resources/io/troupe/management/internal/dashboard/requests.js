// Calls the node's routes, and asks for its token when one needs that.

import {byId, el} from './dom.js';

const TIMEOUT_MILLIS = 15_000;

export class NeedsToken extends Error {}

/** Returns the answer of a route; null for 404 if that may be. A body is posted. The token stays in its field. */
export async function ask(route, query, {mayLack, body} = {}) {
  const token = byId('token').value.trim();
  if (!/^[ -~]*$/.test(token)) throw new NeedsToken();
  const response = await fetch(`${route}?${new URLSearchParams(query)}`, {
    headers: {...(token && {Authorization: `Bearer ${token}`}), ...(body && {'Content-Type': 'application/json'})},
    ...(body && {method: 'POST', body: JSON.stringify(body)}),
    signal: AbortSignal.timeout(TIMEOUT_MILLIS),
  }).catch(() => { throw new Error('The node does not answer.'); });
  if (response.status === 401) throw new NeedsToken();
  if (response.status === 404 && mayLack) return null;
  const answer = await response.json().catch(() => { throw new Error(`The node does not answer (${response.status}).`); });
  if (!response.ok) throw new Error(answer.detail);
  return answer;
}

/** Returns what the page shows of a failure. */
export function failed(failure) {
  if (!(failure instanceof NeedsToken)) return el('p', 'bad', failure.message);
  const wasAsked = !byId('token-field').hidden;
  byId('token-field').hidden = false;
  byId('token').focus();
  return wasAsked ? el('p', 'bad', 'The node does not accept this token.') : '';
}
