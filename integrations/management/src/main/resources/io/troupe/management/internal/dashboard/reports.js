// Lists the failing entities, and the busiest entities and shards. Each asks all nodes, so only a click does it.

import {byId, clock, count, el} from './dom.js';
import {ask, failed, onRole} from './requests.js';
import {sum} from './shards.js';
import {entityLink, userText} from './values.js';

const MAX_FAILING = 20;
const MAX_BUSY = 8;
const STEPS = {event: 'at event', snapshot: 'at snapshot', state: 'at revision', completion: 'after event'};

const named = ({type, id, persistenceId}) => [entityLink(persistenceId || `${type}|${id}`, id), userText(type, 'tag')];

const silence = nodes => nodes.length === 0 ? [] : [el('p', 'bad', `No answer came from ${nodes.join(', ')}, so the list may be incomplete.`)];

async function listFailing() {
  const {entities, total, full, silentNodes} = await ask('entities/failing', {limit: MAX_FAILING});
  const item = it => el('li', 'record',
    el('p', '', ...named(it), el('span', 'note', `${STEPS[it.step]} ${count(it.sequenceNr)}, on ${it.node}`)),
    el('pre', 'bad', it.cause));
  return [
    ...silence(silentNodes),
    el('p', 'note', total === 0 ? 'No entity is known to fail' : `${full || silentNodes.length > 0 ? 'At least ' : ''}${count(total)} cannot recover`, `, as of ${clock(Date.now())}.`,
      ...(total > entities.length ? [' ', el('code', '', 'troupe entities --failing'), ' lists more.'] : [])),
    ...(entities.length > 0 ? [el('ol', 'records', ...entities.map(item))] : [])];
}

const rate = perSecond => perSecond.toLocaleString('en', {maximumFractionDigits: perSecond < 10 ? 1 : 0});

async function listBusiest() {
  const {perSecond, maxError, entities, shards, silentNodes} = await ask('top', {limit: MAX_BUSY});
  const ranking = (title, all, label) => el('div', '', el('h3', 'note', title), el('ol', '', ...all.map(it => {
    const share = el('i', 'first');
    share.style.width = `${100 * it.perSecond / perSecond}%`;
    return el('li', 'facts', el('p', '', ...label(it), el('span', 'note', `${rate(it.perSecond)}/s on ${it.node}`)), el('div', 'bar', share));
  })));
  return [
    ...silence(silentNodes),
    el('p', 'note', `Messages per second: ${sum(perSecond, silentNodes.length === 0, rate)}, as of ${clock(Date.now())}.`,
      maxError > 0 ? ` The rate of an entity may be too low by ${rate(maxError)}.` : ''),
    ...(shards.length === 0 ? [] : [el('div', 'rankings',
      ranking('Entities', entities, named), ranking('Shards', shards, it => [el('strong', '', `Shard ${it.shard}`)]))])];
}

function offer(name, waiting, list) {
  const result = byId(`${name}-list`);
  let open = null;
  onRole(() => {
    open = null;
    result.replaceChildren();
  });
  byId(`list-${name}`).addEventListener('click', async () => {
    if (open !== null) return;
    result.replaceChildren(el('p', 'note', waiting));
    const own = open = list().catch(failure => [failed(failure)]);
    const shown = await own;
    if (own !== open) return;
    open = null;
    result.replaceChildren(...shown);
  });
}

offer('failing', 'Asking …', listFailing);
offer('busiest', 'Counting …', listBusiest);
