// Follows the node's server-sent events, and connects again whenever they end or fall silent.
// EventSource would neither notice a frozen node nor show why it was refused.

const SILENCE_MILLIS = 5000;
const RETRY_MILLIS = 1000;

class Refusal extends Error {}

/**
 * Calls onMessage(message, isFirst) for each event, and onLost(reason) after each connection that
 * has failed or ended. The reason is the node's, if it gave one. A hidden page holds no connection.
 */
export async function follow(url, onMessage, onLost) {
  for (;;) {
    while (document.hidden) {
      await new Promise(next => document.addEventListener('visibilitychange', next, {once: true}));
    }
    const reason = await read(url, onMessage).catch(failure => failure instanceof Refusal ? failure.message : undefined);
    if (!document.hidden) {
      onLost(reason);
      await new Promise(next => setTimeout(next, RETRY_MILLIS));
    }
  }
}

async function read(url, onMessage) {
  const connection = new AbortController();
  let silence = setTimeout(() => connection.abort(), SILENCE_MILLIS);
  try {
    const response = await fetch(url, {signal: connection.signal, cache: 'no-store'});
    if (!response.ok) throw new Refusal((await response.json()).detail);
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = '';
    let isFirst = true;
    while (!document.hidden) {
      const {value, done} = await reader.read();
      if (done) return;
      clearTimeout(silence);
      silence = setTimeout(() => connection.abort(), SILENCE_MILLIS);
      const events = (rest + value).split('\n\n');
      rest = events.pop();
      for (const event of events.filter(it => it.startsWith('data: '))) {
        onMessage(JSON.parse(event.slice('data: '.length)), isFirst);
        isFirst = false;
      }
    }
  } finally {
    clearTimeout(silence);
    connection.abort();
  }
}
