// Draws the whole cluster's rates, latencies and lag over the last minutes.

import {byId, clock, colorOf, count, el, millis, short, svg} from './dom.js';

const WIDTH = 300;
const HEIGHT = 100;
const MIN_SPAN_MILLIS = 60_000;

/** Lines break where points are further apart: the node was down. */
const GAP_MILLIS = 4000;

const line = (label, color, value) => ({label, color, value});

/** While the leader of some shard is not counted, a zero says nothing, and the line has a gap. */
const ofShards = name => point => point.complete || point[name] > 0 ? point[name] : null;

const CHARTS = [
  {id: 'asks', title: 'Asks per second', format: count, axis: short, least: 10, lines: () => [
    line('answered', 'first', point => point.asks), line('failed', 'failure', point => point.failed.timedOut + point.failed.refused)]},
  {id: 'answer', title: 'Time to answer', format: millis, axis: millis, least: 1, lines: () => [
    line('median', 'first', point => point.ask50), line('99 %', 'second', point => point.ask99)]},
  {id: 'rate', title: 'Per second', format: count, axis: short, least: 10, lines: () => [
    line('events', 'first', ofShards('events')), line('messages', 'second', ofShards('messages'))]},
  {id: 'persist', title: 'Time to persist', format: millis, axis: millis, least: 1, lines: () => [
    line('median', 'first', point => point.persist50), line('99 %', 'second', point => point.persist99)]},
  {id: 'sync', title: 'Time to sync the disk', format: millis, axis: millis, least: 1, lines: () => [
    line('median', 'first', point => point.sync50), line('99 %', 'second', point => point.sync99)]},
  {id: 'lag', title: 'Lag of followers', format: count, axis: short, least: 10, isRanked: true, lines: points =>
    [...new Set(points.flatMap(point => Object.keys(point.lag)))].map(node =>
      line(node, colorOf(node), point => Object.hasOwn(point.lag, node) ? point.lag[node] : null))},
];

let points = [];
let pointedShare = null;
let nodes = 0;

for (const chart of CHARTS) {
  chart.values = el('p', 'values');
  chart.when = el('span', 'note');
  chart.top = el('span', 'top');
  chart.plot = svg('svg', {viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', 'aria-hidden': true});
  chart.plot.addEventListener('pointermove', event => {
    const box = chart.plot.getBoundingClientRect();
    pointedShare = (event.clientX - box.left) / box.width;
    draw();
  });
  chart.plot.addEventListener('pointerleave', () => { pointedShare = null; draw(); });
  const card = el('section', 'card chart', el('h2', '', chart.title, chart.when), chart.values, el('div', 'plot', chart.top, chart.plot));
  card.id = chart.id;
  byId('work').before(card);
}

function roundUp(value) {
  const power = 10 ** Math.floor(Math.log10(value));
  return [1, 1.5, 2, 3, 5, 7.5, 10].map(factor => factor * power).find(round => round >= value);
}

/** Returns the unbroken parts of a line. */
function runsOf(value) {
  const runs = [];
  points.forEach((point, index) => {
    if (value(point) === null) return;
    const before = points[index - 1];
    if (!before || value(before) === null || point.time - before.time > GAP_MILLIS) runs.push([]);
    runs.at(-1).push(point);
  });
  return runs;
}

function draw() {
  if (points.length === 0) return;
  const end = points.at(-1).time;
  const span = Math.max(MIN_SPAN_MILLIS, end - points[0].time);
  const x = point => (WIDTH * (1 - (end - point.time) / span)).toFixed(1);
  const distance = point => Math.abs(x(point) - pointedShare * WIDTH);
  const shown = pointedShare === null ? points.at(-1) : points.reduce((best, it) => distance(it) < distance(best) ? it : best);

  for (const chart of CHARTS) {
    const lines = chart.lines(points);
    const top = roundUp(Math.max(chart.least, ...lines.map(it => Math.max(...points.map(it.value)))));
    const shapes = [...lines].reverse().flatMap(({color, value}) => runsOf(value).flatMap(run => {
      const path = run.map(point => `${x(point)},${(HEIGHT * (1 - value(point) / top)).toFixed(1)}`).join('L');
      return [
        svg('path', {class: `area ${color}`, d: `M${x(run[0])},${HEIGHT}L${path}V${HEIGHT}Z`}),
        svg('path', {class: `trace ${color}`, d: `M${path}h0`})];
    }));
    chart.plot.replaceChildren(
      svg('path', {class: 'grid', d: `M0,0H${WIDTH}M0,${HEIGHT / 2}H${WIDTH}M0,${HEIGHT}H${WIDTH}`}),
      ...shapes,
      pointedShare === null ? '' : svg('path', {class: 'cursor', d: `M${x(shown)},0V${HEIGHT}`}));
    chart.top.textContent = chart.axis(top);
    chart.when.textContent = pointedShare === null ? `${Math.round(span / 60_000)} min` : clock(shown.time);

    const named = chart.isRanked ? lines.filter(it => it.value(shown) !== null).sort((a, b) => b.value(shown) - a.value(shown)).slice(0, 2) : lines;
    chart.values.replaceChildren(named.length === 0 ? el('span', 'note', nodes === 1 ? 'There is no other node.' : 'not known') : '', ...named.map(({label, color, value}) => el('span', color,
      el('strong', '', value(shown) === null ? '–' : chart.format(value(shown))),
      el('span', 'note', el('i', 'dot'), label))));
  }
}

export function showCharts(all, nodeCount) {
  points = all;
  nodes = nodeCount;
  draw();
}
