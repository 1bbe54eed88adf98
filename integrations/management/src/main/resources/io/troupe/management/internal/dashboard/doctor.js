// Shows what `troupe doctor` finds. The card is hidden on a developer's cluster, and while all is well.

import {byId, el, plural, setChildren, setText, words} from './dom.js';
import {link} from './pages.js';
import {ask} from './requests.js';

const INTERVAL_MILLIS = 30_000;

let askedMillis = -INTERVAL_MILLIS;
let shown = '';

const item = ({code, severity, nodes, summary, remedy}, tag) => el('li', tag ? 'info' : severity,
  el('p', 'head', el('strong', '', code), ' ', el('span', 'tag', tag ?? severity), ' ', link('manual', {finding: code}, 'Manual')),
  el('p', '', ...(nodes.length > 0 ? [`${nodes.join(', ')}: `] : []), ...words(summary)),
  el('p', 'note', 'Remedy: ', ...words(remedy)));

/** Leaves an unchanged list alone, so that its links keep the focus. */
function show(diagnosis) {
  if (shown === JSON.stringify(diagnosis)) return;
  shown = JSON.stringify(diagnosis);
  byId('doctor').hidden = diagnosis.ok;
  setText(byId('doctor-count'), `${plural(diagnosis.findings.length + diagnosis.unchecked.length, 'finding')} of troupe doctor`);
  setChildren(byId('doctor-findings'),
    ...diagnosis.findings.map(it => item(it)),
    ...diagnosis.unchecked.map(it => item(it, 'could not look')));
}

/** Call it whenever the node has shown that it runs. */
export function refreshDoctor() {
  if (performance.now() - askedMillis < INTERVAL_MILLIS) return;
  askedMillis = performance.now();
  ask('doctor', {}).then(show, () => {}); // health says why a node does not answer
}
