// The page of one entity: its place, its timeline, and its state now or after a chosen event.

import {byId, count, el, plural} from './dom.js';
import {addressOf, fill, go, isShown, link, onPage, present, refill} from './pages.js';
import {ask, may} from './requests.js';
import {timeline} from './timeline.js';
import {changedValue, classOf, userText, value} from './values.js';

let which = {};
let query = {};
/** The address of the timeline that is shown. The choice of one of its events reads it again, but keeps it in sight. */
let listed = null;

const title = (text, payload, ...more) => el('h2', '', el('span', '', text, ' ', classOf(payload)), ...more);

/** Without a recovered state, the stored state or the running entity may still tell. */
async function presentState(entity) {
  const {sequenceNr, state} = await ask('entity/recovered', {...entity, json: true});
  if (state.type !== null || state.text !== null) {
    return [title('Present state', state, el('span', 'note', `sequence number ${count(sequenceNr)}`)), ...value(state)];
  }
  const stored = await ask('entity/state', {...entity, json: true}, {mayLack: true});
  const running = stored || !entity.type ? null : await ask('entity/present', entity).catch(() => null);
  return [title('Present state', state), ...value(state),
    ...(stored ? [el('h3', '', `As stored, at revision ${count(stored.revision)}`), ...value(stored.payload)] : []),
    ...(running ? [el('h3', '', `In the running entity, after event ${count(running.sequenceNr)}`), ...value(running)] : [])];
}

async function stateAfter(entity, {event, to}) {
  const {sequenceNr, state, before} = await ask('entity/recovered', {...entity, event, json: true});
  return [title(`State after event ${count(sequenceNr)}`, state, link('entity', {...entity, to}, 'Show the present')), ...changedValue(before, state)];
}

function heading({type, id}, {persistenceId, shard, nodes, leader, lastSequenceNr, mend}) {
  return [
    el('h2', '', ...(type ? [link('entities', {type}, userText(type)), ' ', userText(id)] : [userText(persistenceId)])),
    el('p', 'note', `shard ${shard} on ${nodes.join(', ')}; ${leader === null ? 'no leader known' : `led by ${leader}`}`,
      lastSequenceNr === null ? '' : `; ${plural(lastSequenceNr, 'event')}`),
    mend ? el('p', 'mended', `Repaired: ${mend.request ?? 'in another store'}.`,
      mend.sequenceNr > 0 ? ` Its state is based on the repair at event ${count(mend.sequenceNr)}.` : '') : ''];
}

const events = () => [...byId('timeline').querySelectorAll('.event')];

const markChosen = () => events().forEach(it => { it.ariaCurrent = it.dataset.event === query.event ? 'true' : null; });

/** Keeps the focus on its event, if the timeline has changed meanwhile. */
async function readTimeline(put) {
  const [entity, wanted] = [which, query];
  const focused = document.activeElement.closest('.event')?.dataset.event;
  const place = ask('entity', entity);
  put(byId('place'), place.then(it => heading(entity, it)));
  await put(byId('timeline'), place.then(it => timeline(entity, wanted, it)));
  markChosen();
  if (document.activeElement === byId('timeline')) events().find(it => it.dataset.event === focused)?.querySelector('a').focus({preventScroll: true});
}

function show(wanted) {
  query = wanted;
  const entity = which = present({type: query.type, id: query.id, 'persistence-id': query['persistence-id']});
  const address = addressOf('entity', {...entity, to: query.to});
  readTimeline(address === listed && events().some(it => it.dataset.event === query.event) ? refill : fill);
  listed = address;
  markChosen();
  fill(byId('state'), query.event ? stateAfter(entity, query) : presentState(entity)).then(() => {
    // On a phone, the state stands above the timeline.
    if (query.event && getComputedStyle(byId('state')).position !== 'sticky') byId('state').scrollIntoView();
  });
}

onPage('entity', show);
document.addEventListener('visibilitychange', () => {
  if (document.hidden || !isShown('entity') || !may('read')) return;
  readTimeline(refill);
  if (!query.event) refill(byId('state'), presentState(which));
});
byId('refresh-entity').addEventListener('click', () => {
  listed = null;
  show(query);
});
byId('jump').addEventListener('submit', submit => {
  submit.preventDefault();
  go('entity', {...which, event: byId('event-number').valueAsNumber});
});
