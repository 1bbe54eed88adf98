// Lists the views, and shows a range of the rows of one. The address has the range.

import {byId, count, el, plural} from './dom.js';
import {fill, go, link, onPage, pager, present} from './pages.js';
import {ask, may} from './requests.js';
import {rowTable} from './rows.js';
import {reasonOf, record, userText} from './values.js';

const PAGE_ROWS = 50;
const MAX_PARTS = 6;
const ENDS = {from: 'From', to: 'To'};

const form = byId('range');
let view = null;

/** Returns the names of the fields and parameters for one end of the range: from, from2 and so on. */
const namesOf = end => Array.from({length: MAX_PARTS}, (_, at) => at === 0 ? end : `${end}${at + 1}`);

function partsOf(query, end) {
  const all = namesOf(end).map(name => query[name] ?? '');
  return all.slice(0, all.findLastIndex(part => part !== '') + 1);
}

/** Offers a field for each of so many parts of a key. Never takes one away, as it may have the focus. */
function offerParts(parts) {
  for (const end in ENDS) namesOf(end).slice(0, parts).forEach(name => { form.elements[name].hidden = false; });
}

async function listRows(query) {
  const [from, to] = [partsOf(query, 'from'), partsOf(query, 'to')];
  offerParts(Math.max(1, from.length, to.length));
  if ([...from, ...to].includes('')) throw new Error('Keys are ordered by their first part, and then by the next. Fill in the earlier parts too.');
  const {rows, next, entities} = await ask('views/rows', present({
    view: query.view, 'key-begins': query.key, 'key-from': JSON.stringify(from), 'key-to': JSON.stringify(to),
    order: query.order, after: query.after, limit: PAGE_ROWS, json: true, summaries: true}));
  if (query.view === view) offerParts(Math.max(...rows.map(row => row.key.length), 0));
  const isWhole = !query.key && !query.after && from.length + to.length === 0;
  return [
    // Also above the table, as the keyboard has two stops in each line.
    rows.length > PAGE_ROWS / 5 ? pager('views', query, next) : '',
    ...(rows.length > 0 ? rowTable(query.view, rows.map(row => ({...row, entity: entities.find(it => it.persistenceId === row.persistenceId)})))
      : [el('p', 'note', isWhole ? 'This view has no rows.' : 'No row is in this range. Capitals and spaces count here, but not in the search.')]),
    pager('views', query, next)];
}

function summary(view) {
  const progress = Object.assign(el('progress', ''), {max: Math.max(1, view.total), value: view.done});
  const name = view.ready && may('read') ? link('views', {view: view.name}, view.name) : el('strong', '', view.name);
  return record('view', [name, ...view.types.map(type => userText(type, 'tag'))], plural(view.rows, 'row'),
    view.ready ? '' : el('p', 'note facts-of', progress, ` Being built: ${count(view.done)} of ${count(view.total)} entities`),
    view.ready && view.stale ? el('p', 'note facts-of', 'Some rows may be those of a former function, and are to be made again.') : '',
    view.failure === null ? '' : el('p', 'bad facts-of', userText(reasonOf(view.failure))));
}

async function listViews() {
  const {views} = await ask('views', {});
  return [views.length > 0 ? el('ol', 'records', ...views.map(summary)) : el('p', 'note', 'The store has no view.')];
}

onPage('views', query => {
  byId('all-views').hidden = Boolean(query.view);
  byId('view').hidden = !query.view;
  if (!query.view) return fill(byId('views'), listViews());
  if (query.view !== view) form.querySelectorAll('.end input').forEach(field => { field.hidden = true; });
  view = query.view;
  byId('view-name').replaceChildren(userText(view));
  form.querySelectorAll('input').forEach(field => { field.value = query[field.name] ?? ''; });
  form.elements.order.value = query.order ?? '';
  fill(byId('rows'), may('read') ? listRows(query) : Promise.resolve([el('p', 'note', 'The rows need a token with the role read.')]));
});

for (const [end, label] of Object.entries(ENDS)) {
  byId(`range-${end}`).append(...namesOf(end).map((name, at) => Object.assign(el('input', ''), {
    name, hidden: true, placeholder: `Key ${at + 1}`, ariaLabel: `${label}: part ${at + 1} of the key`, autocapitalize: 'off', spellcheck: false})));
}

form.addEventListener('submit', submit => {
  submit.preventDefault();
  go('views', {view, ...Object.fromEntries(new FormData(form))});
});
form.elements.order.addEventListener('change', () => form.requestSubmit());
