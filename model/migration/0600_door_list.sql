-- Whether a vote's result comes with the list of doors. A vote's MAC covers it, so earlier servers must stop.
ALTER TABLE motions ADD COLUMN door_list BOOLEAN NOT NULL DEFAULT FALSE;
