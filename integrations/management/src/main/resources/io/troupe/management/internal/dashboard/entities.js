// Lists the ids of a type, by prefix and in pages.

import {byId, el} from './dom.js';
import {clear, fill, go, link, onPage, pager, present} from './pages.js';
import {ask} from './requests.js';
import {userText} from './values.js';

const PAGE_IDS = 50;

async function listIds({type, prefix, after}) {
  const {ids, next} = await ask('entities', present({type, prefix, after, limit: PAGE_IDS}));
  return [
    ids.length > 0 ? el('ol', 'ids', ...ids.map(id => el('li', '', link('entity', {type, id}, userText(id)))))
      : el('p', 'note', 'Nothing is stored under ', userText(`${type}|${prefix ?? ''}`), '…'),
    pager('entities', {type, prefix, after}, next)];
}

onPage('entities', query => {
  if (!query.type) return clear(byId('ids'));
  byId('entity-type').value = query.type;
  byId('entity-id').value = query.prefix ?? '';
  byId('look').scrollIntoView({block: 'nearest'});
  fill(byId('ids'), listIds(query));
});

byId('look').addEventListener('submit', event => {
  event.preventDefault();
  const [type, id] = [byId('entity-type').value, byId('entity-id').value];
  if (event.submitter.id === 'open-entity' && id !== '') go('entity', {type, id});
  else go('entities', {type, prefix: id});
});
