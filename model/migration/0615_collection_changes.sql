-- Paused collections, checked areas and claims that outlast the end. An earlier release would ignore them, so its servers stop.
ALTER TABLE collections ADD COLUMN paused_by VARCHAR(1000) NOT NULL DEFAULT '';
ALTER TABLE collections ADD COLUMN overpayments_first INT NOT NULL DEFAULT 0;
ALTER TABLE collection_homes ADD COLUMN checked_area BIGINT NULL;
ALTER TABLE ledgers ADD COLUMN sums_version BIGINT NOT NULL DEFAULT 0;
UPDATE collections SET paused_by = COALESCE((SELECT MAX(x.id) FROM endings x
  WHERE x.estate_id = collections.estate_id AND x.kind = 'project_stopped' AND x.status = 'effective'
  AND x.effective_at >= collections.published_at), '') WHERE stage = 'open';
