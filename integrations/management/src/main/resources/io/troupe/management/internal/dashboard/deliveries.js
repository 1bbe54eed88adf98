// Shows sends, timers and calls, and tries a failing call again. The page lists the stuck ones of all entities.

import {byId, el, localTime, plural, words} from './dom.js';
import {fill, go, onPage, pager, present} from './pages.js';
import {ask} from './requests.js';
import {whySilent} from './shards.js';
import {classOf, entityLink, gap, reasonOf, record, userText, value} from './values.js';

const PAGE_DELIVERIES = 20;

let pausedKinds = [];

/** The style sheet then shows the parts of a call that are if-paused, and hides those that are if-running. */
const markPause = item => item.classList.toggle('is-paused', pausedKinds.includes(item.dataset.call));

export function showPauses(calls = []) {
  pausedKinds = calls.filter(it => it.paused).map(it => it.kind);
  document.querySelectorAll('[data-call]').forEach(markPause);
}

function retry({persistenceId, number}) {
  const button = el('button', 'quiet retry if-running', 'Try again now');
  const outcome = Object.assign(el('div', ''), {role: 'status'});
  button.dataset.needs = 'change';
  button.addEventListener('click', () => fill(outcome, ask('calls/retry', {}, {body: {deliveries: [{persistenceId, number}]}})
    .then(() => [el('p', 'note', 'The call is due now. Refresh to see its outcome.')])));
  return [button, outcome];
}

export function delivery(it, namesEntity) {
  const what = it.call ? ['Call ', userText(it.call)] : it.timer === null ? ['Outbox message to ', entityLink(it.receiver)] : ['Timer ', userText(it.timer)];
  const item = record(`delivery ${it.failures > 0 ? 'fails' : ''}`, [el('strong', '', ...what), classOf(it.payload)], `due ${localTime(it.due)}`,
    namesEntity ? el('p', 'facts-of owner', 'of ', entityLink(it.persistenceId)) : '',
    ...value(it.payload),
    el('p', 'note facts-of', `number ${it.number}`, ...(it.key ? [', key ', userText(it.key)] : [])),
    it.failures === 0 ? '' : el('p', 'bad facts-of',
      `Failed ${plural(it.failures, 'time')}: `, userText(reasonOf(it.lastFailure)),
      el('span', 'note facts-of if-running', `The next attempt is at ${localTime(it.nextAttempt)}.`)),
    it.call ? el('p', 'warn facts-of if-paused', ...words('Calls of this kind are paused until `troupe calls resume`.')) : '',
    ...(it.call && it.failures > 0 ? retry(it) : []));
  if (it.call) item.dataset.call = it.call;
  markPause(item);
  return item;
}

async function listStuck({after, trail}) {
  const {deliveries, next, silentShards} = await ask('deliveries', present({limit: PAGE_DELIVERIES, from: after, json: true}));
  return [
    silentShards.length > 0 ? gap(`${whySilent(silentShards)} What fails there is not known.`) : '',
    deliveries.length > 0 ? el('ol', 'records', ...deliveries.map(it => delivery(it, true)))
      : silentShards.length > 0 ? '' : el('p', 'note', 'No failing or overdue outbox message, timer or call was found.'),
    pager('deliveries', {after, trail}, next)];
}

onPage('deliveries', query => fill(byId('stuck'), listStuck(query)));
byId('refresh-stuck').addEventListener('click', () => go('deliveries'));
