// Lists the workers of all projections, and pauses, resumes or resets one.

import {age, byId, count, el, millis, plural, setText} from './dom.js';
import {isShown} from './pages.js';
import {ask, failed, may, onRole} from './requests.js';
import {sum} from './shards.js';
import {reasonOf} from './values.js';

const INTERVAL_MILLIS = 3000;

const outcome = byId('projection-outcome');
/** The rows are kept, so that a button does not lose the focus. */
const rows = new Map();
let lastLook = 0;
let counted = {all: 0, failing: 0, complete: false};
let isOld = false;

async function change(action, {name, key}) {
  if (action === 'reset' && !confirm(`The handler of ${name} (${key}) gets all events again, from the beginning. Go on?`)) return;
  outcome.replaceChildren(el('p', 'note', 'Asking …'));
  outcome.replaceChildren(await ask(`projections/${action}`, {}, {body: {name, key}}).then(() => '', failed));
  await look();
}

function newRow(worker) {
  const cells = ['Key', 'State', 'Node', 'Offset', 'Waiting', 'Lag'].map(label => {
    const cell = el('td', '');
    cell.dataset.label = label;
    return cell;
  });
  const toggle = el('button', 'quiet');
  const reset = el('button', 'quiet', 'Reset');
  toggle.addEventListener('click', () => change(toggle.textContent.toLowerCase(), worker));
  reset.addEventListener('click', () => change('reset', worker));
  const buttons = el('td', '', toggle, ' ', reset);
  buttons.dataset.needs = 'change';
  return {cells, toggle, element: el('tr', '', el('th', '', worker.name), ...cells, buttons)};
}

function fill({cells, toggle}, {key, state, failure, node, offset, lag, next}) {
  const where = next ? `, before number ${next.sequenceNr} of ${next.persistenceId} (offset ${next.offset})` : '';
  [key, failure === null ? state : `${state}: ${reasonOf(failure)}${where}`, node ?? '–', offset ?? '–',
    lag === null ? 'not known' : count(lag.waiting) + (lag.more ? '+' : ''),
    lag === null ? 'not known' : lag.millis < 10_000 ? millis(lag.millis) : age(lag.millis),
  ].forEach((text, index) => setText(cells[index], text));
  cells[1].className = state === 'failing' ? 'bad' : '';
  setText(toggle, state === 'paused' ? 'Resume' : 'Pause');
}

function show(workers) {
  const ids = workers.map(it => `${it.name}|${it.key}`);
  if (JSON.stringify(ids) !== JSON.stringify([...rows.keys()])) {
    rows.clear();
    workers.forEach((it, index) => rows.set(ids[index], newRow(it)));
    byId('workers').replaceChildren(...[...rows.values()].map(row => row.element));
  }
  workers.forEach((it, index) => fill(rows.get(ids[index]), it));
}

/** Returns the failure, if there is one. */
async function look() {
  const own = ++lastLook;
  const answer = await ask('projections', {}).catch(failure => failure);
  if (own !== lastLook) return null;
  const hasFailed = answer instanceof Error;
  isOld = hasFailed;
  if (!hasFailed) show(answer.projections);
  showCard();
  return hasFailed ? answer : null;
}

/** Without the token, the page knows only the number of workers. */
function showCard() {
  const {all, failing, complete} = counted;
  byId('worker-table').hidden = rows.size === 0;
  byId('list-workers').hidden = rows.size > 0;
  setText(byId('projections-note'), rows.size === 0 ? `${sum(all, complete, n => plural(n, 'worker'))}${complete || failing > 0 ? `, ${sum(failing, complete)} failing` : ''}`
    : isOld || !complete ? 'as last read: not all shards answer now' : 'of the whole store');
}

byId('list-workers').addEventListener('click', async () => {
  const failure = await look();
  outcome.replaceChildren(failure ? failed(failure) : '');
});

let nextMillis = 0;
let isLooking = false;

onRole(() => {
  lastLook++;
  nextMillis = 0;
  outcome.replaceChildren();
  show([]);
  showCard();
});

/** Reads the projections again if that is due. Call it whenever the node has shown that it runs. */
export async function refreshProjections({projections, point: {complete}}, isReady) {
  counted = {...projections, complete};
  showCard();
  if (!isReady || !isShown('projections') || !may('watch')) return;
  if (isLooking || performance.now() < nextMillis) return;
  isLooking = true;
  await look();
  isLooking = false;
  nextMillis = performance.now() + INTERVAL_MILLIS;
}
