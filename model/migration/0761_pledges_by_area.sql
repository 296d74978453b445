-- compatible
-- A bank list is matched against one area's pledges that belong to no collection.
CREATE INDEX pledges_collection_area ON pledges (collection_id, area_code);
DROP INDEX pledges_collection ON pledges;
