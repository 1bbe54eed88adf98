// Lists the entities of a type, or persistence ids of any form, by prefix and in pages.

import {byId, el} from './dom.js';
import {clear, fill, go, onPage, pager, present} from './pages.js';
import {ask} from './requests.js';
import {summaryTable} from './summaries.js';
import {userText} from './values.js';

const PAGE_IDS = 50;

async function list({type, prefix = '', after, trail}) {
  const {entities, next} = await ask('entities/summaries', {...present({type, after}), prefix, limit: PAGE_IDS});
  return [
    entities.length > 0 ? summaryTable(entities, type)
      : el('p', 'note', 'Nothing is stored under ', userText(type ? `${type}|${prefix}` : prefix), '…'),
    pager('entities', {type, prefix, after, trail, all: !type && !prefix ? true : null}, next)];
}

onPage('entities', query => {
  byId('ids').hidden = !query.type && !query.prefix && !query.all;
  if (byId('ids').hidden) return clear(byId('ids'));
  byId('entity-type').value = query.type ?? '';
  byId('entity-id').value = query.prefix ?? '';
  byId('look').scrollIntoView({block: 'nearest'});
  fill(byId('ids'), list(query));
});

byId('look').addEventListener('submit', event => {
  event.preventDefault();
  const [type, id] = [byId('entity-type').value, byId('entity-id').value];
  if (event.submitter.id === 'open-entity' && id !== '') go('entity', type ? {type, id} : {'persistence-id': id});
  else go('entities', type || id ? {type, prefix: id} : {all: true});
});
