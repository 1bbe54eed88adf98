// Shows the nodes, what has changed, the entity types, and the counts of sends, timers and calls.

import {age, byId, bytes, clock, colorOf, dayAndClock, el, setChildren, words} from './dom.js';
import {link} from './pages.js';
import {pointAt} from './ring.js';
import {sum, whyIncomplete} from './shards.js';
import {userText} from './values.js';

const rows = new Map();
let layout = '';
let typeNames = '';

function newRow(name) {
  const facts = el('div', 'facts');
  const row = el('li', '', el('i', 'dot'), facts);
  row.dataset.node = name;
  facts.addEventListener('pointerenter', event => pointAt(event.pointerType === 'mouse' ? name : null));
  facts.addEventListener('pointerleave', () => pointAt(null));
  return row;
}

function fillRow(node, cluster) {
  const share = (className, shards) => {
    const bar = el('i', className);
    bar.style.width = `${100 * shards / Math.max(1, cluster.shards.length)}%`;
    return bar;
  };
  const leads = cluster.shards.filter(shard => shard.leader === node.name).length;
  const holds = cluster.shards.filter(shard => shard.nodes.includes(node.name)).length;
  const tags = [
    node.name === cluster.node && el('span', 'tag', 'this node'),
    !node.reachable && el('span', 'tag bad', 'away'),
    node.drained && el('span', 'tag', 'draining')].filter(Boolean);
  const row = rows.get(node.name);
  row.className = `node ${colorOf(node.name)} ${node.reachable ? '' : 'is-away'}`;
  row.querySelector('.facts').replaceChildren(
    el('p', '', el('strong', 'name', node.name), ...tags, el('span', 'note', `leads ${leads} of ${holds}`)),
    el('div', 'bar', share('holds', holds), share('leads', leads)));
}

/** A node keeps its row, so that the pointer and the focus stay where they are. */
export function showNodes(cluster) {
  const wanted = JSON.stringify(cluster.nodes.map(node => [node.name, node.rack]));
  if (wanted !== layout) {
    layout = wanted;
    const kept = new Map(rows);
    rows.clear();
    cluster.nodes.forEach(node => rows.set(node.name, kept.get(node.name) ?? newRow(node.name)));
    const racks = [...new Set(cluster.nodes.map(node => node.rack))].sort();
    byId('nodes').replaceChildren(...racks.map(rack => el('div', 'rack',
      racks.join() === '' ? '' : el('h3', '', rack === '' ? 'no rack' : `rack ${rack}`),
      el('ul', '', ...cluster.nodes.filter(node => node.rack === rack).map(node => rows.get(node.name))))));
  }
  cluster.nodes.forEach(node => fillRow(node, cluster));
}

export function showGone(gone) {
  byId('gone').hidden = gone.length === 0;
  setChildren(byId('gone'), ...gone.map(node => el('li', 'node is-away', el('i', 'dot'), el('div', 'facts', el('p', '',
    el('strong', 'name', node.name), el('span', node.replaced ? 'tag bad' : 'tag', 'gone'),
    el('span', 'note', `${node.replaced ? 'replaced' : 'left'} at ${dayAndClock(node.time)}`))))));
}

export function showChanges(changes) {
  byId('changes').replaceChildren(...(changes.length > 0
    ? [...changes].reverse().map(change => el('li', change.kind, el('time', '', clock(change.time)), el('span', '', change.text)))
    : [el('li', 'note', 'Nothing has changed since this node started.')]));
}

function cell(label, value, isBad, text) {
  const element = el('td', value === 0 ? 'zero' : isBad ? 'bad' : '', text);
  element.dataset.label = label; // a phone has no room for the table's head
  return element;
}

const KINDS = [['sharded-daemon-process-', 'daemon'], ['troupe-singleton-', 'singleton']];

/** The type of a daemon process or a singleton has its own name after a long prefix. */
function nameOf(type) {
  const [prefix, kind] = KINDS.find(([prefix]) => type.startsWith(prefix)) ?? [''];
  const name = userText(type.slice(prefix.length));
  return Object.assign(el('th', '', kind || type === '(other)' ? name : link('entities', {type}, name), ...(kind ? [' ', el('span', 'tag', kind)] : [])), {title: type});
}

/** Messages wait and fail on any node, so these sums also lack a part if a node that runs sends no figures. */
export function showTypes(now, own, nodes) {
  const isComplete = now.point.complete && nodes.every(node => !node.reachable || now.counted.includes(node.name));
  const figure = (label, value, isBad) => cell(label, value, isBad, sum(value, isComplete));
  const types = now.types.filter(type => type.name !== '(other)' || Object.values(type).some(value => value > 0));
  const table = byId('types');
  // A type keeps its row, so that its link keeps the focus.
  if (types.length !== table.rows.length || types.some((type, index) => table.rows[index].firstChild.title !== type.name)) {
    table.replaceChildren(...types.map(type => el('tr', '', nameOf(type.name))));
  }
  types.forEach((type, index) => {
    table.rows[index].querySelectorAll('td').forEach(old => old.remove());
    table.rows[index].append(
      figure('Active', type.entities), figure('Messages/s', type.messages), figure('Events/s', type.events),
      figure('Held', type.held, true), figure('Dropped', type.dropped, true), figure('Refused', type.refused, true),
      figure('Timed out', type.timedOut, true));
  });
  byId('disk').textContent = own.dataBytes === null ? '' : `this node has ${bytes(own.dataBytes)} on disk, and ${bytes(own.freeBytes)} free`;

  const names = now.types.map(type => type.name).filter(name => name !== '(other)');
  if (JSON.stringify(names) !== typeNames) {
    typeNames = JSON.stringify(names);
    byId('type-names').replaceChildren(...names.map(name => new Option(name, name)));
    if (names.length === 1 && byId('entity-type').value === '' && byId('ids').hidden) byId('entity-type').value = names[0];
  }
}

export function showDeliveries({deliveries: now, point: {complete}}) {
  const figure = (label, value, isBad, format) => el('span', '',
    el('strong', isBad ? 'bad' : complete ? '' : 'warn unknown', sum(value, complete, format)), el('span', 'note', label));
  byId('deliveries').replaceChildren(
    figure('outbox messages waiting', now.sends), figure('timers waiting', now.timers),
    figure('failing', now.failing, now.failing > 0), figure('oldest due', now.oldestDueMillis, false, age));
  setChildren(byId('uncounted'), ...(complete ? [] : [el('p', 'gap', ...words(whyIncomplete()))]));
  byId('failing-count').hidden = now.failing === 0 && complete;
  byId('failing-count').className = `tag ${now.failing > 0 ? 'bad' : 'warn'}`;
  byId('failing-count').textContent = now.failing > 0 ? `${sum(now.failing, complete)} failing` : sum(0, complete);
  const calls = now.calls ?? [];
  byId('call-kinds').hidden = calls.length === 0;
  byId('calls').replaceChildren(...calls.map(({kind, waiting, failing, paused}) => el('tr', '',
    el('th', '', kind), cell('Waiting', waiting, false, sum(waiting, complete)), cell('Failing', failing, true, sum(failing, complete)),
    cell('State', paused, paused, paused ? 'paused' : 'running'))));
}
