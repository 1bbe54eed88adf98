// Shows entities as a table: what fails, the number of events, and the last change.

import {count, el, localTime, plural, table} from './dom.js';
import {link} from './pages.js';
import {entityLink, entityOf, reasonOf, userText} from './values.js';

export const fails = summary => summary.failure !== null || summary.failingDelivery !== null;

/** Returns a cell that says whether an entity or one of its deliveries fails, and then leads to that entity. */
export function statusOf({persistenceId, failure, failingDelivery: it, complete}) {
  const mark = (title, ...text) => Object.assign(link('entity', entityOf(persistenceId), ...text), {className: 'link tag bad', title});
  const marks = [
    ...(failure === null ? [] : [mark(reasonOf(failure), 'cannot recover')]),
    ...(it === null ? [] : [mark(`Failed ${plural(it.failures, 'time')}: ${reasonOf(it.lastFailure)}`, it.call ? userText(it.call) : it.timer === null ? 'outbox message' : 'timer', ' fails')])];
  return marks.length > 0 ? el('td', 'status', ...marks)
    : complete ? el('td', 'status zero', 'no failure')
    : Object.assign(el('td', 'status warn', 'not known'), {title: 'Its node has not answered, or has too many failures or deliveries to look through.'});
}

/** Leaves a type out of the names, if all entities have it. */
export function summaryTable(entities, type) {
  const line = it => el('tr', '',
    el('td', 'name', entityLink(it.persistenceId, it.persistenceId.slice(type ? type.length + 1 : 0))),
    statusOf(it),
    el('td', '', it.revision === null ? plural(it.events, 'event') : `revision ${count(it.revision)}`),
    it.lastChange === null ? el('td', 'zero', 'its events are deleted') : el('td', '', localTime(it.lastChange)));
  const all = table('Entities', ['Entity', 'Status', 'History', 'Last change'], entities.map(line));
  all.classList.add('summaries');
  return all;
}
