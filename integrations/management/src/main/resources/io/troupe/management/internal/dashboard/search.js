// The search field of all pages, and its results: entities by their ids, and rows by their keys.

import {byId, el} from './dom.js';
import {clear, fill, go, link, onPage} from './pages.js';
import {ask} from './requests.js';
import {rowTable} from './rows.js';
import {summaryTable} from './summaries.js';
import {gap, userText} from './values.js';

const card = (...children) => el('section', 'card', ...children);

const listed = names => names.flatMap((name, at) => [at > 0 ? ', ' : '', userText(name)]);

async function search(text) {
  const {entities, more, types, views, silentShards} = await ask('search', {prefix: text, json: true});
  const matching = views.filter(view => view.matches.length > 0);
  const searched = views.filter(view => view.problem === null).map(view => view.name);
  const isEmpty = entities.length === 0 && matching.length === 0;
  return [
    el('h2', 'title', el('span', '', isEmpty ? 'Nothing was found that begins with “' : 'Ids and keys that begin with “', userText(text), '”')),
    silentShards.length === 0 ? '' : gap(`Matches may be missing: ${silentShards.length === 1 ? 'shard' : 'shards'} ${silentShards.join(', ')} did not answer. The page Cluster may say why.`),
    entities.length === 0 ? '' : card(el('h2', '', 'Entities'), summaryTable(entities),
      more ? el('p', 'note', 'There are more. Type more of the id, or list a type under ', link('entities', {}, 'Entities'), '.') : ''),
    ...matching.map(({name, matches, more}) => card(
      el('h2', '', el('span', '', 'View ', userText(name))),
      ...rowTable(name, matches.map(it => ({...it.row, entity: it.entity}))),
      el('p', 'pager', link('views', {view: name, key: text}, more ? 'There are more: show all in the view' : 'Show in the view')))),
    el('div', 'note',
      el('p', '', 'Searched persistence ids', ...(types.length > 0 ? [', the ids of ', ...listed(types)] : []),
        ...(searched.length > 0 ? [', and the keys of ', ...listed(searched)] : []), '. Capitals and spaces count.'),
      ...views.filter(view => view.problem !== null).map(view => el('p', 'warn', 'Not searched in ', userText(view.name), ': ', userText(view.problem), '.')))];
}

onPage('search', ({text}) => {
  if (!text) return clear(byId('found'));
  byId('search-text').value = text;
  fill(byId('found'), search(text));
});

byId('search').addEventListener('submit', submit => {
  submit.preventDefault();
  go('search', {text: byId('search-text').value});
});
