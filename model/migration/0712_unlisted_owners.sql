-- compatible
CREATE INDEX bindings_unlisted ON bindings (proof, owner_id, relation);
