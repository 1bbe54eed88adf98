// Shows the phase, the lag and the differences of a migration from a database.

import {age, byId, count, el, setChildren, words} from './dom.js';
import {ask, onRole} from './requests.js';

const INTERVAL_MILLIS = 2000;
const MAX_IDS = 10;
const LAST_PHASES = ['none', 'complete'];

let askedMillis = -INTERVAL_MILLIS;
let isOver = false;

const value = (text, note, className = '') => el('span', '', el('strong', className, text), el('span', 'note', note));

const firstOf = (all, line) => [...all.slice(0, MAX_IDS).map(line),
  ...(all.length > MAX_IDS ? [el('p', 'note', ...words(`And ${count(all.length - MAX_IDS)} more: see \`troupe migrate status\`.`))] : [])];

function differences({verification, refusedCount}) {
  const found = refusedCount + (verification ? verification.different + verification.failed + verification.behind : 0);
  const note = verification || found > 0 ? 'differences' : 'not verified';
  return value(verification || found > 0 ? count(found) : '–', note, found > 0 ? 'bad' : '');
}

function show(now) {
  isOver = LAST_PHASES.includes(now.phase);
  byId('migration').hidden = isOver;
  const {progress} = now;
  const ids = Object.entries({...now.verification?.findings, ...now.refused});
  setChildren(byId('migration-state'),
    el('p', 'values',
      value(now.phase.replace('-', ' '), 'phase'),
      value(now.lagMillis === null ? '–' : age(now.lagMillis), `${['copying', 'following'].includes(now.phase) ? 'store' : 'database'} lag`),
      differences(now)),
    ...(progress ? [el('p', 'busy', progress.step, progress.total > 0 ? `: ${count(progress.done)} of ${count(progress.total)}` : '')] : []),
    ...(now.problem ? [el('p', 'bad', now.problem)] : []),
    ...firstOf(ids, ([id, why]) => el('p', 'bad', el('code', '', id), `: ${why}`)),
    ...firstOf(now.obstacles, why => el('p', 'bad', 'Holds the cutover up: ', ...words(why))),
    el('p', 'note', 'Next: ', ...words(now.next)));
}

/** Call it whenever the node has shown that it runs. */
export function refreshMigration() {
  if (isOver || performance.now() - askedMillis < INTERVAL_MILLIS) return;
  askedMillis = performance.now();
  ask('migration', {}).then(show, () => { byId('migration').hidden = true; });
}

onRole(() => setChildren(byId('migration-state')));
