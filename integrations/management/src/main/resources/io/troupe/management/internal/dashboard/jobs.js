// Shows the last backup, and the latest jobs of all nodes.

import {age, byId, count, dayAndClock, el, setChildren, setText} from './dom.js';

function row({node, summary: job}, counted) {
  const state = job.state === 'running' && !counted.includes(node) ? 'its node is silent' : job.state;
  const progress = state !== 'running' || job.step === '' ? ''
    : `: ${job.step}${job.done + job.total > 0 ? `, ${count(job.done)}` : ''}${job.total > 0 ? ` of ${count(job.total)}` : ''}`;
  return el('li', '', el('time', '', dayAndClock(job.startMillis)), el('span', '', job.action, ' ', el('span', 'note', `on ${node}`)),
    el('span', `state ${state === 'running' ? 'busy' : state === 'done' ? 'note' : 'bad'}`, state + progress));
}

export function showJobs(now, {backupAgeSeconds}, cluster) {
  setText(byId('backup'), backupAgeSeconds !== null ? `${age(1000 * backupAgeSeconds)} ago` : cluster.shards.length > 0 ? 'none' : 'not known');
  setChildren(byId('jobs'), ...(now.jobs.length > 0
    ? now.jobs.map(job => row(job, now.counted))
    : [el('li', 'note', 'No job has run since the nodes started.')]));
}
