// Looks up one entity: where it is, its newest events, its newest snapshot and its durable state.

import {byId, count, el, plural} from './dom.js';

const PAGE_EVENTS = 10;
const TIMEOUT_MILLIS = 15_000;

const found = byId('found');
let lastLook = 0;

class NeedsToken extends Error {}

/** Returns the answer of a route below entity; null for 404 if that may be. The token stays in its field. */
async function ask(route, query, mayLack) {
  const token = byId('token').value.trim();
  if (!/^[ -~]*$/.test(token)) throw new NeedsToken();
  const response = await fetch(`entity${route}?${new URLSearchParams(query)}`, {
    headers: token === '' ? {} : {Authorization: `Bearer ${token}`},
    signal: AbortSignal.timeout(TIMEOUT_MILLIS),
  }).catch(() => { throw new Error('The node does not answer.'); });
  if (response.status === 401) throw new NeedsToken();
  if (response.status === 404 && mayLack) return null;
  const answer = await response.json().catch(() => { throw new Error(`The node does not answer (${response.status}).`); });
  if (!response.ok) throw new Error(answer.detail);
  return answer;
}

function record(title, timestamp, payload, tags = []) {
  const text = payload.text === null ? payload.problem : payload.text + (payload.truncated ? ' …' : '');
  return el('li', 'record',
    el('p', '', el('strong', '', title), ...tags.map(tag => el('span', 'tag', tag)),
      el('span', 'note', timestamp ? new Date(timestamp).toLocaleString('sv') : '')),
    el('pre', payload.text === null ? 'bad' : '', text));
}

/** Adds the events up to a sequence number, the newest first, and a button for those before. */
async function addEvents(list, which, last) {
  const from = Math.max(1, last - PAGE_EVENTS + 1);
  const events = [];
  for (let next = from; next !== null && next <= last;) {
    const page = await ask('/events', {...which, from: next, limit: last - next + 1});
    events.push(...page.events.filter(event => event.sequenceNr <= last));
    next = page.next;
  }
  list.append(...events.reverse().map(event => record(`Event ${count(event.sequenceNr)}`, event.timestamp, event.payload, event.tags)));
  if (from > 1 && events.at(-1)?.sequenceNr === from) {
    const older = el('button', 'quiet', 'Older events');
    const item = el('li', '', older);
    older.addEventListener('click', () => {
      item.remove();
      addEvents(list, which, from - 1).catch(failure => list.append(el('li', '', failed(failure))));
    });
    list.append(item);
  }
}

async function describe(which) {
  const place = await ask('', which);
  const [{snapshots}, state] = await Promise.all([ask('/snapshots', {...which, limit: 1}), ask('/state', which, true)]);
  const list = el('ol', 'records',
    ...(state ? [record(`State, revision ${count(state.revision)}`, null, state.payload)] : []),
    ...snapshots.map(it => record(`Snapshot at ${count(it.sequenceNr)}`, it.timestamp, it.payload)));
  await addEvents(list, which, place.lastSequenceNr);
  const leader = place.leader === null ? 'no leader known' : `led by ${place.leader}`;
  return [
    el('p', 'place', el('strong', '', place.persistenceId),
      el('span', 'note', `shard ${place.shard} on ${place.nodes.join(', ')}; ${leader}; ${plural(place.lastSequenceNr, 'event')}`)),
    list.children.length > 0 ? list : el('p', 'note', 'Nothing is stored under this id.')];
}

function failed(failure) {
  if (!(failure instanceof NeedsToken)) return el('p', 'bad', failure.message);
  const wasAsked = !byId('token-field').hidden;
  byId('token-field').hidden = false;
  byId('token').focus();
  return wasAsked ? el('p', 'bad', 'The node does not accept this token.') : '';
}

byId('look').addEventListener('submit', async event => {
  event.preventDefault();
  const look = ++lastLook;
  found.replaceChildren(el('p', 'note', 'Asking …'));
  const shown = await describe({type: byId('entity-type').value, id: byId('entity-id').value}).catch(failure => [failed(failure)]);
  if (look === lastLook) found.replaceChildren(...shown);
});
