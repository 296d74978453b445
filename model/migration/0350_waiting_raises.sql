-- Payments into maintenance funds that wait for their check are listed by area.
CREATE INDEX fund_raises_waiting ON fund_raises (stage, area_code);
