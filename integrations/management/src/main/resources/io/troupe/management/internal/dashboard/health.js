// Says how the cluster is, and what its callers have felt: in a few words, and line by line.

import {byId, dayAndClock, el, plural, setChildren, setText, words} from './dom.js';
import {link} from './pages.js';

export function showVerdict(kind, text, node) {
  byId('verdict').className = `pill ${kind}`;
  setText(byId('verdict'), text);
  document.title = `${text} · ${node ?? 'Troupe'}`;
}

/** Keeps the item of a finding whose text changes, so that its link keeps the focus. */
function showFindings(findings) {
  const list = byId('findings');
  const heads = findings.map(({code, severity}) => `${severity} ${code}`);
  if (list.dataset.heads !== heads.join()) {
    list.dataset.heads = heads.join();
    list.replaceChildren(...findings.map(({code, severity}) => el('li', severity,
      el('p', 'head', el('strong', '', code), ' ', el('span', 'tag', severity), ' ', link('manual', {finding: code}, 'Manual')), el('div', ''))));
  }
  findings.forEach(({summary, remedy}, index) => setChildren(list.children[index].lastChild,
    el('p', '', ...words(summary)), el('p', 'note', ...(remedy ? ['Remedy: ', ...words(remedy)] : []))));
}

export function showHealth(cluster, {now, gone, problems, findings}) {
  const down = cluster.shards.filter(shard => !shard.served).length;
  const failed = now.failed.timedOut + now.failed.refused;
  const failedEver = now.types.reduce((sum, type) => sum + type.timedOut + type.refused, 0);
  const {failing} = now.projections;
  const replaced = gone.filter(node => node.replaced);
  const silent = cluster.nodes.filter(node => node.reachable && !now.counted.includes(node.name)).map(node => node.name);

  const troubles = [
    down > 0 ? `${plural(down, 'shard')} not served`
      : cluster.problems.length > 0 ? plural(cluster.problems.length, 'problem')
      : cluster.notReady.length > 0 && 'Not ready',
    failed > 0 && `${plural(failed, 'ask')} failed`,
    failing > 0 && `${plural(failing, 'worker')} failing`].filter(Boolean);
  const remarks = [
    replaced.length > 0 && `${plural(replaced.length, 'node')} gone`,
    silent.length > 0 && `${plural(silent.length, 'node')} not counted`].filter(Boolean);
  showVerdict(down > 0 ? 'bad' : troubles.length > 0 ? 'warn' : 'good',
    [...(troubles.length > 0 ? troubles : ['Healthy']), ...remarks].join(', '), cluster.node);

  const isStoreFine = cluster.problems.length === 0 && cluster.notReady.length === 0;
  const served = `${plural(cluster.shards.length, 'shard')} on ${plural(cluster.nodes.length, 'node')}, all served`;
  const lines = (className, ...texts) => texts.filter(Boolean).map(text => el('li', className, ...words(text)));
  showFindings(findings);
  setChildren(byId('remarks'),
    ...lines('problem', ...problems.slice(findings.length)),
    ...lines('fine', isStoreFine && (troubles.length > 0 ? `${served} now.` : `No problems. ${served}.`)),
    ...lines('remark',
      failed === 0 && failedEver > 0 && `${plural(failedEver, 'ask')} failed since the nodes started, but none in the last 5 minutes.`,
      ...replaced.map(node => `${node.name} stayed away. Other nodes have had its shards since ${dayAndClock(node.time)}.`),
      silent.length > 0 && `No figures come from ${silent.join(', ')}. Rates and failed asks count only the other nodes.`));
}
