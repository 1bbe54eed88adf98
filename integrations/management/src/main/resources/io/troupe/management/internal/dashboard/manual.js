// Shows the manual's steps for one finding. The node has that page of the manual, so no other host is asked.

import {byId, el, words} from './dom.js';
import {fill, onPage} from './pages.js';

const FOLDER = 'docs/operate/';

/** Other pages of the manual are not here, so a link becomes its path. */
const inline = text => words(text.replaceAll('**', '').replace(/\[([^\]]+)]\(([^)]+)\)/g, (all, label, target) =>
  target.startsWith('#') ? label : `${label} (${(FOLDER + target).replace('operate/../', '')})`));

const blocks = markdown => markdown.split(/^ *```.*\n?/m).flatMap((part, index) => index % 2 === 1 ? [el('pre', '', part)]
  : part.split(/\n\n|\n(?=\d+\. |- |\|)/).filter(it => it.trim() !== '').map(it => el('p', '', ...inline(it))));

async function section(code) {
  const response = await fetch('dashboard/findings.md');
  if (!response.ok) throw new Error(`The node does not answer (${response.status}).`);
  const text = (await response.text()).replaceAll('\r', '').split(/^##+ /m).find(it => it.startsWith(`${code}\n`));
  if (!text) throw new Error('The manual has no finding with this code.');
  return [el('h2', '', code, el('span', 'note', `${FOLDER}findings.md#${code}`)), ...blocks(text.slice(code.length))];
}

onPage('manual', ({finding}) => fill(byId('manual'), section(finding)));
