-- Which customers have spent the most?
SELECT state->>'customer' AS customer, count(*) AS orders, sum((state->>'cents')::BIGINT) AS cents
FROM read_json('Cart.states.jsonl', columns = {state: 'JSON'})
WHERE (state->>'$.progress.status') = 'ORDERED'
GROUP BY ALL ORDER BY cents DESC;

-- Why do checkouts fail?
SELECT event->>'why' AS why, count(*) AS times
FROM read_json('Cart.events.jsonl', columns = {class: 'TEXT', event: 'JSON'})
WHERE class = 'Reopened'
GROUP BY ALL ORDER BY times DESC;

-- Who has wanted a product that was out of stock?
SELECT DISTINCT cart.state->>'customer' AS customer, item.id AS product
FROM read_json('Item.events.jsonl', columns = {id: 'TEXT', class: 'TEXT', event: 'JSON'}) item
JOIN read_json('Cart.states.jsonl', columns = {id: 'TEXT', state: 'JSON'}) cart ON cart.id = (item.event->>'cart')
WHERE item.class = 'Refused'
ORDER BY ALL;
