-- compatible
-- Which entries by staff an owner has put away. A pledge keeps its id when it changes, so its sum is stored too.
CREATE TABLE seen_entries (
  resident_id CHAR(26) NOT NULL,
  act_id VARCHAR(64) NOT NULL,
  amount BIGINT NOT NULL,
  at DATETIME(3) NOT NULL,
  PRIMARY KEY (resident_id, act_id)
);

-- What staff had entered before this migration. Owners are asked about it only while its matter runs.
CREATE TABLE earlier_entries (
  act_id VARCHAR(64) NOT NULL PRIMARY KEY,
  amount BIGINT NOT NULL
);

INSERT INTO earlier_entries (act_id, amount) SELECT e.id, e.amount FROM (
SELECT id, 0 AS amount FROM ballots WHERE staff_id <> '' AND (confirms = 0 OR word = 'settle')
UNION SELECT id, 0 FROM lift_signatures WHERE entered_by <> ''
UNION SELECT paper_id, 0 FROM top_ups WHERE entered_by <> ''
UNION SELECT g.id, SUM(x.amount) FROM pledges g JOIN pledge_parts x ON x.pledge_id = g.id
WHERE g.resident_id = '' AND g.property_id <> '' GROUP BY g.id
) e WHERE NOT EXISTS (SELECT 1 FROM earlier_entries);
