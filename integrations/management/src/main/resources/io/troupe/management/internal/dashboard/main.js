// Keeps what the node has told, and hands it to the parts of the page.

import {showCharts} from './charts.js';
import {showChanges, showDeliveries, showGone, showNodes, showTypes} from './cluster.js';
import {showPauses} from './deliveries.js';
import {refreshDoctor} from './doctor.js';
import {byId, clock, colorOf, plural, setText} from './dom.js';
import './entities.js';
import './entity.js';
import {showHealth, showVerdict} from './health.js';
import {showJobs} from './jobs.js';
import './manual.js';
import {refreshMigration} from './migration.js';
import {startPages} from './pages.js';
import {refreshProjections} from './projections.js';
import {refreshRole} from './requests.js';
import './reports.js';
import {showRing} from './ring.js';
import './search.js';
import {noteShards} from './shards.js';
import {follow} from './stream.js';
import './views.js';

const KEPT_MILLIS = 300_000;
const MAX_CHANGES = 50;

let cluster = null;
let points = [];
let changes = [];
let heard = null;

/** Keeps what is older than the news. So the charts go on over a restart of the node, with a gap. */
const merged = (kept, news) => [...kept.filter(it => news.length === 0 || it.time < news[0].time), ...news];

function showCluster() {
  cluster.nodes.forEach(node => colorOf(node.name));
  noteShards(cluster.shards);
  showRing(cluster);
  showNodes(cluster);
}

function onMessage(message, isFirst) {
  if (message.now === null) return; // the store is just starting
  heard = Date.now();
  refreshRole();
  document.body.classList.remove('is-lost');
  byId('lost').hidden = true;
  if (message.cluster !== null) {
    cluster = message.cluster;
    showCluster();
  }
  if (isFirst || message.changes.length > 0) {
    changes = merged(changes, message.changes).slice(-MAX_CHANGES);
    showChanges(changes);
  }
  points = merged(points, message.points).filter(point => point.time > message.now.point.time - KEPT_MILLIS);
  setText(byId('where'), `${cluster.system}, as ${cluster.node} sees it, with the figures of ${plural(message.now.counted.length, 'node')}`);
  showHealth(cluster, message);
  refreshDoctor();
  showGone(message.gone);
  showJobs(message.now, message.own, cluster);
  refreshMigration();
  showCharts(points, cluster.nodes.length);
  showTypes(message.now, message.own, cluster.nodes);
  showDeliveries(message.now);
  showPauses(message.now.deliveries.calls);
  refreshProjections(message.now, cluster.notReady.length === 0);
}

function onLost(reason) {
  const what = reason || `${cluster?.node ?? 'The node'} does not answer.`;
  const shown = heard === null ? '' : ` This is what it knew at ${clock(heard)}.`;
  setText(byId('lost'), `${what}${shown} The page keeps trying.`);
  byId('lost').hidden = false;
  document.body.classList.add('is-lost');
  showVerdict('bad', 'No connection', cluster?.node);
}

startPages();
follow('dashboard/events', onMessage, onLost);
