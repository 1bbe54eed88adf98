// Reads and compares the JSON of users' objects. JSON.parse would round a long, and reorder numeric keys.
// A value is the text of its token, or {isList, fields} with a Map of further values.

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s{}[\]:,"]+/g;

export const isLeaf = value => typeof value !== 'object';

export function parse(json) {
  const tokens = json.match(TOKEN);
  let at = 0;
  function next() {
    const token = tokens[at++];
    if (token !== '{' && token !== '[') return token;
    const value = {isList: token === '[', fields: new Map()};
    while (at < tokens.length && tokens[at] !== '}' && tokens[at] !== ']') {
      value.fields.set(value.isList ? String(value.fields.size) : JSON.parse(tokens[at++]), next());
    }
    at++;
    return value;
  }
  return next();
}

/** Returns a value on one line of about so many characters. */
export function brief(value, room) {
  if (isLeaf(value)) return value.length > room && value.startsWith('"') ? `${value.slice(0, Math.max(1, room))}…` : value;
  let text = '';
  for (const [key, field] of value.fields) {
    if (text !== '') text += ', ';
    if (text.length >= room) {
      text += '…';
      break;
    }
    text += `${value.isList ? '' : `${key.slice(0, room)}: `}${brief(field, room - text.length - 2)}`;
  }
  return value.isList ? `[${text}]` : `{${text}}`;
}

/** Yields each {path, before, after} that differs. A side is undefined if it lacks the field. */
export function* changes(before, after, path = []) {
  if (isLeaf(before) || isLeaf(after) || before.isList !== after.isList) {
    if (before !== after) yield {path, before, after};
    return;
  }
  for (const key of new Set([...after.fields.keys(), ...before.fields.keys()])) {
    yield* changes(before.fields.get(key), after.fields.get(key), [...path, key]);
  }
}
