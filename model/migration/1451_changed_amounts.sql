-- A collection's version covers the amounts that staff have changed, and is read with every page of its homes.
CREATE INDEX collection_homes_changed ON collection_homes (collection_id, reason_at);
