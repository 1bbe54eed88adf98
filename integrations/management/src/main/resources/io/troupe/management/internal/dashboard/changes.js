// Compares two values of json.js, or two texts.

import {entriesOf, isLeaf, namedClass} from './json.js';

/** Two lists are brought into step again over so many removed and added items. */
const MAX_GAP = 200;

const wholeText = value => isLeaf(value) ? value
  : `${value.isList ? '[' : '{'}${[...value.fields].map(([key, it]) => `${JSON.stringify(key)}:${wholeText(it)}`).join()}}`;

/** Returns the numbers of items to pass in each list, up to the nearest two that are equal. */
function gapAt(before, after, from, to) {
  const [removable, addable] = [before.length - from, after.length - to];
  for (let size = 1; size <= MAX_GAP; size++) {
    for (let removed = Math.max(0, size - addable + 1); removed <= size && removed < removable; removed++) {
      if (before[from + removed] === after[to + size - removed]) return [removed, size - removed];
    }
  }
  return [removable, addable];
}

/** Returns the indexes [before, after] of the items that differ. An added or a removed item has only one. */
function differingItems(oldItems, newItems) {
  const inPlace = oldItems.flatMap((it, at) => it === newItems[at] ? [] : [[at, at]]);
  const [before, after] = [[...oldItems], [...newItems]];
  while (before.length > 0 && before.at(-1) === after.at(-1)) [before, after].forEach(it => it.pop());
  const pairs = [];
  for (let from = 0, to = 0; from < before.length || to < after.length;) {
    const isSame = before[from] === after[to];
    const [removed, added] = isSame ? [1, 1] : gapAt(before, after, from, to);
    for (let at = 0; !isSame && at < Math.max(removed, added); at++) pairs.push([at < removed ? from + at : undefined, at < added ? to + at : undefined]);
    from += removed;
    to += added;
  }
  return oldItems.length === newItems.length && inPlace.length <= pairs.length ? inPlace : pairs;
}

/**
 * Yields each {path, before, after} that differs. A side is undefined if it lacks the field or the item.
 * The path of a removed item has its old index. Only two whole states of different classes are compared by their fields.
 */
export function* changes(before, after, path = []) {
  if (isLeaf(before) || isLeaf(after) || before.isList !== after.isList || (path.length > 0 && namedClass(before) !== namedClass(after))) {
    if (before !== after) yield {path, before, after};
  } else if (before.isList) {
    const [oldItems, newItems] = [before, after].map(it => [...it.fields.values()]);
    for (const [from, to] of differingItems(oldItems.map(wholeText), newItems.map(wholeText))) {
      yield* changes(oldItems[from], newItems[to], [...path, String(to ?? from)]);
    }
  } else {
    const [oldFields, newFields] = [before, after].map(it => new Map(entriesOf(it)));
    for (const key of new Set([...newFields.keys(), ...oldFields.keys()])) {
      yield* changes(oldFields.get(key), newFields.get(key), [...path, key]);
    }
  }
}

/** Returns the numbers of characters that two texts share at their beginnings, and at their ends. */
export function sharedEnds(before, after) {
  const most = Math.min(before.length, after.length);
  let [head, tail] = [0, 0];
  while (head < most && before[head] === after[head]) head++;
  while (head + tail < most && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  return [head, tail];
}

/** Returns two long texts from shortly before their first difference, so that their brief forms differ too. */
export function fromDifference(before, after, room) {
  if (typeof before !== 'string' || typeof after !== 'string') return [before, after];
  const [at] = sharedEnds(before, after);
  return at < room / 2 ? [before, after] : [before, after].map(it => `"…${it.slice(at - room / 4)}`);
}
