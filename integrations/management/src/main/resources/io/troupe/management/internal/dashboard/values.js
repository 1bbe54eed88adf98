// Shows users' ids and values: as a tree, as a text, or as a marked gap.

import {changes, fromDifference, sharedEnds} from './changes.js';
import {count, el, plural, words} from './dom.js';
import {brief, entriesOf, isLeaf, namedClass, parse} from './json.js';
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

/** The package, the class and the message of an exception, as its toString gives them. */
const EXCEPTION = /(?<=^|: )((?:[a-z_]\w*\.)+)(?:[\w$]*\$)?([A-Z]\w*)(?:: (.*))?$/s;

/** Returns a failure in words: its message, and then the class of its exception, unless that is Troupe's own. */
export const reasonOf = failure => failure.split('; caused by ').map(text => text.replace(EXCEPTION, (all, home, name, message) =>
  !message ? name : home === 'io.troupe.sharding.' ? message : `${message} (${name})`)).join('; caused by ');

/** Returns the JSON of a payload, or else its text as JSON; undefined if it has neither. */
export const treeOf = payload => payload.json ?? payload.fields;

const shortName = name => name.replace(/^.*[.$](?=\D)/, '');

/** Returns the short name of a value's class. */
export function classOf({type, manifest}) {
  const name = type ?? manifest ?? '';
  return Object.assign(userText(shortName(name), 'class'), {title: name});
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

const lines = text => text.split('\n').map(visible).join('\n');

/** Returns the elements of a payload. */
export function value(payload, changed = []) {
  if (treeOf(payload)) {
    const root = parse(treeOf(payload));
    return [
      isLeaf(root) || entriesOf(root).length === 0 ? el('pre', '', leaf(brief(root, Infinity))) : fields(root, changed, {left: OPEN_FIELDS}),
      payload.jsonProblem ? Object.assign(el('p', 'note facts-of', 'These are the fields of its toString. It may have more.'), {title: payload.jsonProblem}) : ''];
  }
  return payload.text === null ? [gap(`Not shown: ${reasonOf(payload.problem)}`)] : [
    el('pre', '', lines(payload.text)),
    payload.truncated ? gap('This is only the beginning of its text.') : '',
    payload.jsonProblem ? gap(`No tree: ${payload.jsonProblem}`) : ''];
}

/** The text of an array, or of an object without a toString, differs in each copy of a state. */
const withoutHashes = text => text?.replace(/@[0-9a-f]{1,8}\b/g, '');

/** Returns two texts, with marks around what differs, and only a little of what they share. */
function markedTexts(before, after) {
  const [head, tail] = sharedEnds(before, after);
  const start = head > BRIEF ? `…${before.slice(head - BRIEF, head)}` : before.slice(0, head);
  const end = before.slice(before.length - tail);
  return [['del', before], ['ins', after]].map(([tag, text]) => el('pre', '',
    lines(start), el(tag, '', lines(text.slice(head, text.length - tail))), lines(tail > BRIEF ? `${end.slice(0, BRIEF)}…` : end)));
}

function changeItem({path, before, after}) {
  const side = (tag, it) => el(tag, '', userText(brief(it, BRIEF)));
  const [from, to] = fromDifference(before, after, BRIEF);
  return el('li', '', userText(path.join('.'), 'name'), ' ', ...(
    after === undefined ? [el('span', 'note', 'removed'), ' ', side('del', from)]
      : before === undefined ? [el('span', 'note', 'added'), ' ', side('ins', to)]
      : [side('del', from), ' → ', side('ins', to)]));
}

/** The class of a list or a map tells users nothing. */
const stateClass = ({type}, root) => (root && namedClass(root)) ?? (type === null || /^(java\.util|scala\.collection)\./.test(type) ? undefined : shortName(type));

/** Returns the elements of a state, below what has changed since an earlier one. */
export function changedValue(before, after) {
  if (!treeOf(after) && after.text === null) return value(after);
  // The JSON and the text may name a field differently, so both states take one form.
  const isByText = Boolean(before.fields || after.fields);
  const [oldTree, newTree] = [before, after].map(it => isByText ? it.fields ?? it.json : it.json);
  const section = (changed, ...summary) => [el('h3', '', 'What changed'), ...summary, el('h3', '', 'The state'), ...value({...after, json: newTree}, changed)];
  const nothing = text => section([], el('p', 'note', text));
  const [oldRoot, newRoot] = [oldTree, newTree].map(it => it && parse(it));
  const [oldClass, newClass] = [stateClass(before, oldRoot), stateClass(after, newRoot)];
  const found = oldClass && newClass && oldClass !== newClass ? [{path: ['class'], before: oldClass, after: newClass}] : [];
  if (!oldTree || !newTree) {
    return before.text === null ? section([], gap(`The state before is not known: ${reasonOf(before.problem)}`))
      : before.text !== after.text || found.length > 0 ? section([], el('ul', 'diff', ...found.map(changeItem)), ...markedTexts(before.text, after.text ?? ''))
      : nothing(after.truncated ? 'Nothing in the beginning of its text.' : 'Nothing in its text.');
  }
  const marked = [];
  for (const change of changes(oldRoot, newRoot)) {
    // The path of what was removed opens its parent, and marks nothing.
    marked.push(change.after === undefined ? [...change.path.slice(0, -1), null] : change.path);
    if (found.push(change) > MAX_CHANGES) break;
  }
  if (found.length > 0) {
    return section(marked, el('ul', 'diff', ...found.slice(0, MAX_CHANGES).map(changeItem)), found.length > MAX_CHANGES ? gap(`These are the first ${MAX_CHANGES} changes.`) : '');
  }
  return withoutHashes(before.text) !== withoutHashes(after.text)
    ? section([], gap('Its JSON is the same, but its text differs. Before and after:'), ...markedTexts(before.text ?? '', after.text ?? ''))
    : nothing(isByText ? 'Nothing in its text.' : after.truncated || after.text === null ? 'Nothing in its JSON.' : 'Nothing.');
}

/** Returns an item of a list: a head, a time, and what follows. */
export const record = (className, head, time, ...body) =>
  el('li', `record ${className}`, el('p', 'head', ...head.flatMap(it => [it, ' ']), el('span', 'note', time)), ...body);
