// Says which shards are not served, and shows the figures that depend on them.

import {count} from './dom.js';

let notServed = [];

export function noteShards(shards) {
  notServed = shards.flatMap((shard, number) => shard.served ? [] : [number]);
}

const named = (numbers, one, many) => numbers.length === 1 ? `Shard ${numbers[0]} ${one}` : `Shards ${numbers.join(', ')} ${many}`;

/** Says why some shards have not answered. */
export function whySilent(numbers) {
  const down = numbers.filter(it => notServed.includes(it));
  const late = numbers.filter(it => !notServed.includes(it));
  return [
    down.length > 0 && `${named(down, 'has', 'have')} no majority, or no leader: see \`troupe status\`.`,
    late.length > 0 && `${named(late, 'has', 'have')} not answered.`].filter(Boolean).join(' ');
}

/** Says why the figures of all nodes are not complete. */
export const whyIncomplete = () => whySilent(notServed) || 'The leaders of some shards have sent no figures.';

/** Returns the text of a sum that may lack a part. */
export const sum = (value, isComplete, format = count) => isComplete ? format(value) : value > 0 ? `≥ ${format(value)}` : 'not known';
