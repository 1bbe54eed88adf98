// Looks up one entity: where it is, its present or durable state, its newest events and snapshot, and its sends
// and timers. Also lists the stuck sends and timers of all entities, and the views with their rows.

import {byId, count, el, plural} from './dom.js';
import {ask, failed, onRole} from './requests.js';

const PAGE_EVENTS = 10;
const PAGE_ROWS = 10;
const MAX_DELIVERIES = 10;

const found = byId('found');
let lastLook = 0;

const localTime = time => new Date(time).toLocaleString('sv');

function record(title, timestamp, payload, tags = []) {
  const text = payload.text === null ? payload.problem : payload.text + (payload.truncated ? ' …' : '');
  return el('li', 'record',
    el('p', '', el('strong', '', title), ...tags.map(tag => el('span', 'tag', tag)),
      el('span', 'note', timestamp ? localTime(timestamp) : '')),
    el('p', 'note facts-of class', payload.type ?? payload.manifest ?? ''),
    el('pre', payload.text === null ? 'bad' : '', text));
}

function delivery(it, namesEntity) {
  const item = record(it.call ? 'Call' : it.timer === null ? 'Send to' : 'Timer', it.due, it.payload);
  item.classList.add('delivery');
  item.querySelector('.note').prepend('due ');
  item.querySelector('strong').append(' ', el('bdi', '', it.call ?? it.timer ?? it.receiver));
  item.append(el('p', 'note facts-of', `number ${it.number}`, ...(namesEntity ? [' of ', el('bdi', '', it.persistenceId)] : [])));
  if (it.key) {
    item.append(el('p', 'note facts-of', 'key ', el('bdi', '', it.key)));
  }
  if (it.failures > 0) {
    item.append(el('p', 'bad facts-of', `Failed ${plural(it.failures, 'time')}; next attempt at ${localTime(it.nextAttempt)}. Last failure: `,
      el('bdi', '', it.lastFailure)));
  }
  return item;
}

async function listStuck() {
  const {deliveries, more, silentShards} = await ask('deliveries', {limit: MAX_DELIVERIES});
  return [
    deliveries.length > 0
      ? el('ol', 'records', ...deliveries.map(it => delivery(it, true)))
      : el('p', 'note', 'No send, timer or call was found that fails or is overdue.'),
    ...(more ? [el('p', 'note', 'These are the oldest: ', el('code', '', 'troupe deliveries'), ' lists more.')] : []),
    ...(silentShards.length > 0 ? [el('p', 'bad', `${plural(silentShards.length, 'shard')} did not answer.`)] : [])];
}

/** Adds the events up to a sequence number, the newest first, and a button for those before. */
async function addEvents(list, which, last) {
  const from = Math.max(1, last - PAGE_EVENTS + 1);
  const events = [];
  for (let next = from; next !== null && next <= last;) {
    const page = await ask('entity/events', {...which, from: next, limit: last - next + 1});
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

/** Never fails, so that the events of a busy entity are still shown. */
function presentState(which, place) {
  return ask('entity/present', which, {mayLack: true}).then(
    state => state !== null ? [record(`Present state, after event ${count(state.sequenceNr)}`, null, state)]
      : place.lastSequenceNr > 0 ? [el('li', 'note', 'No present state: it does not run now, or is no EventSourcedBehavior. Looking does not start it.')] : [],
    failure => [el('li', 'bad', failure.message)]);
}

function mark({request, sequenceNr}) {
  return el('li', 'record mend',
    el('p', '', el('strong', '', 'Mended'), el('span', 'tag', request ?? 'in another store')),
    ...(sequenceNr > 0 ? [el('p', 'note facts-of', `Its state rests on the mend at event ${count(sequenceNr)}.`)] : []));
}

async function describe(which) {
  const place = await ask('entity', which);
  const [present, {snapshots}, state, waiting] = await Promise.all([which.type ? presentState(which, place) : [],
    ask('entity/snapshots', {...which, limit: 1}), ask('entity/state', which, {mayLack: true}), ask('entity/deliveries', {...which, limit: MAX_DELIVERIES})]);
  const list = el('ol', 'records',
    ...(place.mend ? [mark(place.mend)] : []),
    ...present,
    ...waiting.deliveries.map(it => delivery(it, false)),
    ...(waiting.next === null ? [] : [el('li', 'note', 'More sends or timers wait: ', el('code', '', 'troupe entity'), ' lists them.')]),
    ...(state ? [record(`State, revision ${count(state.revision)}`, null, state.payload)] : []),
    ...snapshots.map(it => record(`Snapshot at ${count(it.sequenceNr)}`, it.timestamp, it.payload)));
  await addEvents(list, which, place.lastSequenceNr);
  const leader = place.leader === null ? 'no leader known' : `led by ${place.leader}`;
  return [
    el('p', 'place', el('strong', '', place.persistenceId),
      el('span', 'note', `shard ${place.shard} on ${place.nodes.join(', ')}; ${leader}; ${plural(place.lastSequenceNr, 'event')}`)),
    list.children.length > 0 ? list : el('p', 'note', 'Nothing is stored under this id.')];
}

/** Adds a page of a view's rows, and a button for the next. */
async function addRows(list, view, after) {
  const {rows, next} = await ask('views/rows', {view, limit: PAGE_ROWS, ...(after ? {after} : {})});
  list.append(...rows.map(row => record(el('bdi', '', row.key.join(', ')), null, row.payload, [row.persistenceId])));
  if (next !== null) {
    const more = el('button', 'quiet', 'More rows');
    const item = el('li', '', more);
    more.addEventListener('click', () => {
      item.remove();
      addRows(list, view, next).catch(failure => list.append(el('li', '', failed(failure))));
    });
    list.append(item);
  }
}

async function listRows(view) {
  const list = el('ol', 'records');
  await addRows(list, view, null);
  return [el('p', 'place', el('strong', '', view)), list.children.length > 0 ? list : el('p', 'note', 'This view has no rows.')];
}

function summary(view) {
  const open = el('button', 'quiet', 'Show the rows');
  open.dataset.needs = 'read';
  open.addEventListener('click', () => show(listRows(view.name)));
  const progress = Object.assign(el('progress', ''), {max: Math.max(1, view.total), value: view.done});
  return el('li', 'record view',
    el('p', '', el('strong', '', view.name), ...view.types.map(type => el('span', 'tag', type)), el('span', 'note', plural(view.rows, 'row'))),
    el('p', 'note facts-of', ...(view.ready ? [open] : [progress, ` Being built: ${count(view.done)} of ${count(view.total)} entities`])),
    ...(view.failure === null ? [] : [el('p', 'bad facts-of', el('bdi', '', view.failure))]));
}

async function listViews() {
  const {views} = await ask('views', {});
  return [views.length > 0 ? el('ol', 'records', ...views.map(summary)) : el('p', 'note', 'The store has no view.')];
}

/** Shows the answer to the last question only. */
async function show(answer) {
  const look = ++lastLook;
  found.replaceChildren(el('p', 'note', 'Asking …'));
  const shown = await answer.catch(failure => [failed(failure)]);
  if (look === lastLook) found.replaceChildren(...shown);
}

/** Shows an entity that another part of the page names. */
export function lookInto(type, id, persistenceId) {
  byId('entity-type').value = type;
  byId('entity-id').value = id;
  byId('entity').scrollIntoView();
  show(describe(persistenceId && persistenceId !== `${type}|${id}` ? {'persistence-id': persistenceId} : {type, id}));
}

byId('look').addEventListener('submit', event => {
  event.preventDefault();
  show(describe({type: byId('entity-type').value, id: byId('entity-id').value}));
});
byId('stuck').addEventListener('click', () => show(listStuck()));
byId('views').addEventListener('click', () => show(listViews()));
onRole(() => show(Promise.resolve([])));
