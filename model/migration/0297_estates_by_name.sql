-- A resident finds a page of a county's estates in an index alone.
CREATE INDEX estates_by_name ON estates (name, id);
