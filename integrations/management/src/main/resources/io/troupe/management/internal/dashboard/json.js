// Reads the JSON of users' objects. JSON.parse would round a long, and reorder numeric keys.
// A value is the text of its token, or {isList, fields} with a Map of further values.

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s{}[\]:,"]+/g;

export const isLeaf = value => typeof value !== 'object';

/** Returns the field in which an object names its class. It has a further @ for each such field of the application. */
const classField = (value, name = '@class') => value.fields.has(`@${name}`) ? classField(value, `@${name}`) : name;

/** Returns the class that an object names; undefined if it names none. */
export function namedClass(value) {
  const token = isLeaf(value) ? undefined : value.fields.get(classField(value));
  return typeof token === 'string' && token.startsWith('"') ? JSON.parse(token) : undefined;
}

/** Returns the fields of an object or a list, without the name of its class. */
export const entriesOf = value => [...value.fields].filter(([key]) => key !== classField(value) || namedClass(value) === undefined);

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
  for (const [key, field] of entriesOf(value)) {
    if (text !== '') text += ', ';
    if (text.length >= room) {
      text += '…';
      break;
    }
    text += `${value.isList ? '' : `${key.slice(0, room)}: `}${brief(field, room - text.length - 2)}`;
  }
  const name = namedClass(value);
  return value.isList ? `[${text}]` : name === undefined ? `{${text}}` : text === '' ? name : `${name} {${text}}`;
}
