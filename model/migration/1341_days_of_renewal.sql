-- An estate is renewed from its handover, and not while its acceptance is to be repeated.
INSERT INTO figure_changes (kind, subject_id, id, delta)
SELECT kind, subject_id, 'renewal', '' FROM figures WHERE kind = 'estate';
