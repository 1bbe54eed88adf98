-- DuckDB rounds the decimals in JSON. So put each number in quotes, and cast it where you use it.
CREATE MACRO lines(file) AS TABLE
SELECT regexp_replace(json, '"((?:[^"\\]|\\.)*)"|(-?\d[\d.eE+-]*)', '"\1\2"', 'g')::JSON AS line
FROM read_ndjson_objects(file);

-- The events of a type, without those that a repair has taken back.
CREATE MACRO events(type) AS TABLE
SELECT line->>'id' AS id, (line->>'sequenceNr')::BIGINT AS sequenceNr, line->>'time' AS time,
       line->>'class' AS class, line->'event' AS event
FROM lines(type || '.events.jsonl')
WHERE (line->>'takenBack') IS DISTINCT FROM 'true';

CREATE MACRO states(type) AS TABLE
SELECT line->>'id' AS id, line->>'class' AS class, line->'state' AS state
FROM lines(type || '.states.jsonl');

-- Are the tables complete? Each row here warns that a sum over its type may be wrong.
SELECT type, caveat AS warning, count(DISTINCT line->>'id') AS entities
FROM (SELECT line, line->>'type' AS type, line->>'caveat' AS caveat FROM lines('caveats.ndjson'))
GROUP BY ALL ORDER BY ALL;

-- Which customers have spent the most?
SELECT state->>'customer' AS customer, count(*) AS orders, sum((state->>'cents')::BIGINT) AS cents
FROM states('Cart')
WHERE (state->>'$.progress.status') = 'ORDERED'
GROUP BY ALL ORDER BY cents DESC;

-- Why do checkouts fail?
SELECT event->>'why' AS why, count(*) AS times
FROM events('Cart')
WHERE class = 'Reopened'
GROUP BY ALL ORDER BY times DESC;

-- Who has wanted a product that was out of stock?
SELECT DISTINCT cart.state->>'customer' AS customer, item.id AS product
FROM events('Item') item
JOIN states('Cart') cart ON cart.id = (item.event->>'cart')
WHERE item.class = 'Refused'
ORDER BY ALL;
