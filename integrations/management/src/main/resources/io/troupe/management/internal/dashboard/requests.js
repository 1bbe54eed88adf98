// Calls the node's routes, and knows what the token allows.

import {byId, el, setText, words} from './dom.js';

const TIMEOUT_MILLIS = 15_000;
const TYPING_MILLIS = 400;
/** The page checks its token so often, and so forgets its data soon after the token is revoked. */
const RECHECK_MILLIS = 5000;
const ROLES = ['watch', 'read', 'change'];
const ALLOWED = {watch: 'may watch', read: 'may read data', change: 'may read data and change'};
const TOKEN_KEY = 'troupe-token';

let role = null;
let isRoleKnown = false;
let lastCheck = 0;
let checkedMillis = 0;
let typing = null;
/** Follows its field when the typing pauses, so that no part of a token is sent. */
let token = inTab(storage => storage.getItem(TOKEN_KEY)) ?? '';

export class NeedsToken extends Error {}

/** Uses the storage that ends with the tab. If the browser forbids that storage, a sign-in lasts until the next reload. */
function inTab(use) {
  try {
    return use(sessionStorage);
  } catch {
    return null;
  }
}

/** Returns the answer of a route; null for 404 if that may be. A body is posted. */
export async function ask(route, query, {mayLack, body} = {}) {
  if (!/^[ -~]*$/.test(token)) throw new NeedsToken();
  const response = await fetch(`${route}?${new URLSearchParams(query)}`, {
    headers: {...(token && {Authorization: `Bearer ${token}`}), ...(body && {'Content-Type': 'application/json'})},
    ...(body && {method: 'POST', body: JSON.stringify(body)}),
    signal: AbortSignal.timeout(TIMEOUT_MILLIS),
  }).catch(failure => {
    throw new Error(failure.name === 'TimeoutError' ? `No answer has come within ${TIMEOUT_MILLIS / 1000} s. The page Cluster may say why.` : 'The node does not answer.');
  });
  if ([401, 403].includes(response.status) && route !== 'role') checkRole();
  if (response.status === 401) throw new NeedsToken();
  if (response.status === 404 && mayLack) return null;
  const answer = await response.json().catch(() => { throw new Error(`The node does not answer (${response.status}).`); });
  if (!response.ok) throw new Error(answer.detail, {cause: response.status});
  return answer;
}

/** Returns what the page shows of a failure. */
export function failed(failure) {
  return el('p', 'bad', ...words(failure instanceof NeedsToken ? 'The node does not accept this token.' : failure.message));
}

/** Returns whether the caller has this role, or a higher one. The style sheet hides each element whose data-needs is higher. */
export const may = needed => ROLES.indexOf(role) >= ROLES.indexOf(needed);

/** Calls the listener when the role has changed, so that it can remove what the old role has seen. */
export const onRole = listener => document.addEventListener('role', listener);

async function checkRole() {
  const own = ++lastCheck;
  isRoleKnown = true;
  checkedMillis = performance.now();
  const answer = await ask('role', {}).catch(failure => failure);
  if (own !== lastCheck) return;
  const hasFailed = answer instanceof Error;
  isRoleKnown = !hasFailed || answer instanceof NeedsToken || answer.cause === 403;
  if (isRoleKnown) inTab(storage => hasFailed || token === '' ? storage.removeItem(TOKEN_KEY) : storage.setItem(TOKEN_KEY, token));
  const before = role;
  role = answer.role ?? null;
  document.body.dataset.may = ROLES.filter(may).join(' ');
  byId('token-field').hidden = token === '' && may('change');
  byId('role').className = hasFailed ? 'bad' : 'note';
  setText(byId('role'), hasFailed ? failed(answer).textContent
    : role === null ? 'Entities, views and projections need a token.' : `${answer.name.replace(/^token:/, '')} ${ALLOWED[role]}.`);
  if (role !== before) document.dispatchEvent(new Event('role'));
}

/** Asks for the role, unless the node has just told it. Call it whenever the node has shown that it runs. */
export function refreshRole() {
  if (!isRoleKnown || (token !== '' && role !== null && performance.now() - checkedMillis > RECHECK_MILLIS)) checkRole();
}

byId('token').addEventListener('input', () => {
  clearTimeout(typing);
  typing = setTimeout(() => {
    token = byId('token').value.trim();
    inTab(storage => storage.removeItem(TOKEN_KEY));
    checkRole();
  }, TYPING_MILLIS);
});
byId('token').value = token;
refreshRole();
