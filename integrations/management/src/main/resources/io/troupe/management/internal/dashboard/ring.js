// Draws the shards as a ring: outside each one's leader, inside its followers and the nodes that it moves to.

import {byId, colorOf, el, plural, svg} from './dom.js';

const OUTER = 178;
const LEADER_WIDTH = 36;
const FOLLOWERS_WIDTH = 45;
const TRACK_GAP = 3;
const MAX_NUMBERED = 61;

const ring = byId('ring');
const center = byId('ring-center');
let cluster = {nodes: [], shards: []};
let sectors = [];
let pointedShard = null;
let pointedNode = null;

const at = (radius, angle) => [radius * Math.sin(angle), -radius * Math.cos(angle)].map(it => it.toFixed(2));

function arc(shard, shards, outer, inner) {
  const step = 2 * Math.PI / shards;
  const gap = radius => Math.min(step / 5, 1.6 / radius);
  const from = radius => at(radius, shard * step + gap(radius));
  const to = radius => at(radius, (shard + 1) * step - gap(radius));
  const large = step > Math.PI ? 1 : 0;
  return `M${from(outer)}A${outer},${outer} 0 ${large} 1 ${to(outer)}L${to(inner)}A${inner},${inner} 0 ${large} 0 ${from(inner)}Z`;
}

/** Returns the cells of a shard from the outside in. The first has no node while no leader is known. */
function cellsOf(shard) {
  const isAway = name => cluster.nodes.some(node => node.name === name && !node.reachable);
  const others = [...new Set([...[...shard.nodes].sort(), ...shard.movingTo])].filter(node => node !== shard.leader);
  const kindOf = node => isAway(node) ? 'away' : shard.nodes.includes(node) ? 'follower' : 'arriving';
  const first = shard.leader === null ? {kind: shard.served ? 'unled' : 'down'} : {kind: 'leader', node: shard.leader};
  return [first, ...others.map(node => ({kind: kindOf(node), node}))];
}

function newSector(number, shards) {
  const group = svg('g', {class: 'shard', 'data-shard': number});
  const hit = svg('path', {class: 'hit', d: arc(number, shards, OUTER + 20, OUTER - LEADER_WIDTH - FOLLOWERS_WIDTH)});
  const cells = svg('g', {});
  group.append(hit, cells);
  if (shards <= MAX_NUMBERED) {
    const [x, y] = at(OUTER + 12, (number + 0.5) * 2 * Math.PI / shards);
    group.append(svg('text', {x, y}, String(number)));
  }
  group.addEventListener('pointerenter', () => { pointedShard = number; draw(); });
  group.addEventListener('pointerleave', event => {
    if (event.pointerType === 'mouse') { pointedShard = null; draw(); }
  });
  return {group, cells};
}

/** Keeps the cells that exist, so that their colors fade from one node's to the next. */
function drawSector(shard, number) {
  const {group, cells} = sectors[number];
  const wanted = cellsOf(shard);
  while (cells.children.length > wanted.length) cells.lastChild.remove();
  while (cells.children.length < wanted.length) cells.append(svg('path', {}));
  const width = FOLLOWERS_WIDTH / Math.max(3, wanted.length - 1);
  wanted.forEach(({kind, node}, track) => {
    const outer = track === 0 ? OUTER : OUTER - LEADER_WIDTH - TRACK_GAP - (track - 1) * width;
    const inner = track === 0 ? OUTER - LEADER_WIDTH : outer - width + TRACK_GAP;
    const isFaint = pointedNode !== null && node !== pointedNode;
    cells.children[track].setAttribute('d', arc(number, sectors.length, outer, inner));
    cells.children[track].setAttribute('class', `cell ${kind} ${node ? colorOf(node) : ''} ${isFaint ? 'faint' : ''}`);
  });
  group.classList.toggle('pointed', number === pointedShard);
}

function describeAll() {
  const {shards} = cluster;
  const down = shards.filter(shard => !shard.served).length;
  const moving = shards.filter(shard => shard.movingTo.length > 0).length;
  const state = down > 0 ? el('span', 'bad', `${down} not served`)
    : moving > 0 ? el('span', 'busy', `${moving} moving`)
    : el('span', 'note', `${plural(Math.min(...shards.map(shard => shard.nodes.length)), 'replica')} each`);
  return [el('strong', 'big', String(shards.length)), el('span', '', 'shards'), state];
}

function describeOne(number) {
  const words = {leader: 'leads', follower: 'follows', arriving: 'moving in', away: 'away', unled: 'no leader known', down: 'no majority'};
  const line = ({kind, node}) => node
    ? el('span', `line ${colorOf(node)}`, el('i', 'dot'), el('span', 'name', node), el('span', 'note', words[kind]))
    : el('span', kind === 'down' ? 'bad' : 'note', words[kind]);
  return [el('strong', '', `Shard ${number}`), ...cellsOf(cluster.shards[number]).map(line)];
}

function draw() {
  const {shards} = cluster;
  if (sectors.length !== shards.length) {
    pointedShard = null;
    sectors = shards.map((shard, number) => newSector(number, shards.length));
    ring.replaceChildren(...sectors.map(sector => sector.group));
    ring.classList.toggle('dense', shards.length > MAX_NUMBERED);
  }
  shards.forEach(drawSector);
  center.replaceChildren(...(shards.length === 0 ? [el('span', 'note', 'No shards yet')]
    : pointedShard === null ? describeAll() : describeOne(pointedShard)));
}

export function showRing(now) {
  cluster = now;
  draw();
}

/** Makes the cells of all other nodes faint; null ends that. */
export function pointAt(node) {
  pointedNode = node;
  draw();
}

center.addEventListener('click', () => { pointedShard = null; draw(); });
