// Shows users' ids and values: as a tree, as a text, or as a marked gap.

import {count, el, plural, words} from './dom.js';
import {brief, changes, entriesOf, fromDifference, isLeaf, namedClass, parse} from './json.js';
import {link} from './pages.js';

const PAGE_FIELDS = 50;
const OPEN_FIELDS = 60;
const MAX_CHANGES = 30;
const BRIEF = 200;

/** Shows as escapes: control characters, those that turn the direction of a text, and spaces that have no width or do not break. */
const visible = text => text.replace(/[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}\u00a0\u00ad\u200b\u202f\u2060\ufeff]/gu, it => `\\u${it.charCodeAt(0).toString(16).padStart(4, '0')}`);

export const userText = (text, className = '') => el('bdi', className, visible(text));

export const gap = text => el('p', 'gap', ...words(text));

/** Returns the parameters that name an entity in an address. */
export function entityOf(persistenceId) {
  const [, type, id] = /^([^|]+)\|(.+)$/s.exec(persistenceId) ?? [];
  return type ? {type, id} : {'persistence-id': persistenceId};
}

export const entityLink = (persistenceId, text = persistenceId) => link('entity', entityOf(persistenceId), userText(text));

/** Returns the short name of a value's class. */
export function classOf({type, manifest}) {
  const name = type ?? manifest ?? '';
  return Object.assign(userText(name.replace(/^.*[.$](?=\D)/, ''), 'class'), {title: name});
}

function leaf(token) {
  const text = userText(token, token.startsWith('"') ? 'string' : 'literal');
  return token.length > 5 * BRIEF ? el('pre', '', text) : text;
}

/**
 * Makes the elements of a field only when it is opened, so a large state costs little.
 * "changed" has the paths below this field to mark, and "room" counts the fields that may still open by themselves.
 */
function field(key, value, changed, room) {
  const item = el('li', changed.some(path => path.length === 0) ? 'changed' : '');
  if (isLeaf(value) || entriesOf(value).length === 0) {
    item.append(userText(key, 'name'), ' ', leaf(isLeaf(value) ? value : brief(value, 0)));
    return item;
  }
  const details = el('details', '', el('summary', '', userText(key, 'name'), ' ',
    namedClass(value) === undefined ? el('span', 'note', plural(value.fields.size, value.isList ? 'item' : 'field')) : userText(namedClass(value), 'literal')));
  details.open = changed.length > 0 || value.fields.size <= room.left;
  if (details.open) details.append(fields(value, changed, room));
  else details.addEventListener('toggle', () => details.append(fields(value, changed, {left: 0})), {once: true});
  item.append(details);
  return item;
}

function fields(value, changed, room) {
  const list = el('ul', 'tree');
  const rest = entriesOf(value);
  room.left -= rest.length;
  function addPage() {
    const page = rest.splice(0, PAGE_FIELDS).map(([key, it]) =>
      field(key, it, changed.filter(path => path[0] === key).map(path => path.slice(1)), room));
    list.append(...page);
    if (rest.length > 0) {
      const more = el('button', 'quiet', `More (${count(rest.length)} left)`);
      list.append(el('li', '', more));
      more.addEventListener('click', () => {
        more.parentNode.remove();
        Object.assign(addPage(), {tabIndex: -1}).focus();
      });
    }
    return page[0];
  }
  addPage();
  return list;
}

/** Returns the elements of a payload. */
export function value(payload, changed = []) {
  if (payload.json) {
    const root = parse(payload.json);
    return [isLeaf(root) || entriesOf(root).length === 0 ? el('pre', '', leaf(brief(root, Infinity))) : fields(root, changed, {left: OPEN_FIELDS})];
  }
  return payload.text === null ? [gap(`Not shown: ${payload.problem}`)] : [
    el('pre', '', payload.text.split('\n').map(visible).join('\n')),
    payload.truncated ? gap('This is only the beginning of its text.') : '',
    payload.jsonProblem ? gap(`No tree: ${payload.jsonProblem}`) : ''];
}

/** The text of an array, or of an object without a toString, differs in each copy of a state. */
const withoutHashes = text => text?.replace(/@[0-9a-f]{1,8}\b/g, '');

/** Returns the elements of a state, below what has changed since an earlier one. */
export function changedValue(before, after) {
  const section = (changed, ...summary) => [el('h3', '', 'What changed'), ...summary, el('h3', '', 'The state'), ...value(after, changed)];
  if (!after.json && after.text === null) return value(after);
  if (!before.json || !after.json) {
    return before.text === null ? section([], gap(`The state before is not known: ${before.problem}`))
      : before.text === after.text && before.type === after.type && !after.truncated ? section([], el('p', 'note', 'Nothing in its text.'))
      : section([], el('p', 'note', 'Before, the state was this ', classOf(before), ':'), ...value(before));
  }
  const found = [];
  for (const change of changes(parse(before.json), parse(after.json))) {
    if (found.push(change) > MAX_CHANGES) break;
  }
  if (found.length === 0 && before.type !== after.type) found.push({path: [], before: before.type ?? 'null', after: after.type ?? 'null'});
  if (found.length === 0 && withoutHashes(before.text) !== withoutHashes(after.text)) {
    const texts = fromDifference(before.text ?? '', after.text ?? '', BRIEF).map(it => el('pre', '', userText(it.slice(0, BRIEF))));
    return section([], gap('Its JSON is the same, but its text differs. Before and after:'), ...texts);
  }
  const side = (tag, it) => it === undefined ? el('span', 'note', 'none') : el(tag, '', userText(brief(it, BRIEF)));
  return section(found.map(it => it.path),
    el('ul', 'diff', ...found.slice(0, MAX_CHANGES).map(it => {
      const [from, to] = fromDifference(it.before, it.after, BRIEF);
      return el('li', '', userText(it.path.join('.'), 'name'), ' ', side('del', from), ' → ', side('ins', to));
    })),
    found.length === 0 ? el('p', 'note', after.truncated || after.text === null ? 'Nothing in its JSON.' : 'Nothing.') : found.length > MAX_CHANGES ? gap(`These are the first ${MAX_CHANGES} changes.`) : '');
}

/** Returns an item of a list: a head, a time, and what follows. */
export const record = (className, head, time, ...body) =>
  el('li', `record ${className}`, el('p', 'head', ...head.flatMap(it => [it, ' ']), el('span', 'note', time)), ...body);
