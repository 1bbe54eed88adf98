// The search field of all pages, and its results: entities by their ids, and rows by their keys.

import {byId, el} from './dom.js';
import {clear, fill, go, link, onPage} from './pages.js';
import {ask} from './requests.js';
import {rowTable} from './rows.js';
import {whySilent} from './shards.js';
import {fails, summaryTable} from './summaries.js';
import {gap, userText} from './values.js';

const card = (...children) => el('section', 'card', ...children);

const listed = names => names.flatMap((name, at) => [at > 0 ? ', ' : '', userText(name)]);

/** A view takes the text as its keys spell it, so each spelling has a link. */
function viewCard({name, matches, more, beginnings}, text) {
  const label = key => beginnings.length > 1 ? ['Show all of “', userText(key), '”'] : [more ? 'There are more: show all in the view' : 'Show in the view'];
  return card(
    el('h2', '', el('span', '', 'View ', userText(name)), more ? el('span', 'note', `the first ${matches.length} matches`) : ''),
    ...rowTable(name, matches.map(it => ({...it.row, entity: it.entity}))),
    el('p', 'pager', ...(beginnings.length > 0 ? beginnings : [text]).map(key => link('views', {view: name, key}, ...label(key)))));
}

const entityCard = (entities, more) => card(el('h2', '', 'Entities'), summaryTable(entities),
  more ? el('p', 'note', 'There are more. Type more of the id, or list a type under ', link('entities', {}, 'Entities'), '.') : '');

async function search(text) {
  const {entities, more, types, views, silentShards, complete} = await ask('search', {prefix: text, json: true});
  const searched = views.filter(view => view.problem === null).map(view => view.name);
  const cards = [
    ...(entities.length > 0 ? [{first: entities[0], element: entityCard(entities, more)}] : []),
    ...views.filter(view => view.matches.length > 0).map(view => ({first: view.matches[0].entity, element: viewCard(view, text)}))];
  return [
    el('h2', 'title', el('span', '', cards.length === 0 ? 'Nothing was found that begins with “' : 'Ids and keys that begin with “', userText(text), '”')),
    silentShards.length === 0 ? '' : gap(`Matches may be missing. ${whySilent(silentShards)}`),
    complete ? '' : gap('The search could not look through all matches, so a failing entity or another spelling may be missing. Type more.'),
    ...cards.sort((one, other) => fails(other.first) - fails(one.first)).map(it => it.element),
    el('div', 'note',
      el('p', '', 'Searched persistence ids', ...(types.length > 0 ? [', the ids of ', ...listed(types)] : []),
        ...(searched.length > 0 ? [', and the keys of ', ...listed(searched)] : []), '. Capitals and spaces do not count, and what fails comes first.'),
      ...views.filter(view => view.problem !== null).map(view => el('p', 'warn', 'Not searched in ', userText(view.name), ': ', userText(view.problem), '.')))];
}

onPage('search', ({text}) => {
  if (!text?.trim()) return clear(byId('found'));
  byId('search-text').value = text;
  fill(byId('found'), search(text.trim()));
});

byId('search').addEventListener('submit', submit => {
  submit.preventDefault();
  go('search', {text: byId('search-text').value});
});
