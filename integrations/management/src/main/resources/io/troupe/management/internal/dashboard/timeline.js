// Makes one page of an entity's timeline, the newest first: what still waits, and then its events with their mends.

import {delivery} from './deliveries.js';
import {count, el, localTime} from './dom.js';
import {link} from './pages.js';
import {ask} from './requests.js';
import {whySilent} from './shards.js';
import {classOf, gap, record, userText, value} from './values.js';

const PAGE_EVENTS = 20;
const MAX_DELIVERIES = 10;

async function eventsIn(which, from, to) {
  const events = [];
  for (let next = from; next !== null && next <= to;) {
    const page = await ask('entity/events', {...which, from: next, limit: to - next + 1, json: true});
    events.push(...page.events.filter(event => event.sequenceNr <= to));
    next = page.next;
  }
  return events;
}

async function waiting(which) {
  const {deliveries, next} = await ask('entity/deliveries', {...which, limit: MAX_DELIVERIES, json: true});
  return [
    ...deliveries.sort((a, b) => Date.parse(b.due) - Date.parse(a.due)).map(it => delivery(it, false)),
    ...(next === null ? [] : [el('li', '', gap('More outbox messages or timers wait: `troupe entity` lists them.'))])];
}

function event({sequenceNr, timestamp, tags, payload}, address, mends) {
  const isTakenBack = mends.some(({at, to}) => to !== null && to < sequenceNr && sequenceNr <= at);
  const item = record('event', [
    link('entity', {...address, event: sequenceNr}, `Event ${count(sequenceNr)} `, classOf(payload)),
    ...tags.map(tag => userText(tag, 'tag')), isTakenBack ? el('span', 'tag bad', 'taken back') : ''], localTime(timestamp), ...value(payload));
  item.dataset.event = sequenceNr;
  return item;
}

const mend = ({at, to}) => record('mend', [el('strong', '', 'Repair')], '', el('p', 'facts-of',
  to === null ? 'It is not known which of the earlier events count.'
    : to === at ? 'No event was taken back.' : `The state went back to event ${count(to)}.`));

const snapshot = it => el('li', 'record', el('details', '', el('summary', '', `Snapshot at ${count(it.sequenceNr)}`), ...value(it.payload)));

/** Returns the last event of a page: the wanted one, unless the chosen event would not be on that page. */
function endOf(query, last) {
  const to = Math.min(last, /^[1-9]\d*$/.test(query.to) ? Number(query.to) : last);
  const chosen = /^[1-9]\d*$/.test(query.event) ? Number(query.event) : to;
  return chosen <= to && chosen > to - PAGE_EVENTS ? to : Math.min(last, chosen + PAGE_EVENTS / 2);
}

export async function timeline(which, query, place) {
  const last = place.lastSequenceNr;
  if (last === null) return [gap(whySilent([place.shard]))];
  const to = endOf(query, last);
  const from = Math.max(1, to - PAGE_EVENTS + 1);
  // One after the other, as a node runs only a few reads at a time for all its viewers.
  const events = await eventsIn(which, from, to);
  const open = to === last ? await waiting(which) : [];
  const {snapshots} = await ask('entity/snapshots', {...which, ...(to < last && {from: to}), limit: 1, json: true});
  const {mends} = place.mend ? await ask('entity/mends', which) : {mends: []};
  const first = events[0]?.sequenceNr ?? to + 1;
  const isEnd = from === 1 || first > from;
  const past = [
    ...mends.filter(it => it.at <= to).map(it => [it.at, mend(it)]),
    ...snapshots.map(it => [it.sequenceNr, snapshot(it)]),
    ...events.map(it => [it.sequenceNr, event(it, {...which, to: query.to}, mends)]),
  ].filter(([at]) => isEnd || at >= from).sort(([a], [b]) => b - a).map(([, item]) => item);
  return [
    open.length + past.length > 0 ? el('ol', 'records timeline', ...open, ...past) : el('p', 'note', 'No event is stored here, and nothing waits.'),
    first > from ? gap(`The events up to ${count(first - 1)} are deleted.`) : '',
    el('p', 'pager',
      to < last ? link('entity', {...which, to: to + PAGE_EVENTS < last ? to + PAGE_EVENTS : null}, 'Newer events') : '',
      isEnd ? '' : link('entity', {...which, to: from - 1}, 'Older events'))];
}
