-- A voluntary offer has a line of text, and labour and goods are told apart.
-- An earlier release would take an offer without a price for a paid one.
ALTER TABLE pledges ADD COLUMN offer VARCHAR(8) NOT NULL DEFAULT '';
ALTER TABLE pledges ADD COLUMN note VARCHAR(1400) NOT NULL DEFAULT '';
-- A part may be 0. Only dropping a column drops its CHECK on both databases; each step can be repeated.
ALTER TABLE pledge_parts ADD COLUMN former_amount BIGINT NOT NULL DEFAULT 0;
UPDATE pledge_parts SET former_amount = amount;
ALTER TABLE pledge_parts DROP COLUMN amount;
ALTER TABLE pledge_parts ADD COLUMN amount BIGINT NOT NULL DEFAULT 0 CHECK (amount >= 0);
UPDATE pledge_parts SET amount = former_amount;
ALTER TABLE pledge_parts DROP COLUMN former_amount;
