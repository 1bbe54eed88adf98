// Lists the views, and the rows of one in pages.

import {byId, count, el, plural} from './dom.js';
import {fill, link, onPage, pager, present} from './pages.js';
import {ask, may} from './requests.js';
import {entityLink, record, userText, value} from './values.js';

const PAGE_ROWS = 10;

async function listRows({view, after}) {
  const {rows, next} = await ask('views/rows', present({view, after, limit: PAGE_ROWS, json: true}));
  const item = row => record('', [el('strong', '', userText(row.key.join(', ')))], entityLink(row.persistenceId), ...value(row.payload));
  return [
    el('h2', '', userText(view)),
    rows.length > 0 ? el('ol', 'records', ...rows.map(item)) : el('p', 'note', 'This view has no rows.'),
    pager('views', {view, after}, next)];
}

function summary(view) {
  const progress = Object.assign(el('progress', ''), {max: Math.max(1, view.total), value: view.done});
  const name = view.ready && may('read') ? link('views', {view: view.name}, view.name) : el('strong', '', view.name);
  return record('view', [name, ...view.types.map(type => userText(type, 'tag'))], plural(view.rows, 'row'),
    view.ready ? '' : el('p', 'note facts-of', progress, ` Being built: ${count(view.done)} of ${count(view.total)} entities`),
    view.failure === null ? '' : el('p', 'bad facts-of', userText(view.failure)));
}

async function listViews() {
  const {views} = await ask('views', {});
  return [views.length > 0 ? el('ol', 'records', ...views.map(summary)) : el('p', 'note', 'The store has no view.')];
}

onPage('views', query => {
  fill(byId('views'), listViews());
  byId('rows').hidden = !query.view;
  if (query.view) fill(byId('rows'), listRows(query));
});
