-- compatible
ALTER TABLE notices ADD COLUMN listed_phones MEDIUMTEXT NULL;
ALTER TABLE notices ADD COLUMN agreed_phones TEXT NULL;
ALTER TABLE notice_revisions ADD COLUMN agreed_phones TEXT NULL;
