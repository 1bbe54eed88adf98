// Shows sends, timers and calls, and tries a failing call again. The page lists the stuck ones of all entities.

import {byId, el, localTime, plural} from './dom.js';
import {fill, go, onPage, pager, present} from './pages.js';
import {ask} from './requests.js';
import {classOf, entityLink, record, userText, value} from './values.js';

const PAGE_DELIVERIES = 20;

function retry({persistenceId, number}) {
  const button = el('button', 'quiet retry', 'Try again now');
  const outcome = Object.assign(el('div', ''), {role: 'status'});
  button.dataset.needs = 'change';
  button.addEventListener('click', () => fill(outcome, ask('calls/retry', {}, {body: {deliveries: [{persistenceId, number}]}})
    .then(() => [el('p', 'note', 'The call is due now. Refresh to see its outcome.')])));
  return [button, outcome];
}

export function delivery(it, namesEntity) {
  const what = it.call ? ['Call ', userText(it.call)] : it.timer === null ? ['Send to ', entityLink(it.receiver)] : ['Timer ', userText(it.timer)];
  return record(`delivery ${it.failures > 0 ? 'fails' : ''}`, [el('strong', '', ...what), classOf(it.payload)], `due ${localTime(it.due)}`,
    namesEntity ? el('p', 'facts-of owner', 'of ', entityLink(it.persistenceId)) : '',
    ...value(it.payload),
    el('p', 'note facts-of', `number ${it.number}`, ...(it.key ? [', key ', userText(it.key)] : [])),
    it.failures === 0 ? '' : el('p', 'bad facts-of',
      `Failed ${plural(it.failures, 'time')}; next attempt at ${localTime(it.nextAttempt)}. Last failure: `, userText(it.lastFailure)),
    ...(it.call && it.failures > 0 ? retry(it) : []));
}

async function listStuck({after}) {
  const {deliveries, next, silentShards} = await ask('deliveries', present({limit: PAGE_DELIVERIES, from: after, json: true}));
  return [
    deliveries.length > 0
      ? el('ol', 'records', ...deliveries.map(it => delivery(it, true)))
      : el('p', 'note', 'No send, timer or call was found that fails or is overdue.'),
    silentShards.length > 0 ? el('p', 'bad', `${plural(silentShards.length, 'shard')} did not answer.`) : '',
    pager('deliveries', {after}, next)];
}

onPage('deliveries', query => fill(byId('stuck'), listStuck(query)));
byId('refresh-stuck').addEventListener('click', () => go('deliveries'));
